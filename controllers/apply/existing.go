package apply

import (
	"context"
	"fmt"
	"maps"
	"reflect"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// cacheLabels are the labels that the caches select by. They do not show an object without them.
var cacheLabels = []string{names.LabelModelServing, names.LabelManagedBy, weightsjob.Label}

// existing handles a create that finds an object of the same name. An object of the same owner is the wanted
// one: the cache is stale, or the object lost a label that the cache selects by, and existing restores its
// labels. A Pod that lost its label counts as deleted, because the rest of its role replica was recreated, so
// it is reported and not changed. A ControllerRevision with other content is a hash collision, unless the wanted
// one has the number 0: that was rebuilt from Pods, because the cache does not show the original.
func (r *run) existing(ctx context.Context, a action.Action) (current client.Object, wrote bool, fault *writeFailure) {
	gvk := r.gvk(a.Object)
	current = reflect.New(reflect.TypeOf(a.Object).Elem()).Interface().(client.Object)
	current.GetObjectKind().SetGroupVersionKind(gvk)
	if err := r.Live.Get(ctx, client.ObjectKeyFromObject(a.Object), current); err != nil {
		return nil, false, failed(a, fmt.Errorf("read the existing %s %q: %w", gvk.Kind, a.Object.GetName(), err))
	}
	if fault := checkOwner(a, gvk.Kind, current, r.owner); fault != nil {
		return nil, false, fault
	}
	if wanted, ok := a.Object.(*appsv1.ControllerRevision); ok && wanted.Revision != 0 && !revision.Equal(current.(*appsv1.ControllerRevision), wanted) {
		return nil, false, collision(a, gvk.Kind)
	}
	hidden := checkLabels(a, gvk.Kind, current)
	if _, isPod := a.Object.(*corev1.Pod); hidden == nil || isPod {
		return current, false, hidden
	}
	labels := maps.Clone(current.GetLabels())
	if labels == nil {
		labels = map[string]string{}
	}
	maps.Copy(labels, a.Object.GetLabels())
	current.SetLabels(labels)
	if err := r.Client.Update(ctx, current); err != nil {
		return nil, false, failed(a, fmt.Errorf("restore the labels of %s %q: %w", gvk.Kind, current.GetName(), err))
	}
	// An admission policy may have changed them again.
	return current, true, checkLabels(a, gvk.Kind, current)
}
