package volcano

import (
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
)

// podGroups implements gang.Gang. It builds the Volcano PodGroups for the ServingGroups of one revision.
type podGroups struct {
	ms      *workloadv1alpha1.ModelServing
	desired *schedulingv1beta1.PodGroup
}

// GangFor implements gang.Scheduler.
func (s *Scheduler) GangFor(ms *workloadv1alpha1.ModelServing, t gang.Template) gang.Gang {
	desired := Desired(ms, t, 0, s.Support)
	// Match what an older CRD would store. Otherwise the PodGroup would be updated in every reconciliation.
	switch topology := desired.Spec.NetworkTopology; {
	case s.Support.NoNetworkTopology:
		desired.Spec.NetworkTopology = nil
	case topology != nil && !s.Support.SubGroups:
		topology.HighestTierName, topology.HighestTierAllowed = "", new(ptr.Deref(topology.HighestTierAllowed, 1))
	}
	return &podGroups{ms, desired}
}

// Dissolve implements gang.Scheduler.
func (*Scheduler) Dissolve(_ *workloadv1alpha1.ModelServing, g gang.Group) gang.Layout {
	return gang.Layout{Delete: g.Objects}
}

// Arrange gives a ServingGroup a single PodGroup. The group waits while its previous PodGroup is being deleted. It also
// waits if it has no PodGroup and all its Pods are terminating, because those Pods would join the new gang.
func (p *podGroups) Arrange(g gang.Group) gang.Layout {
	switch {
	case len(g.Objects) == 0 && !g.Emptying:
		return gang.Layout{Create: []gang.Object{ForGroup(p.desired, p.ms, g.Ordinal)}}
	case len(g.Objects) == 0 || g.Objects[0].GetDeletionTimestamp() != nil:
		return gang.Layout{Waits: true}
	}
	if updated, changed := p.update(g.Objects[0].(*PodGroup)); changed {
		return gang.Layout{Update: []gang.Object{updated}}
	}
	return gang.Layout{}
}

func (p *podGroups) update(pg *PodGroup) (updated *PodGroup, changed bool) {
	desired := p.desired
	if desired.Spec.PriorityClassName != "" && isKeptOut(pg) {
		desired = new(*desired)
		desired.Spec.MinResources = nil
	}
	return Reconcile(pg, desired)
}

// isKeptOut reports whether minResources is keeping a gang out of its queue, or did so earlier and the gang is not
// scheduled yet.
//
// Volcano enqueues a PodGroup only if its minResources are free, regardless of its priority, and only enqueued
// PodGroups can preempt. Without minResources, a PodGroup is always enqueued, and the queue's capability still limits
// its Pods. A scheduled gang needs the field again, because Volcano promises other jobs all resources that the gang
// uses beyond its minResources.
func isKeptOut(pg *schedulingv1beta1.PodGroup) bool {
	return pg.Status.Phase == schedulingv1beta1.PodGroupPending ||
		pg.Spec.MinResources == nil && pg.Status.Phase != schedulingv1beta1.PodGroupRunning
}
