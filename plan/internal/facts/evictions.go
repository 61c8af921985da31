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

// EvictionTimeout is how long the records in status.evictions and status.drains count.
const EvictionTimeout = 2 * time.Minute

// evictionDelay is how long the API server may take from the admission of an eviction to the deletion of the Pod. When
// evictions compete for a PodDisruptionBudget, it tries up to 20 times, half a second apart. The rest covers its jitter,
// and that the time of a record is rounded down.
const evictionDelay = 12 * time.Second

// reasonEvicted is the reason of the condition DisruptionTarget that the API server gives a Pod when it evicts it.
const reasonEvicted = "EvictionByEvictionAPI"

// IsEvictionInFlight reports whether the API server may still carry out an eviction. It would then delete whichever Pod has that
// name. A refusal by a PodDisruptionBudget leaves no trace, so after one the whole delay has to pass.
func (m *Model) IsEvictionInFlight(e workloadv1alpha1.AdmittedEviction) bool {
	if p := m.findPod(e.Pod); p != nil && isEvicted(p) {
		return false
	}
	return m.Clock.IsBefore(e.Time.Add(evictionDelay))
}

// AwaitsEviction reports whether the eviction of a Pod was admitted, and the Pod is not seen to terminate yet.
func (m *Model) AwaitsEviction(p *state.Pod) bool {
	return !p.IsTerminating() && slices.ContainsFunc(m.Status.Evictions, func(e workloadv1alpha1.EvictionStatus) bool {
		return e.UID == p.UID && m.Clock.IsBefore(e.Time.Add(EvictionTimeout))
	})
}

func isEvicted(p *state.Pod) bool {
	c := p.Condition(corev1.DisruptionTarget)
	return p.DeletionTimestamp != nil && c != nil && c.Reason == reasonEvicted
}

// ReservedNames returns the missing Pods of a role replica whose replacements an admitted eviction could hit, and when that
// ends. A Pod that exists does not count: a PodDisruptionBudget may refuse its eviction again and again until the missing
// ones are back.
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
