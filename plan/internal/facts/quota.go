package facts

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/state"
)

func holdsQuota(o gang.Object) bool { return schedulers.HoldsQuota(o) }

// AwaitsQuota reports whether a scheduler that grants quota is holding back a Pod.
func AwaitsQuota(p *state.Pod) bool { return !p.IsTerminating() && schedulers.AwaitsQuota(p.Pod) }

// HasLostQuota reports whether a scheduler that grants quota has deleted a Pod, for example to preempt it.
func HasLostQuota(p *state.Pod) bool { return schedulers.IsEvicted(p.Pod) }

// IsLosingQuota reports whether the loss of its quota explains why a role replica lacks Pods. The Pods may be gone before a plan sees
// them terminate. A replica without any Pods no longer shows its gang, so every evicted gang of the group counts for it.
func (g *Group) IsLosingQuota(r *state.Replica) bool {
	return slices.ContainsFunc(r.Pods, HasLostQuota) || slices.ContainsFunc(g.QuotaGangs, func(o gang.Object) bool {
		api := schedulers.APIOf(o).(gang.QuotaAPI)
		isMember := func(p *state.Pod) bool { return api.GangOf(p.Pod) == o.GetName() }
		return api.IsEvicting(o) && (!r.HasPods() || slices.ContainsFunc(r.Pods, isMember))
	})
}
