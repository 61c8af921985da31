package state

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/naming"
	"github.com/gangway-serving/gangway/plan/names"
)

// place is the position that the name of an object gives it. A PodGroup has no role.
type place struct {
	group, replica, index int
	role                  string
	object                any
}

// discoveryIndex is the index of a discovery Service.
const discoveryIndex = -1

// places returns the positions of all objects in order, and records the objects without one.
func (v *View) places() []place {
	name := v.ModelServing.Name
	all := make([]place, 0, len(v.Pods)+len(v.Services)+len(v.PodGroups))
	for _, pod := range v.Pods {
		if g, role, r, n, ok := names.ParsePod(name, pod.Name); ok {
			all = append(all, place{g, r, n, role, pod})
		} else {
			v.UnexpectedPods = append(v.UnexpectedPods, pod)
		}
	}
	for _, service := range v.Services {
		// The name of the route's Service has no ordinals.
		entry, discovery := names.EntryOfService(service.Name, service.Labels)
		if g, role, r, n, ok := names.ParsePod(name, entry); ok && n == 0 {
			if discovery {
				n = discoveryIndex
			}
			all = append(all, place{g, r, n, role, service})
		}
	}
	for _, pg := range v.PodGroups {
		if g, ok := names.GroupOrdinal(name, pg.Name); ok {
			all = append(all, place{group: g, object: pg})
		} else {
			v.UnexpectedPodGroups = append(v.UnexpectedPodGroups, pg)
		}
	}
	for _, o := range schedulers.Gangs(nil, v.Gang.Scheduler) {
		if g, ok := naming.GroupOfGang(name, o.GetName()); ok {
			all = append(all, place{group: g, object: o})
		}
	}
	slices.SortFunc(all, func(a, b place) int {
		if a.group != b.group {
			return cmp.Compare(a.group, b.group)
		}
		return cmp.Or(cmp.Compare(a.role, b.role), cmp.Compare(a.replica, b.replica), cmp.Compare(a.index, b.index))
	})
	return all
}

// addObjects builds the groups in order. Each step of a plan then reads memory in order, which for large models matters
// more than what it computes. Groups share no array, because one can outlive its View.
func (v *View) addObjects() {
	g, r := &Group{Ordinal: -1}, &Replica{}
	for _, at := range v.places() {
		if at.group != g.Ordinal {
			g = &Group{Ordinal: at.group, Name: names.Group(v.ModelServing.Name, at.group)}
			v.Groups = append(v.Groups, g)
		}
		if at.role != "" && (r.Group != g || r.Role != at.role || r.Ordinal != at.replica) {
			r = g.addReplica(at, r)
		}
		switch o := at.object.(type) {
		case *volcano.PodGroup:
			g.PodGroup = o
		case *corev1.Service:
			if at.index == discoveryIndex {
				r.DiscoveryService = o
			} else {
				r.Service = o
			}
		case *corev1.Pod:
			labeled := &origin{o.Labels[names.LabelRevision], o.Labels[names.LabelRoleTemplateHash]}
			r.Pods = append(r.Pods, &Pod{Pod: o, Index: at.index, Ready: IsReady(o), origin: labeled})
		}
	}
}

// addReplica reuses the strings of the previous replica where they are equal.
func (g *Group) addReplica(at place, previous *Replica) *Replica {
	r := &Replica{Group: g, Role: previous.Role, Ordinal: at.replica, ID: previous.ID}
	if at.role != previous.Role || at.replica != previous.Ordinal {
		r.Role, r.ID = at.role, names.RoleReplica(at.role, at.replica)
	}
	g.Replicas = append(g.Replicas, r)
	return r
}
