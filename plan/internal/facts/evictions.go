package facts

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/exitedcontainers"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// EvictionTimeout is how long the records in status.evictions and status.drains remain valid.
const EvictionTimeout = 2 * time.Minute

// evictionDelay is how long the API server may take between admitting an eviction and deleting the Pod. When evictions
// compete for a PodDisruptionBudget, the API server tries up to 20 times, half a second apart. The remaining time
// covers its jitter, and the rounding down of a record's timestamp.
const evictionDelay = 12 * time.Second

// reasonEvicted is the reason in the DisruptionTarget condition that the API server sets on a Pod when it evicts the
// Pod.
const reasonEvicted = "EvictionByEvictionAPI"

// IsEvictionInFlight reports whether the API server may still carry out an admitted eviction, which would delete
// whichever Pod has that name at the time. A rejection by a PodDisruptionBudget leaves no trace, so in that case the
// eviction counts as in flight for the whole evictionDelay.
func (m *Model) IsEvictionInFlight(e workloadv1alpha1.AdmittedEviction) bool {
	if p := m.findPod(e.Pod); p != nil && isEvicted(p) {
		return false
	}
	return m.Clock.IsBefore(e.Time.Add(evictionDelay))
}

// AwaitsEviction reports whether a Pod's eviction was admitted, but the Pod has not been observed terminating yet.
func (m *Model) AwaitsEviction(p *state.Pod) bool {
	return !p.IsTerminating() && slices.ContainsFunc(m.Status.Evictions, func(e workloadv1alpha1.EvictionStatus) bool {
		return e.UID == p.UID && m.Clock.IsBefore(e.Time.Add(EvictionTimeout))
	})
}

func isEvicted(p *state.Pod) bool {
	c := p.Condition(corev1.DisruptionTarget)
	return p.DeletionTimestamp != nil && c != nil && c.Reason == reasonEvicted
}

// ReservedNames returns the names of a role replica's missing Pods that must not be recreated yet, because an admitted
// eviction could still delete a new Pod with that name. until is when that risk ends. Existing Pods are not included,
// because a PodDisruptionBudget may keep rejecting their eviction until the missing Pods are back.
func (m *Model) ReservedNames(group int, roleID string) (pods []string, until time.Time) {
	for _, d := range m.Status.Drains {
		for _, e := range d.Admitted {
			ordinal, role, replica, _, ok := names.ParsePod(m.Name, e.Pod)
			isOfReplica := ok && ordinal == group && names.RoleReplica(role, replica) == roleID
			if !isOfReplica || m.findPod(e.Pod) != nil || !m.IsEvictionInFlight(e) {
				continue
			}
			pods = append(pods, e.Pod)
			if end := e.Time.Add(evictionDelay); end.After(until) {
				until = end
			}
		}
	}
	return pods, until
}

func (m *Model) findPod(name string) *state.Pod {
	_, r := m.FindReplica(name)
	if r == nil {
		return nil
	}
	for _, p := range r.Pods {
		if p.Name == name {
			return p
		}
	}
	return nil
}

// RecreatesGroups reports whether the recovery policy recreates a whole group when one of its Pods is lost.
func (m *Model) RecreatesGroups() bool {
	return m.Spec.RecoveryPolicy == workloadv1alpha1.RecoverServingGroup
}

// FindReplica returns the group and the role replica that a Pod's name refers to. Each result is nil if it has no
// objects.
func (m *Model) FindReplica(pod string) (*Observed, *state.Replica) {
	ordinal, role, replica, _, ok := names.ParsePod(m.Name, pod)
	g := m.View.Group(ordinal)
	if !ok || g == nil {
		return nil, nil
	}
	r := g.Replica(role, replica)
	return g, r
}

// DoomedReplicas returns the role replicas that may still be available, but are about to be deleted because of an
// admitted eviction, a hung engine or their group's recovery.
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
		return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return p.IsDeletedExternally() || exitedcontainers.Pod(p) && !p.Removing })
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
