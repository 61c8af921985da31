package state

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// positionedObject is an object together with its position in its ServingGroup, as parsed from its name. For a
// gang, role is empty.
type positionedObject struct {
	replica, index int
	role           string
	object         any
}

// discoveryIndex is the positionedObject.index of a discovery Service. It distinguishes that Service from the entry
// Pod's Service.
const discoveryIndex = -1

// positionObjects returns all objects with their positions, keyed by group ordinal. It records the Pods and gangs
// whose names cannot be parsed as unexpected.
func (v *View) positionObjects() map[int][]positionedObject {
	name, groups := v.ModelServing.Name, max(1, int(ptr.Deref(v.ModelServing.Spec.Replicas, 1)))
	all, usual := map[int][]positionedObject{}, min(1+(len(v.Pods)+len(v.Services))/groups, 64)
	add := func(group int, at positionedObject) {
		positioned := all[group]
		if positioned == nil {
			positioned = make([]positionedObject, 0, usual)
		}
		all[group] = append(positioned, at)
	}
	for _, pod := range v.Pods {
		if g, role, r, n, ok := names.ParsePod(name, pod.Name); ok {
			add(g, positionedObject{r, n, role, pod})
		} else {
			v.UnexpectedPods = append(v.UnexpectedPods, pod)
		}
	}
	for _, service := range v.Services {
		// The route's Service is skipped here, because its name has no ordinals.
		entry, discovery := names.EntryOfService(service.Name, service.Labels)
		if g, role, r, n, ok := names.ParsePod(name, entry); ok && n == 0 {
			if discovery {
				n = discoveryIndex
			}
			add(g, positionedObject{r, n, role, service})
		}
	}
	for _, o := range v.Gangs {
		if g, ok := schedulers.GroupOf(name, o); ok {
			add(g, positionedObject{object: o})
		} else {
			v.UnexpectedGangs = append(v.UnexpectedGangs, o)
		}
	}
	return all
}

// addObjects builds a group's role replicas, in order, from its objects. Groups do not share a backing array, because a
// group can outlive its View.
func (g *Group) addObjects(positioned []positionedObject, failures podstate.DeviceFailures) {
	slices.SortFunc(positioned, func(a, b positionedObject) int {
		return cmp.Or(strings.Compare(a.role, b.role), cmp.Compare(a.replica, b.replica), cmp.Compare(a.index, b.index))
	})
	r := &Replica{}
	for _, at := range positioned {
		isOfNextReplica := r.Role != at.role || r.Ordinal != at.replica
		if at.role != "" && isOfNextReplica {
			r = &Replica{Group: g, Ordinal: at.replica, ID: names.RoleReplica(at.role, at.replica)}
			r.Role = r.ID[:len(at.role)] // at.role points into the Pod's name. Taking the same text from the ID improves memory locality.
			g.Replicas = append(g.Replicas, r)
		}
		switch o := at.object.(type) {
		case *corev1.Service:
			if at.index == discoveryIndex {
				r.DiscoveryService = o
			} else {
				r.Service = o
			}
		case *corev1.Pod:
			labeled := origin{o.Labels[names.LabelRevision], o.Labels[names.LabelRoleTemplateHash]}
			r.Pods = append(r.Pods, &Pod{Pod: o, Index: at.index, Ready: podstate.IsReady(o), DeviceFailure: failures.Of(o), origin: labeled})
		case gang.Object:
			g.AllGangs = append(g.AllGangs, o)
		}
	}
	slices.SortFunc(g.AllGangs, schedulers.Compare)
}
