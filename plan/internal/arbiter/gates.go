package arbiter

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/target"
)

// gates decide on a proposal that can wait. The first closed gate determines the wait reason. ../target/gates.go contains the
// matching rules for units without Pods.
var gates = []func(*gatekeeper, *Proposal) action.WaitReason{
	holdGate, weightsGate, queueGate, coordinationGate, pairGate, namesGate, poolGate, groupGate, proofGate, readinessGate,
}

// gatekeeper has what the gates need during one plan. It keeps count of what the admitted proposals have used up.
type gatekeeper struct {
	outcome *Outcome
	capacity
	order   []*Group
	budgets map[*target.Pool]*budget
	// isRepairing is true once a group starts anew. A model that is down may exceed its limits for one group at a time.
	isRepairing bool
}

func newGatekeeper(o *Outcome) *gatekeeper {
	k := &gatekeeper{outcome: o}
	needsBudget := func(g *Group) bool { return g.Outdated || g.Recovery.EscalationDue }
	if !slices.ContainsFunc(o.Groups, needsBudget) {
		return k
	}
	k.capacity = measureCapacity(o)
	k.order = replacementOrder(o, &k.capacity)
	k.budgets = map[*target.Pool]*budget{o.Pool: groupBudget(o, &k.capacity, k.order)}
	for _, g := range k.order {
		for _, role := range g.Roles {
			if slices.ContainsFunc(role.Replicas, func(r *target.Replica) bool { return r.Due }) {
				k.budgets[&role.Pool] = roleBudget(o, &k.capacity, g, role)
			}
		}
	}
	if k.isDown {
		k.isRepairing = slices.ContainsFunc(o.Groups, func(g *Group) bool { return isBeingRepaired(o, g) })
		if !k.isRepairing {
			k.budgets[o.Pool].allowRepair()
		}
	}
	return k
}

// admit lets a proposal draw on the budgets if all gates are open. Otherwise its unit waits.
func (k *gatekeeper) admit(p *Proposal) bool {
	for _, gate := range gates {
		if wait := gate(k, p); wait != "" {
			p.Group.postpone(p, wait)
			return false
		}
	}
	u, r := p.unit(), p.Replica
	p.isFree = !k.isInUse(p)
	if k.stopsGroup(p) {
		k.budgets[k.outcome.Pool].take(p.Group.Key)
	}
	if b := k.budgets[u.Pool]; b != nil {
		b.take(u.Key)
	}
	k.takeStranded(p)
	if progress := k.outcome.Progress(u.Pool); progress != nil && !k.outcome.DoesNotFit(r) {
		k.outcome.progress[u.Pool] = progress.After(k.outcome.IsLoaded(r.Replica))
	}
	if p.Verb == Replace {
		k.outcome.Trial.Add(u)
		k.isRepairing = true
	}
	return true
}

// holdGate replaces nothing for a revision that fails requests.
func holdGate(k *gatekeeper, p *Proposal) action.WaitReason {
	return waitIf(p.Reason == ReasonRollout && k.outcome.Held, WaitHold)
}

// weightsGate replaces nothing for a revision whose Pods could not be created yet. Recoveries do not need that revision.
func weightsGate(k *gatekeeper, p *Proposal) action.WaitReason {
	return waitIf(p.Reason == ReasonRollout && k.outcome.AwaitsWeights(), WaitWeights)
}

// queueGate deletes nothing that would not come back.
func queueGate(k *gatekeeper, _ *Proposal) action.WaitReason {
	return waitIf(k.outcome.Refusal != nil, action.WaitQueue)
}

// coordinationGate keeps the roles of a group in step. A role that is down is repaired at once.
func coordinationGate(k *gatekeeper, p *Proposal) action.WaitReason {
	progress, r := k.outcome.Progress(p.unit().Pool), p.Replica
	switch {
	case progress == nil:
		return ""
	case len(progress.Missing) > 0 && k.outcome.Trial.FallbackOf(r.Role) != nil:
		return action.WaitDependency // It would come back with the fallback.
	case progress.IsDown:
		return ""
	case len(progress.Missing) > 0:
		return action.WaitDependency
	case k.outcome.IsLoaded(r.Replica) && progress.KeepsLastOld():
		return action.WaitCallers
	default:
		return waitIf(progress.IsAtMaxSkew() && !k.outcome.DoesNotFit(r), action.WaitSkew)
	}
}

// poolGate applies the maxUnavailable of the unit's own pool.
func poolGate(k *gatekeeper, p *Proposal) action.WaitReason {
	b := k.budgets[p.unit().Pool]
	return waitIf(b != nil && !b.allows(p.unit().Key), action.WaitRollout)
}

// groupGate applies the maxUnavailable of groups to a role replica without which its group does not serve.
func groupGate(k *gatekeeper, p *Proposal) action.WaitReason {
	return waitIf(k.stopsGroup(p) && !k.budgets[k.outcome.Pool].allows(p.Group.Key), action.WaitGroupBudget)
}

// proofGate limits a revision on which nothing serves yet.
func proofGate(k *gatekeeper, p *Proposal) action.WaitReason {
	if p.Verb != Replace {
		return ""
	}
	allowed := k.outcome.Trial.Allows(p.unit())
	if p.Replica != nil {
		isInVain := k.outcome.Trial.WouldBeSpare(p.Replica) || k.outcome.Trial.FreesNoNodes(p.Replica)
		return waitIf(!allowed || isInVain, action.WaitUnproven)
	}
	// A group without Pods is due only because the trial had no room for it.
	return waitIf(p.Group.ActivePods == 0 || !allowed && !k.blocksRepair(p.Group), action.WaitUnproven)
}

// readinessGate lets Kueue see that all Pods of a Workload are Ready before the next role replica stops. Otherwise, Kueue would
// count the whole rollout as one recovery, and evict the Workload when its waitForPodsReady timeout expires.
func readinessGate(k *gatekeeper, p *Proposal) action.WaitReason {
	if p.Replica == nil || p.Reason != ReasonRollout {
		return ""
	}
	return waitIf(k.outcome.Clock.IsBefore(p.Group.ReadinessDeadline(p.Replica.Replica)), WaitReadiness)
}

func waitIf(closed bool, reason action.WaitReason) action.WaitReason {
	if closed {
		return reason
	}
	return ""
}

// isInUse reports whether the unit of a proposal may be answering requests. Where a group gets requests without serving,
// its probes do not show which replicas it can spare, so all of them are in use.
func (k *gatekeeper) isInUse(p *Proposal) bool {
	if p.Replica == nil {
		return k.inUse[p.Group]
	}
	isOfUse := k.outcome.IsLoaded(p.Replica.Replica) && !k.isStranded(k.outcome, p.Group, p.Replica)
	return isOfUse || k.isDown && k.inUse[p.Group]
}

// stopsGroup reports whether the deletion of a role replica draws on the budget of groups.
func (k *gatekeeper) stopsGroup(p *Proposal) bool {
	if p.Replica == nil || !k.inUse[p.Group] {
		return false
	}
	return k.isInUse(p) && (!k.servesWithout(k.outcome, p.Group, p.Replica.Replica) || k.isOnlyWayOn(p.Group, p.Replica))
}

// blocksRepair reports whether a broken group may hold the nodes or the quota that a model which is down needs to try the
// update revision. A group that broke after the revision was created has until the progress deadline to come back.
func (k *gatekeeper) blocksRepair(g *Group) bool {
	needsRepair := k.isDown && k.outcome.Trial.NothingServes() && !k.isRepairing
	holdsRoom := g.HoldsNodes() || k.outcome.QuotaExceeded
	if !needsRepair || !holdsRoom {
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
	brokeBeforeUpdate := !last.After(k.outcome.History.Update.CreationTimestamp.Time)
	return brokeBeforeUpdate || !k.outcome.Clock.IsBefore(last.Add(k.outcome.Deadline))
}
