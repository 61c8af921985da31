package facts

import (
	"slices"
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/ended"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// EvictionTimeout is how long the records in status.evictions and status.drains count.
const EvictionTimeout = 2 * time.Minute

// RecreatesGroups reports whether the loss of one Pod costs its whole group.
func (m *Model) RecreatesGroups() bool {
	return m.Spec.RecoveryPolicy == workloadv1alpha1.RecoverServingGroup
}

// FindReplica returns the group and the role replica that a Pod's name refers to; nil if they have no objects.
func (m *Model) FindReplica(pod string) (*Observed, *state.Replica) {
	ordinal, role, replica, _, ok := names.ParsePod(m.Name, pod)
	g := m.View.Group(ordinal)
	if !ok || g == nil {
		return nil, nil
	}
	r := g.Replica(role, replica)
	return g, r
}

// DoomedReplicas returns the role replicas that may be whole now, but that an admitted eviction, a hang or the recovery of
// their group is about to delete.
func (m *Model) DoomedReplicas() map[*state.Replica]bool {
	doomed, hit := map[*state.Replica]bool{}, map[*Observed]bool{}
	for _, e := range m.Status.Evictions {
		if g, r := m.FindReplica(e.Pod); m.Clock.Now.Before(e.Time.Add(EvictionTimeout)) {
			doomed[r], hit[g] = true, true
		}
	}
	for _, pod := range m.Hung {
		g, r := m.FindReplica(pod.Name)
		doomed[r], hit[g] = true, true
	}
	if !m.RecreatesGroups() {
		return doomed
	}
	hasFailed := func(r *state.Replica) bool {
		return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return p.IsDeletedExternally() || ended.Pod(p) && !p.Removing })
	}
	isLost := func(r workloadv1alpha1.RecoveryStatus) bool { return r.Lost }
	for _, g := range m.View.Groups {
		if hit[g] || slices.ContainsFunc(g.Replicas, hasFailed) || slices.ContainsFunc(m.recoveries[g.Name], isLost) {
			for _, r := range g.Replicas {
				doomed[r] = true
			}
		}
	}
	return doomed
}
