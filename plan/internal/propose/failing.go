package propose

import (
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// A version that fails some requests may still serve most of them, so the rollout replaces it within the disruption
// budgets for as long as it can. But this can deadlock. The budgets can end up waiting for a replica that needs the
// GPUs of a failing replica. They can also wait for surge capacity that a replacement replica is using. This file
// detects that deadlock.

// firstFailingStep returns the first rollout step that replaces a ServingGroup or role replica which fails requests,
// along with that group or replica. The second result is nil if there is no such step.
func firstFailingStep(o *outcome) (proposal, *target.Unit) {
	for _, p := range rollout(o) {
		switch {
		case p.Replica == nil && o.GroupFailsRequests(p.Group.Observed):
			return p, &p.Group.Unit
		case p.Replica != nil && o.FailsRequests(p.Replica.Replica):
			return p, &p.Replica.Unit
		}
	}
	return proposal{}, nil
}

// isAtStandstill reports whether nothing is in progress that could free capacity or make more of the rollout budget
// available.
func isAtStandstill(o *outcome) bool {
	for _, g := range o.Groups {
		if g.LosesReplicas() || g.Removing || g.TerminatingPods > 0 {
			return false
		}
	}
	for g, r := range o.KeptReplicas() {
		if mayCountSoon(o, g, r) {
			return false
		}
	}
	return true
}

// mayCountSoon reports whether a role replica does not count as available for the rollout budget yet, but needs only
// time to get there.
func mayCountSoon(o *outcome, g *arbiter.Group, r *target.Replica) bool {
	switch health := o.ReplicaHealth(r.Replica); {
	case r.Update != nil:
		return true
	case health != facts.Down:
		return health != facts.Stable
	case !r.Complete:
		return !o.QuotaExceeded && (o.GetsPods(g, r) || o.WaitsForGang(g.Group, r))
	default:
		isBroken := func(p *state.Pod) bool { return !p.Ready && !o.IsFirstStart(p) }
		return !o.WaitsForNodes(r.Replica) && !slices.ContainsFunc(r.Pods, isBroken)
	}
}
