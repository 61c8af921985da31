package arbiter

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// gates lists the checks that can postpone the replacement of a unit, which is a ServingGroup or a role replica. They run in
// this order, and the first closed gate determines the wait reason, shown in parentheses. A recovery that escalates to its whole
// group passes through the same list.
//
// A rollout can also wait for other reasons. Outcome.Waits in waits.go reports these cases:
//
//   - Before the gates: the rollout is paused (Paused), or the partition protects the unit (Partition), so no replacement is proposed. The
//     same holds for a replica that is replacing one on a disrupted node, until it has taken over.
//   - At a budget gate: the unit's probes have only just failed, so it still counts as available (ProbeGrace).
//   - After the gates: open requests get time to finish (Drain, or Images for an in-place update), the old Pods are still terminating
//     (Terminating, or ForceDelete on an unresponsive node), the unit's ControllerRevision is missing (Revision), or the containers are
//     restarting with their new images (Restart). Drain also covers a Pod whose node would go to a Pending Pod that is being deleted.
//
// holdGate, weightsGate, coordinationGate, pairGate and unprovenGate each have a counterpart with the same name in package target,
// which keeps the update revision from a unit that has no Pods. If only the counterpart were closed, the rollout would delete a unit
// again and again, because it would keep coming back with an old revision. TestGateListsAgree and TestPairedGatesAgree check this.
var gates = []func(*gatekeeper, *Proposal) action.WaitReason{
	// The Gateway has found that the update revision fails requests, so the rollout is held (Hold).
	holdGate,
	// The update revision's weights have not been downloaded yet (Weights).
	weightsGate,
	// The model's scheduler queue does not accept new Pods, so a deleted unit would not come back (Queue).
	queueGate,
	// The roleCoordination setting makes this role wait for another one. Either a role that it depends on has no
	// updated replica yet (Dependency), or old replicas of other roles still depend on this role's last old replica
	// (Callers), or this role is maxSkew ahead of the slowest role (Skew).
	coordinationGate,
	// Prefill and decode replicas only work with a partner that has the same weights. The new replica would have no partner
	// (Partner), or old replicas of the other role still need this one (LastPartner).
	pairGate,
	// This is the only group or role replica that serves a recently added model name, and it has not served for
	// minReadySeconds yet (Names).
	namesGate,
	// Replacing the group would exceed the groups' maxUnavailable, or replacing the role replica would exceed its
	// role's (Rollout, or Escalation for a recovery). This is the usual wait: it ends when the groups or role replicas
	// that were replaced earlier become available.
	poolGate,
	// The group cannot serve without this role replica, and losing the group would exceed the groups' maxUnavailable (GroupBudget).
	groupGate,
	// No unit has served with the update revision for minReadySeconds yet. Until one has, at most maxUnavailable +
	// maxSurge units get that revision, and a replica without nodes is not replaced if the rollout would gain nothing
	// from it (Unproven).
	unprovenGate,
	// Kueue has not yet noticed that all Pods of the group's Workload are Ready after the previous step (Readiness).
	readinessGate,
}

// These are the gates' wait reasons that package action does not define.
const (
	// WaitHold keeps an old ServingGroup or role replica while the update revision, or one of its Pods, fails requests.
	WaitHold action.WaitReason = "Hold"
	// WaitWeights keeps an old ServingGroup or role replica until the update revision's weights are on their volume.
	WaitWeights action.WaitReason = "Weights"
	// WaitPartner keeps an old prefill or decode replica until the other role has a replica with the new weights.
	WaitPartner action.WaitReason = "Partner"
	// WaitLastPartner keeps the last old prefill or decode replica while old replicas of the other role still need it
	// as their partner.
	WaitLastPartner action.WaitReason = "LastPartner"
	// WaitNames keeps an outdated ServingGroup or role replica that is the only one to serve a model name, until it has
	// served for minReadySeconds.
	WaitNames action.WaitReason = "Names"
	// WaitReadiness keeps an outdated role replica until Kueue has noticed that its Workload is Ready.
	WaitReadiness action.WaitReason = "Readiness"
)

// gatekeeper holds the state that the gates (the checks that can postpone a replacement) need during one plan. It
// tracks how much of each budget the admitted proposals have used.
type gatekeeper struct {
	outcome *Outcome
	capacity
	order   []*Group
	budgets map[*target.Pool]*budget
	// isRepairing is true once some group is being recreated. A model that is down may exceed its rollout limits for
	// only one group at a time.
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

// admit reports whether a proposal passes all gates. If it does, admit charges it to the budgets. Otherwise, admit
// records what it is waiting for.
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
		k.outcome.Unproven.Add(u)
		k.isRepairing = true
	}
	return true
}

// holdGate postpones all rollout steps while the rollout is held because the update revision, or one of its Pods, fails
// requests.
func holdGate(k *gatekeeper, p *Proposal) action.WaitReason {
	return waitIf(p.Reason == ReasonRollout && k.outcome.Held, WaitHold)
}

// weightsGate postpones all rollout steps until the update revision's weights are downloaded, because the new Pods
// could not be created yet. Recoveries pass, since they do not need that revision.
func weightsGate(k *gatekeeper, p *Proposal) action.WaitReason {
	return waitIf(p.Reason == ReasonRollout && k.outcome.AwaitsWeights(), WaitWeights)
}

// queueGate postpones rollout steps and escalated recoveries while the scheduler's queue does not accept new Pods,
// because the deleted Pods would not come back.
func queueGate(k *gatekeeper, _ *Proposal) action.WaitReason {
	return waitIf(k.outcome.Refusal != nil, action.WaitQueue)
}

// coordinationGate enforces roleCoordination, which keeps the rollouts of a group's roles in step. A role that is down
// is repaired without waiting, unless its new Pods would get an old revision.
func coordinationGate(k *gatekeeper, p *Proposal) action.WaitReason {
	progress, r := k.outcome.Progress(p.unit().Pool), p.Replica
	switch {
	case progress == nil:
		return ""
	case len(progress.Missing) > 0 && k.outcome.Unproven.FallbackOf(r.Role) != nil:
		return action.WaitDependency // The replica would be recreated with the fallback revision instead of the update revision.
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

// pairGate ensures that prefill and decode replicas keep a partner with the same weights while a rollout changes the
// weights. pairs.go contains an example.
func pairGate(k *gatekeeper, p *Proposal) action.WaitReason {
	g, r := p.Group, p.Replica
	if p.Verb != Replace || r == nil || g.Split.Other(r.Pool) == nil {
		return ""
	}
	outlook := target.PairingForecast{Model: k.outcome.Model.Model, Split: g.Split, Unproven: &k.outcome.Unproven, IsReplaced: g.isReplaced}
	hindrance, _ := outlook.Obstacle(r, k.outcome.Update)
	switch {
	case hindrance == target.NoPartner:
		return WaitPartner
	case hindrance == target.LastPartner, !k.stopsGroup(p) && k.strandsTooMany(g, r):
		return WaitLastPartner
	default:
		// If the role's budget blocks the proposal, report the missing partner as the reason. The budget would blame
		// the new replica, although that replica is Ready and only lacks its partner.
		isIdle := func(peer *state.Replica) bool { return peer.Role == r.Role && k.outcome.IsUpdated(peer) }
		return waitIf(poolGate(k, p) != "" && slices.ContainsFunc(k.outcome.Unpaired(g.Observed, nil), isIdle), WaitPartner)
	}
}

// namesGate keeps the only ServingGroup or role replica that serves a recently added model name, until it has served
// for minReadySeconds. Before then it does not count as available, so the budget would allow deleting it while an older
// replica that lacks the name stays. Afterward, the rollout replaces the older replica first anyway.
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

// poolGate enforces the maxUnavailable of the proposal's own pool, which is either the model's groups or one role's
// replicas in a group.
func poolGate(k *gatekeeper, p *Proposal) action.WaitReason {
	b := k.budgets[p.unit().Pool]
	return waitIf(b != nil && !b.allows(p.unit().Key), action.WaitRollout)
}

// groupGate enforces the groups' maxUnavailable for a role replica that its group cannot serve without.
func groupGate(k *gatekeeper, p *Proposal) action.WaitReason {
	return waitIf(k.stopsGroup(p) && !k.budgets[k.outcome.Pool].allows(p.Group.Key), action.WaitGroupBudget)
}

// unprovenGate limits how many ServingGroups or role replicas get an unproven revision, which is a revision that has
// not served yet.
func unprovenGate(k *gatekeeper, p *Proposal) action.WaitReason {
	if p.Verb != Replace {
		return ""
	}
	allowed := k.outcome.Unproven.Allows(p.unit())
	if p.Replica != nil {
		isInVain := k.outcome.Unproven.WouldBeSpare(p.Replica) || k.outcome.Unproven.FreesNoNodes(p.Replica)
		return waitIf(!allowed || isInVain, action.WaitUnproven)
	}
	// A group without Pods is due for replacement only because the limit for the unproven revision kept it on an older
	// revision. Such a group therefore waits.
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

// isInUse reports whether the proposal's ServingGroup or role replica may be serving requests. A group can receive
// requests although its probes say that it is not serving. The probes then do not show which replicas the group can
// spare, so all of its replicas count as in use.
func (k *gatekeeper) isInUse(p *Proposal) bool {
	if p.Replica == nil {
		return k.inUse[p.Group]
	}
	isOfUse := k.outcome.IsLoaded(p.Replica.Replica) && !k.isStranded(k.outcome, p.Group, p.Replica)
	return isOfUse || k.isDown && k.inUse[p.Group]
}

// stopsGroup reports whether deleting the proposal's role replica disrupts its whole group, and must therefore be
// charged to the groups' budget.
func (k *gatekeeper) stopsGroup(p *Proposal) bool {
	if p.Replica == nil || !k.inUse[p.Group] {
		return false
	}
	return k.isInUse(p) && (!k.servesWithout(k.outcome, p.Group, p.Replica.Replica) || k.breaksDeadlock(p.Group, p.Replica))
}

// blocksRepair reports whether a broken group may be occupying the nodes or quota that the model needs in order to try
// the update revision. It is true only while the model is down. A group that broke after the revision was created has
// until the progress deadline to recover.
func (k *gatekeeper) blocksRepair(g *Group) bool {
	needsRepair := k.isDown && k.outcome.Unproven.NothingServes() && !k.isRepairing
	holdsCapacity := g.HoldsNodes() || k.outcome.QuotaExceeded
	if !needsRepair || !holdsCapacity {
		return false
	}
	broke := []time.Time{{}}
	for r := range g.WantedReplicas() {
		switch p := r.UnreadyPod(); {
		case r.IsSpare():
		case !r.Complete || g.Gone(r.Replica):
			return false // The group is already being recovered.
		case p != nil:
			broke = append(broke, cmp.Or(p.ReadySince(), p.CreationTimestamp.Time))
		}
	}
	last := slices.MaxFunc(broke, time.Time.Compare)
	brokeBeforeUpdate := !last.After(k.outcome.History.Update.CreationTimestamp.Time)
	return brokeBeforeUpdate || !k.outcome.Clock.IsBefore(last.Add(k.outcome.Deadline))
}

func (k *gatekeeper) replicasOf(p *Proposal) []*state.Replica {
	if p.Replica != nil {
		return []*state.Replica{p.Replica.Replica}
	}
	return p.Group.Replicas
}

// settledUnits returns the proposal's peers (the groups, or the replicas of the same role) that have served for
// minReadySeconds, except those that the partition protects.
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
