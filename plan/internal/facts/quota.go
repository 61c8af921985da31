package facts

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/state"
)

func holdsQuota(o gang.Object) bool { return schedulers.HoldsQuota(o) }

// AwaitsQuota reports whether a Pod is waiting for admission by a scheduler that manages quota, such as Kueue.
func AwaitsQuota(p *state.Pod) bool { return !p.IsTerminating() && schedulers.AwaitsQuota(p.Pod) }

// HasLostQuota reports whether a scheduler that manages quota, such as Kueue, has deleted a Pod, for example to preempt
// it.
func HasLostQuota(p *state.Pod) bool { return schedulers.IsEvicted(p.Pod) }

// ClaimsQuota reports whether one of the group's gangs is admitted, or was evicted and keeps its position in the queue.
func (g *Group) ClaimsQuota() bool {
	return slices.ContainsFunc(g.QuotaGangs, func(o gang.Object) bool {
		api := schedulers.APIOf(o).(gang.QuotaAPI)
		return o.GetDeletionTimestamp() == nil && (api.State(o).Running || api.IsEvicting(o))
	})
}

// BlockedGangs returns the names of the group's gangs that are waiting for something other than capacity, such as the end of a backoff.
func (g *Group) BlockedGangs() (blocked []string) {
	for _, o := range g.QuotaGangs {
		if schedulers.APIOf(o).State(o).IsHeldBack {
			blocked = append(blocked, o.GetName())
		}
	}
	return blocked
}

// IsLosingQuota reports whether a role replica lacks Pods because its gang has lost its quota. The Pods may be gone
// before a plan sees them terminate. The gang of a replica without Pods is unknown, so any evicted gang in the group
// counts for that replica.
func (g *Group) IsLosingQuota(r *state.Replica) bool {
	return slices.ContainsFunc(r.Pods, HasLostQuota) || slices.ContainsFunc(g.QuotaGangs, func(o gang.Object) bool {
		api := schedulers.APIOf(o).(gang.QuotaAPI)
		isMember := func(p *state.Pod) bool { return api.GangOf(p.Pod) == o.GetName() }
		return api.IsEvicting(o) && (!r.HasPods() || slices.ContainsFunc(r.Pods, isMember))
	})
}

// ReadinessDeadline returns the time until which to wait for Kueue to notice that a role replica's Workload has become
// Ready. It returns the zero time if there is nothing to wait for.
func (g *Group) ReadinessDeadline(r *state.Replica) time.Time {
	if len(r.Pods) == 0 {
		return time.Time{}
	}
	name := kueue.API.GangOf(r.Pods[0].Pod)
	i := slices.IndexFunc(g.QuotaGangs, func(o gang.Object) bool { return o.GetName() == name })
	if i < 0 {
		return time.Time{}
	}
	return kueue.ReadinessDeadline(g.QuotaGangs[i], func(yield func(*corev1.Pod) bool) {
		for _, replica := range g.Observed.Replicas {
			for _, p := range replica.Pods {
				if !yield(p.Pod) {
					return
				}
			}
		}
	})
}

// CountEvicted returns how many replicas of a role lack Pods because the group has lost quota. It includes replicas that no longer
// have any objects, and those that are no longer wanted.
func (g *Group) CountEvicted(role string) int {
	vacant, terminating := 0, 0
	for _, o := range g.QuotaGangs {
		if api := schedulers.APIOf(o).(gang.QuotaAPI); api.IsEvicting(o) {
			vacant += api.MinReplicas(o, role, 0)
		}
	}
	for _, r := range g.OfRole(role) {
		if r.Complete && g.IsLosingQuota(r) {
			vacant--
		} else if slices.ContainsFunc(r.Pods, HasLostQuota) {
			terminating++
		}
	}
	// Take the larger count, because the cached gangs can be older than the cached Pods.
	return max(vacant, terminating)
}
