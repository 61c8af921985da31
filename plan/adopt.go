package plan

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// adoptSequence is the name of the sequence that adopts objects without a controller.
const adoptSequence = "adopt"

// adopt returns the writes that make the ModelServing the owner of orphaned objects whose names and labels match what
// Gangway would give them.
func adopt(s state.Snapshot) [][]action.Action {
	all := s.Route.Adoptions()
	for _, orphan := range s.Orphans {
		obj := orphan.(action.Object)
		if labels, ok := expectedLabels(s.ModelServing.Name, obj); ok {
			labels[names.LabelModelServing] = s.ModelServing.Name
			all = append(all, route.ForModelServing(s.ModelServing).Owner.Adopt(obj, labels)...)
		}
	}
	slices.SortFunc(all, func(a, b action.Action) int {
		return cmp.Or(cmp.Compare(action.KindOf(a.Object), action.KindOf(b.Object)), cmp.Compare(a.Object.GetName(), b.Object.GetName()))
	})
	return action.Stages(all)
}

// expectedLabels returns the labels that Gangway would give an object with obj's name. It returns false if Gangway
// would never use that name.
func expectedLabels(modelServing string, obj action.Object) (map[string]string, bool) {
	switch name := obj.GetName(); obj.(type) {
	case *appsv1.ControllerRevision:
		return map[string]string{names.LabelRevision: names.RevisionHash(modelServing, name)}, strings.HasPrefix(name, modelServing+"-")
	case *corev1.Pod, *corev1.Service:
		if _, isService := obj.(*corev1.Service); isService {
			name, _ = names.EntryOfService(name, obj.GetLabels())
		}
		group, role, replica, _, ok := names.ParsePod(modelServing, name)
		return map[string]string{names.LabelGroup: names.Group(modelServing, group), names.LabelRoleID: names.RoleReplica(role, replica)}, ok
	default:
		group, ok := podmeta.GroupOfGang(modelServing, name)
		isMain := name == names.Group(modelServing, group)
		return map[string]string{names.LabelGroup: names.Group(modelServing, group)}, ok && (isMain || !volcano.API.IsGang(obj))
	}
}
