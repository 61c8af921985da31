package kubernetes

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	schedulingv1beta1 "k8s.io/api/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// A Pod cannot change its PodGroup, but the set of required replicas changes with every failure, rollout and scaling.
// This file therefore follows these rules:
//
//   - A scheduled replica stays where it is, even if it is not in any PodGroup.
//   - An unscheduled replica belongs in the main PodGroup if it is required, and otherwise in its own PodGroup. If it
//     is in the wrong PodGroup, it is misplaced, and the planner recreates it.
//   - An optional replica's Pods are created only after the required replicas are scheduled. Otherwise it could take
//     their nodes, or occupy nodes for a group that cannot serve.
//   - minCount is the number of Pods that must be scheduled for the waiting replicas to be complete. It includes
//     members that are already scheduled, because the scheduler counts them too.

// gangs implements gang.Gang. It arranges the Kubernetes PodGroups for the ServingGroups of one revision.
type gangs struct {
	ms       *workloadv1alpha1.ModelServing
	revision string
	// required is the value for annotationRequired. It is "" for a ServingGroup that should not have gangs.
	required string
}

// GangFor implements gang.Scheduler.
func (Scheduler) GangFor(ms *workloadv1alpha1.ModelServing, t gang.Template) gang.Gang {
	return &gangs{ms, t.Revision, formatRequiredPods(t.Roles)}
}

// Dissolve implements gang.Scheduler. A PodGroup is kept until its last member is gone, because its finalizer would
// keep it anyway.
func (Scheduler) Dissolve(ms *workloadv1alpha1.ModelServing, g gang.Group) gang.Layout {
	return (&gangs{ms: ms}).Arrange(g)
}

// slot holds the observed and desired state for one PodGroup name that a ServingGroup uses or needs.
type slot struct {
	observed *podGroup
	// wanted is true if the PodGroup should exist, with the priority class and minCount below.
	wanted   bool
	class    string
	minCount int
	// hasActivePods is true if some members are not terminating. The PodGroup then keeps working as it is, even if it
	// is being deleted.
	hasActivePods bool
}

// mustBeRecreated reports whether the observed PodGroup cannot take new members, because it has no active Pods and is
// either terminating or has the wrong priority class. New Pods must wait until its name is free.
func (s *slot) mustBeRecreated() bool {
	return s.observed != nil && !s.hasActivePods && (s.observed.DeletionTimestamp != nil || s.observed.Annotations[annotationClass] != s.class)
}

// slots holds the state of one ServingGroup's PodGroups, by name.
type slots map[string]*slot

func (all slots) get(name string) *slot {
	if all[name] == nil {
		all[name] = &slot{}
	}
	return all[name]
}

func (c *gangs) Arrange(g gang.Group) gang.Layout {
	replicas, all := g.Replicas(), slots{}
	for _, o := range g.Objects {
		all[o.GetName()] = &slot{observed: o.(*podGroup), class: o.GetAnnotations()[annotationClass]}
	}
	requiredHaveNodes := true
	for i := range replicas {
		r := &replicas[i]
		if r.Template != nil && r.Required {
			requiredHaveNodes = requiredHaveNodes && countScheduled(r.Active) >= sizeOf(r.Template)
		}
		for _, pod := range r.Active {
			if name := API.GangOf(pod); isOwnOrMain(g.Name, r, name) {
				all.get(name).hasActivePods = true
			}
		}
	}
	main := all.get(g.Name)
	main.wanted = c.required != ""
	if first := slices.IndexFunc(replicas, isRequiredMember); first >= 0 && (main.observed == nil || !main.hasActivePods) {
		main.class = classOf(replicas[first].Template)
	}

	layout := gang.Layout{Places: make(map[string]gang.Place, len(replicas))}
	for i := range replicas {
		r := &replicas[i]
		place := placeOf(g.Name, r, main.class)
		place.Waits = r.Template != nil && !r.Required && len(r.Active) == 0 && !requiredHaveNodes
		all.count(g.Name, r, place)
		place.Waits = place.Waits || place.Misplaced || place.Gang != "" && all.get(place.Gang).mustBeRecreated()
		if r.Template != nil || len(r.Active) > 0 {
			layout.Places[r.ID] = place
		}
	}
	for _, name := range slices.Sorted(maps.Keys(all)) {
		c.addWrite(&layout, g.Name, name, all[name])
	}
	return layout
}

// placeOf returns the PodGroup that a role replica belongs in, and whether its Pods are currently in the wrong
// PodGroup.
func placeOf(group string, r *gang.Replica, mainClass string) gang.Place {
	var current string
	stays := false
	for _, pod := range r.Active {
		name := API.GangOf(pod)
		isMember := isOwnOrMain(group, r, name)
		if isMember && current == "" {
			current = name
		}
		// A Pod that is in neither the main PodGroup nor its replica's PodGroup is not recreated. It either predates
		// the PodGroups, or another webhook has changed it and would do so again.
		stays = stays || pod.Spec.NodeName != "" || !isMember
	}
	var wanted string
	switch {
	case stays:
		wanted = current
	case isRequiredMember(*r) && classOf(r.Template) == mainClass:
		wanted = group
	case canJoin(r.Template):
		wanted = podmeta.ReplicaGang(group, r.ID)
	}
	return gang.Place{Gang: wanted, Misplaced: current != "" && current != wanted}
}

// count updates wanted and minCount for the PodGroups that a replica belongs to or is about to join.
func (all slots) count(group string, r *gang.Replica, place gang.Place) {
	mustBeWhole := place.Gang != "" && r.Template != nil && !place.Waits && (r.Required || place.Gang != group)
	if mustBeWhole {
		s := all.get(place.Gang)
		s.wanted, s.minCount = true, s.minCount+sizeOf(r.Template)
		if place.Gang != group {
			s.class = classOf(r.Template)
		}
	}
	for i, pod := range slices.Concat(r.Active, r.Terminating) {
		name, stays := API.GangOf(pod), i < len(r.Active) && !place.Misplaced
		if mustBeWhole && name == place.Gang {
			continue
		}
		if mustBeWhole && stays {
			all[place.Gang].minCount-- // This existing Pod will never join the PodGroup.
		}
		if s := all[name]; s != nil && isOwnOrMain(group, r, name) {
			s.wanted = s.wanted || stays || s.observed != nil
			if pod.Spec.NodeName != "" && !hasEnded(pod) {
				s.minCount++
			}
		}
	}
}

// hasEnded reports whether a Pod has failed or succeeded. The scheduler does not watch Pods in those phases.
func hasEnded(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded
}

func isOwnOrMain(group string, r *gang.Replica, name string) bool {
	return name == group || name == podmeta.ReplicaGang(group, r.ID)
}

func canJoin(role *workloadv1alpha1.Role) bool {
	if role == nil {
		return false
	}
	_, why := whyNotInGang(role)
	return why == ""
}

func isRequiredMember(r gang.Replica) bool { return r.Required && canJoin(r.Template) }

func countScheduled(pods []*corev1.Pod) (n int) {
	for _, pod := range pods {
		if pod.Spec.NodeName != "" {
			n++
		}
	}
	return n
}

// addWrite adds to layout the create, update or delete that brings a slot's PodGroup to its desired state, if one is
// needed.
func (c *gangs) addWrite(layout *gang.Layout, group, name string, s *slot) {
	switch {
	case s.observed == nil && s.wanted:
		layout.Create = append(layout.Create, c.desired(group, name, s))
	case s.observed == nil:
	case !s.wanted || s.mustBeRecreated():
		layout.Delete = append(layout.Delete, s.observed)
	default:
		if updated := reconcile(s.observed, c.desired(group, name, s)); updated != nil {
			layout.Update = append(layout.Update, updated)
		}
	}
}

func (c *gangs) desired(group, name string, s *slot) *podGroup {
	pg := &podGroup{
		APIVersion: schedulingv1beta1.SchemeGroupVersion.String(), Kind: "PodGroup",
		ObjectMeta: gang.Metadata(c.ms, c.revision, group, name),
		Spec:       schedulingv1beta1.PodGroupSpec{PriorityClassName: s.class},
	}
	pg.Spec.SchedulingPolicy.Gang = &schedulingv1beta1.GangSchedulingPolicy{MinCount: int32(max(s.minCount, 1))}
	pg.Annotations = map[string]string{annotationClass: s.class}
	if name == group {
		pg.Annotations[annotationRequired] = c.required
	}
	return pg
}

// reconcile returns an updated copy of current, or nil if the PodGroup does not need an update. minCount is the only
// field of the spec that can change.
func reconcile(current, desired *podGroup) *podGroup {
	delete(desired.Annotations, annotationClass)
	hasCount := current.Spec.SchedulingPolicy.Gang == nil || minCount(current) == minCount(desired)
	if hasCount && gang.Contains(current.Labels, desired.Labels) && gang.Contains(current.Annotations, desired.Annotations) {
		return nil
	}
	updated := current.DeepCopy()
	updated.Labels, updated.Annotations = gang.Merge(updated.Labels, desired.Labels), gang.Merge(updated.Annotations, desired.Annotations)
	if !hasCount {
		updated.Spec.SchedulingPolicy.Gang = desired.Spec.SchedulingPolicy.Gang
	}
	return updated
}
