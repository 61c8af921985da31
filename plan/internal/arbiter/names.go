package arbiter

import (
	"slices"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// namesGate keeps the only unit that serves a recently added name until it has served for minReadySeconds. Until then the unit does
// not count as available, so the budget would allow deleting it while an older unit that lacks the name stays. Afterward, the
// rollout replaces the older unit first anyway.
func namesGate(k *gatekeeper, p *Proposal) action.WaitReason {
	o, own := k.outcome, p.unit()
	if p.Reason != ReasonRollout || own.Pool == nil || !k.isInUse(p) {
		return ""
	}
	replicas := k.replicasOf(p)
	if !slices.ContainsFunc(replicas, o.IsFresh) || slices.ContainsFunc(replicas, o.FailsRequests) {
		return ""
	}
	others := k.settledUnits(p)
	hasNamesToo := func(u *target.Unit) bool { return o.MissingNames(u) <= o.MissingNames(own) }
	return waitIf(len(others) > 0 && !slices.ContainsFunc(others, hasNamesToo), WaitNames)
}

func (k *gatekeeper) replicasOf(p *Proposal) []*state.Replica {
	if p.Replica != nil {
		return []*state.Replica{p.Replica.Replica}
	}
	return p.Group.Replicas
}

// settledUnits returns the units in a proposal's pool that have served for minReadySeconds, except those that the partition protects.
func (k *gatekeeper) settledUnits(p *Proposal) (units []*target.Unit) {
	o := k.outcome
	if p.Replica == nil {
		for _, g := range k.order {
			if k.inUse[g] && !g.Protected && !slices.ContainsFunc(g.Replicas, o.IsFresh) {
				units = append(units, &g.Unit)
			}
		}
		return units
	}
	for r := range p.Group.WantedReplicas() {
		if r.Pool == p.Replica.Pool && !r.Protected && o.IsLoaded(r.Replica) && !o.IsFresh(r.Replica) {
			units = append(units, &r.Unit)
		}
	}
	return units
}
