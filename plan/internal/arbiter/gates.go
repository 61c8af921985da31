package arbiter

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/state"
)

// gates decide on a proposal that can wait. The first one that is closed names the wait.
var gates = []func(*Outcome, *Proposal) action.WaitReason{queueGate, coordinationGate, poolGate, groupGate, proofGate}

// admit lets a proposal draw on the budgets if all gates are open. Otherwise its unit waits.
func (o *Outcome) admit(p *Proposal) bool {
	for _, gate := range gates {
		if wait := gate(o, p); wait != "" {
			p.Group.postpone(p, wait)
			return false
		}
	}
	u, r := p.unit(), p.Replica
	if o.stopsGroup(p) {
		o.budgets[o.Pool].Take(p.Group.Key)
	}
	if b := o.budgets[u.Pool]; b != nil {
		b.Take(u.Key)
	}
	if progress := o.Progress(u.Pool); progress != nil && !o.DoesNotFit(r) {
		o.progress[u.Pool] = progress.After(r)
	}
	if isTried(p) {
		o.Trial.Add(u)
		o.repairing = true
	}
	return true
}

// queueGate deletes nothing that would not come back.
func queueGate(o *Outcome, _ *Proposal) action.WaitReason {
	return waitIf(o.Refusal != nil, action.WaitQueue)
}

// coordinationGate keeps the roles of a group in step. A role that is down is repaired at once.
func coordinationGate(o *Outcome, p *Proposal) action.WaitReason {
	switch progress, r := o.Progress(p.unit().Pool), p.Replica; {
	case progress == nil:
		return ""
	case len(progress.Missing) > 0 && o.Trial.FallbackOf(r.Role) != nil:
		return action.WaitDependency // It would come back with the fallback.
	case !r.Available && p.Group.WholeReplicas(r.Role, nil) == 0:
		return ""
	case len(progress.Missing) > 0:
		return action.WaitDependency
	case r.Available && progress.KeepsLastOld():
		return action.WaitCallers
	default:
		return waitIf(progress.IsAtMaxSkew() && !o.DoesNotFit(r), action.WaitSkew)
	}
}

// poolGate applies the maxUnavailable of the unit's own pool.
func poolGate(o *Outcome, p *Proposal) action.WaitReason {
	b := o.budgets[p.unit().Pool]
	return waitIf(b != nil && !b.Allows(p.unit().Key), action.WaitRollout)
}

// groupGate applies the maxUnavailable of groups to a role replica without which its group does not serve.
func groupGate(o *Outcome, p *Proposal) action.WaitReason {
	return waitIf(o.stopsGroup(p) && !o.budgets[o.Pool].Allows(p.Group.Key), action.WaitGroupBudget)
}

// proofGate limits a revision on which nothing serves yet.
func proofGate(o *Outcome, p *Proposal) action.WaitReason {
	if !isTried(p) {
		return ""
	}
	allowed := o.Trial.Allows(p.unit())
	if p.Replica != nil {
		return waitIf(!allowed || o.Trial.WouldBeSpare(p.Replica), action.WaitUnproven)
	}
	// A group without Pods is due only because the trial had no room for it.
	return waitIf(p.Group.ActivePods == 0 || !allowed && !o.blocksRepair(p.Group), action.WaitUnproven)
}

func waitIf(closed bool, reason action.WaitReason) action.WaitReason {
	if closed {
		return reason
	}
	return ""
}

// isTried reports whether a proposal puts a unit on trial. A surge replica is an extra, which a bad revision cannot cost.
func isTried(p *Proposal) bool { return p.Verb == Replace && (p.Replica == nil || !p.Replica.Surge) }

// stopsGroup reports whether the deletion of a role replica draws on the budget of groups. Where a group gets requests
// without serving, its probes do not show which replicas it can spare.
func (o *Outcome) stopsGroup(p *Proposal) bool {
	g, r := p.Group, p.Replica
	return r != nil && g.inUse && (r.Available || o.down) && !o.servesWithout(g, r.Replica)
}

// blocksRepair reports whether a broken group may hold the nodes that a model that is down needs for its trial. A group
// that broke after the revision was created has until the progress deadline to come back.
func (o *Outcome) blocksRepair(g *Group) bool {
	if !o.Trial.NothingServes() || o.repairing || !g.HoldsNodes() {
		return false
	}
	broke := []time.Time{{}}
	for r := range g.WantedReplicas() {
		switch p := r.UnreadyPod(); {
		case r.IsSpare():
		case !r.Complete || g.Gone(r.Replica):
			return false // It is being recovered.
		case p != nil:
			broke = append(broke, cmp.Or(p.ReadySince(), p.CreationTimestamp.Time))
		}
	}
	last := slices.MaxFunc(broke, time.Time.Compare)
	return !last.After(o.History.Update.CreationTimestamp.Time) || !o.Clock.IsBefore(last.Add(o.Deadline))
}

// servesWithout reports whether a group still serves if it also loses a role replica, and those that count toward no budget.
func (o *Outcome) servesWithout(g *Group, lost *state.Replica) bool {
	return o.View.IsServing(g.Observed, func(r *state.Replica) bool { return r == lost || g.Gone(r) || o.doomed[r] || o.uncounted[r] })
}
