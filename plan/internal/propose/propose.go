// Package propose is the planner stage that proposes which Pods of a ModelServing to delete. This file contains every
// reason for a deletion. The reason appears in the log. If a whole unit (a ServingGroup or role replica) is deleted, it
// also appears in status.removals.
//
//	reason            proposer         when a Pod is deleted
//	ScaleDown         scaleDown        its unit is no longer wanted, because the spec changed or a surge ended
//	StandIn           scaleDown        a replacement replica took over from its unit, or its unit is an unneeded replacement
//	Recovery          failures         a Pod in its unit has failed
//	                  hangs            an engine in its unit is hung
//	                  move             an engine in its unit keeps failing to start on one node
//	                  escalation       a recovered replica in its group has missed the progress deadline
//	ReplacePod        failures         it has terminated, and recoveryPolicy is None
//	                  hangs            its engine is hung, recoveryPolicy is None, and its workers receive no requests
//	Rollout           rollout          its unit is outdated
//	                  unblock          its unit is outdated and fails requests, and the rollout cannot progress
//	                  scaleDown        its role was removed
//	                  oldGangs         its group is starting again with another revision
//	MakeRoom          reserveCapacity  it is waiting for nodes that another group needs more
//	Withheld          additional       it is waiting for nodes that another model's first replica needs
//	Regroup           regroup          it is waiting for nodes or quota in a gang that its role replica has left
//	Reschedule        reschedule       it is waiting for nodes, and excludes a node that its model may use again
//	Quota             quota            it uses quota, but its gang or role replica cannot be completed
//	Unwanted          strays           no unit should have a Pod with its name
//	StuckTerminating  stuck            it is terminating on a lost node
//
// A proposer does not delete anything itself. The arbiter accepts a proposal at once or, if the proposal can wait, when
// the arbiter's gates allow it. An interrupted deletion is finished with its recorded reason, or with FinishRemoval if
// no reason was recorded.
package propose

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/avoidnodes"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/recovery"
	"github.com/gangway-serving/gangway/plan/state"
)

// These lists contain the proposers in the order in which the arbiter evaluates them. Each proposer sees the outcome of
// the earlier proposals.
var (
	// Forced lists the proposers whose deletions follow from the spec or from failures, regardless of the rollout
	// budgets.
	Forced = []arbiter.Proposer{scaleDown, failures, hangs, move}
	// Chosen lists the proposers whose deletions Gangway makes at its own discretion, such as the steps of a rollout.
	Chosen = []arbiter.Proposer{rollout, unblock, oldGangs, escalation, reserveCapacity, additional, regroup, reschedule, quota, strays, stuck}
)

type (
	proposal = arbiter.Proposal
	outcome  = arbiter.Outcome
)

// scaleDown proposes to delete the ServingGroups and role replicas that are no longer wanted. It skips a working
// replica of a removed role if the rollout is going to delete that replica.
func scaleDown(o *outcome) (all []proposal) {
	for _, g := range o.Groups {
		if !g.Wanted {
			all = append(all, proposal{Verb: arbiter.Delete, Reason: whyUnwanted(g.Pool, g.Ordinal), Group: g})
		}
		for _, r := range g.Surplus {
			switch {
			case !r.HasPods(), r.Due && o.IsLoaded(r.Replica):
			case r.Pool == nil:
				all = append(all, proposal{Verb: arbiter.Delete, Reason: arbiter.ReasonRollout, Group: g, Replica: r})
			default:
				all = append(all, proposal{Verb: arbiter.Delete, Reason: whyUnwanted(r.Pool, r.Ordinal), Group: g, Replica: r})
			}
		}
	}
	return all
}

func whyUnwanted(p *target.Pool, ordinal int) string {
	if p.IsSuperseded(ordinal) {
		return arbiter.ReasonReplacement
	}
	return arbiter.ReasonScaleDown
}

// failures proposes to delete the Pods, role replicas or groups that the recovery policy recreates after a failure.
func failures(o *outcome) (all []proposal) {
	lost := findDeletedPods(o)
	for _, g := range o.Groups {
		out := decideRecovery(o, g, lost)
		if out == nil {
			continue
		}
		all = append(all, recoverGroup(g, out))
		for r := range g.WantedReplicas() {
			if r.HasPods() && slices.Contains(out.Replicas, r.ID) {
				all = append(all, proposal{Verb: arbiter.Delete, Reason: arbiter.ReasonRecovery, Group: g, Replica: r})
			}
			for _, p := range r.Pods {
				if slices.Contains(out.Pods, p) {
					all = append(all, proposal{Verb: arbiter.DeletePod, Reason: arbiter.ReasonReplacePod, Group: g, Replica: r, Pod: p.Pod})
				}
			}
		}
	}
	return all
}

// recoverGroup returns a proposal that records a group's recoveries. The proposal also deletes the group if the
// recovery policy recreates it as a whole.
func recoverGroup(g *arbiter.Group, out *recovery.Output) proposal {
	p := proposal{Verb: arbiter.Keep, Reason: arbiter.ReasonRecovery, Group: g, Recovery: out}
	if out.Group && (g.HasPods() || len(g.Gangs) > 0) {
		p.Verb = arbiter.Delete
	}
	return p
}

// hangs proposes a recovery for each hung engine. Depending on the recovery policy, it deletes the engine's group, its
// role replica or only its entry Pod.
func hangs(o *outcome) (all []proposal) {
	if len(o.Hung) == 0 {
		return nil
	}
	for g, r := range o.KeptReplicas() {
		if !o.IsHung(r.Replica) || r.Target() == nil {
			continue
		}
		if stopsAnyway := r.Entry().Updating || r.Entry().Removing; stopsAnyway {
			continue
		}
		p := proposal{Verb: arbiter.Delete, Reason: arbiter.ReasonRecovery, Group: g, Replica: r, Hung: r}
		if o.RecreatesGroups() {
			p.Replica = nil
		} else if o.Spec.RecoveryPolicy == workloadv1alpha1.RecoverNone && !hasServersOnWorkers(r.Replica) {
			p.Verb, p.Reason, p.Pod = arbiter.DeletePod, arbiter.ReasonReplacePod, r.Entry().Pod
		}
		all = append(all, p)
	}
	return all
}

// hasServersOnWorkers reports whether a role replica's worker Pods also receive requests. A hang that is reported for
// the entry Pod can then be a worker's hang, which recreating only the entry Pod would not fix.
func hasServersOnWorkers(r *state.Replica) bool {
	return len(r.Pods) > 1 && engine.Read(&r.Entry().Spec).Ranks().AreOnWorkers()
}

// move proposes to recreate the first replica that has to leave a node on which it keeps failing to start. Such a
// replica is not serving, so no budget applies. The move waits while another model is being swapped in, because the
// free GPUs are meant for that model.
func move(o *outcome) []proposal {
	for _, e := range o.Moves.Entries {
		if !e.IsDue || o.Refusal != nil || facts.MustWithhold(&o.View.Route) {
			continue
		}
		g := o.Group(e.Replica.Group.Ordinal)
		if awaitsRecovery := g.Recovery.Blocked[""] || g.Recovery.Blocked[e.Replica.ID]; !awaitsRecovery {
			return []proposal{recreateForMove(o, g, e)}
		}
	}
	return nil
}

// rollout proposes to replace the ServingGroups and role replicas that are due for an update, starting with those whose
// loss hurts least.
func rollout(o *outcome) (all []proposal) {
	for _, g := range o.Order {
		step := func(verb arbiter.Verb, r *target.Replica) {
			all = append(all, proposal{Verb: verb, Reason: arbiter.ReasonRollout, Group: g, Replica: r, CanWait: true})
		}
		if g.Due {
			step(arbiter.Replace, nil)
		}
		for _, role := range g.Roles {
			for _, r := range dueReplicas(o, g, role) {
				step(arbiter.Replace, r)
			}
		}
		for _, r := range g.Surplus {
			if r.Due && !g.Gone(r.Replica) {
				step(arbiter.Delete, r)
			}
		}
	}
	return all
}

// dueReplicas returns a role's replicas that are due for an update, in the order in which to replace them. Unavailable
// replicas come first, then replicas that fail requests, and then the others, starting with those that lack the most
// model names.
func dueReplicas(o *outcome, g *arbiter.Group, role *target.Role) []*target.Replica {
	var broken, failing, whole []*target.Replica
	for _, r := range slices.Backward(role.Replicas) {
		switch {
		case !r.Due:
		case r.IsWhole(g.Gone) && o.FailsRequests(r.Replica):
			failing = append(failing, r)
		case r.IsWhole(g.Gone):
			whole = append(whole, r)
		default:
			broken = append(broken, r)
		}
	}
	slices.SortStableFunc(whole, func(a, b *target.Replica) int { return o.MissingNames(&b.Unit) - o.MissingNames(&a.Unit) })
	return slices.Concat(broken, failing, whole)
}

// unblock proposes to replace one outdated ServingGroup or role replica that fails requests, regardless of the rollout
// budgets. It does so only if the rollout would otherwise wait forever.
func unblock(o *outcome) []proposal {
	if len(o.AnalyzedRevisions) == 0 || o.Held || o.AwaitsWeights() || o.Refusal != nil {
		return nil
	}
	p, unit := firstFailingStep(o)
	if unit == nil || !isAtStandstill(o) {
		return nil
	}
	p.CanWait = false
	if !o.Unproven.Allows(unit) {
		p.Verb = arbiter.Delete // It is recreated with the fallback revision.
	}
	return []proposal{p}
}

// oldGangs proposes to delete the remaining objects of a group without active Pods, if the group's PodGroup belongs to
// a different revision than its new Pods will have.
func oldGangs(o *outcome) (all []proposal) {
	for _, g := range o.Groups {
		if g.IsKept() && g.OldGang && g.GangHash() != "" {
			all = append(all, proposal{Verb: arbiter.Delete, Reason: arbiter.ReasonRollout, Group: g})
		}
	}
	return all
}

// escalation proposes to recreate a whole group if a recovery in that group has missed its deadline.
func escalation(o *outcome) (all []proposal) {
	for _, g := range o.Order {
		if g.Recovery.EscalationDue && !g.IsDeleted() {
			out := recovery.Decide(recoveryInput(o, g, nil))
			p := recoverGroup(g, &out)
			p.CanWait = true
			all = append(all, p)
		}
	}
	return all
}

// reserveCapacity reserves the nodes that a rollout or a failure frees, so that the groups that ran on them get them
// back. The scheduler would give those nodes to any pending Pod. Replicas that must yield are therefore deleted if they
// have a competing pending Pod, and get no new Pods.
func reserveCapacity(o *outcome) (all []proposal) {
	res := findReservation(o)
	if len(res.groups) == 0 {
		return nil
	}
	for g, r := range o.KeptReplicas() {
		switch waiting := slices.IndexFunc(r.Pods, res.wouldTake); {
		case !res.appliesTo(o, g, r) || g.Gone(r.Replica):
		case r.ActivePods == 0:
			all = append(all, proposal{Verb: arbiter.Withhold, Reason: arbiter.ReasonFreeCapacity, Group: g, Replica: r, For: res.groups})
		case waiting >= 0:
			all = append(all, proposal{Verb: arbiter.Delete, Reason: arbiter.ReasonFreeCapacity, Group: g, Replica: r, Pod: r.Pods[waiting].Pod})
		}
	}
	return all
}

// additional proposes to withhold the model's additional replicas, which are the unscheduled replicas that are not
// urgent. That keeps them from taking GPUs that are being freed for another model. The replicas are still desired, so
// every budget counts them as missing.
func additional(o *outcome) (all []proposal) {
	if !facts.MustWithhold(&o.View.Route) {
		return nil
	}
	var withheld *arbiter.Group
	for _, u := range o.SchedulingUnits() {
		switch {
		case !u.IsAdditional || u.Group == withheld:
		case u.IsOptional:
			all = append(all, withhold(u.Group, u.Replicas[0])...)
		default:
			all, withheld = append(all, withhold(u.Group, nil)...), u.Group
		}
	}
	return all
}

// regroup proposes to recreate the role replicas whose Pods are pending in the wrong gang, because an existing Pod
// cannot move to another gang.
func regroup(o *outcome) (all []proposal) {
	// With Volcano, a group has only one gang.
	hasOtherGangs := slices.ContainsFunc(o.View.Gangs, func(g gang.Object) bool { return !volcano.API.IsGang(g) })
	for _, g := range o.Groups {
		mayBeMisplaced := !g.Available && hasOtherGangs || !g.Remembered && g.HasPod(facts.AwaitsQuota)
		if !mayBeMisplaced || !g.IsKept() || g.Target() == nil {
			continue
		}
		for r := range g.WantedReplicas() {
			if o.Layout(g.Group).Places[r.ID].Misplaced && !g.Gone(r.Replica) {
				waiting := r.Pods[slices.IndexFunc(r.Pods, func(p *state.Pod) bool { return !p.IsTerminating() })]
				all = append(all, proposal{Verb: arbiter.Delete, Reason: arbiter.ReasonRegroup, Group: g, Replica: r, Pod: waiting.Pod})
			}
		}
	}
	return all
}

// reschedule proposes to recreate a role replica if it has an unschedulable Pod that still excludes a node that the
// model may use again. The replica has to be recreated because a Pod's affinity cannot be changed.
func reschedule(o *outcome) (all []proposal) {
	isOutdated := func(p *state.Pod) bool {
		return facts.IsUnschedulable(p) && avoidnodes.ExcludesOthers(p.Pod, facts.SwapState(&o.View.Route).Excluded())
	}
	for g, r := range o.KeptReplicas() {
		if r.Available || g.Gone(r.Replica) {
			continue
		}
		if i := slices.IndexFunc(r.Pods, isOutdated); i >= 0 {
			all = append(all, proposal{Verb: arbiter.Delete, Reason: arbiter.ReasonReschedule, Group: g, Replica: r, Pod: r.Pods[i].Pod})
		}
	}
	return all
}

// quota delays the creation of missing Pods while other replicas, which have a higher priority for the ResourceQuota,
// still lack Pods. After a quota has rejected a Pod, it also proposes to delete one incomplete gang or optional replica
// that has never been Ready.
func quota(o *outcome) (all []proposal) {
	releases := o.QuotaExceeded
	for _, c := range slices.Backward(outrankedReplicas(o)) {
		all = append(all, proposal{Verb: arbiter.Withhold, Reason: arbiter.ReasonQuota, Group: c.g, Replica: c.r})
		if releases && c.holdsQuotaInVain(o) {
			p := proposal{Verb: arbiter.Delete, Reason: arbiter.ReasonQuota, Group: c.g}
			if c.r.Priority == target.Optional {
				p.Replica = c.r
			}
			all, releases = append(all, p), false
		}
	}
	return all
}

// strays proposes to delete a role replica's excess worker Pods, and Pods whose names do not belong to any ServingGroup
// or role replica.
func strays(o *outcome) (all []proposal) {
	for g, r := range o.KeptReplicas() {
		isDue, isDeleted := r.Due || g.Due, r.Removing || g.Gone(r.Replica)
		if r.Target() == nil || isDue || isDeleted {
			continue
		}
		workers := r.Target().Workers(r.Role)
		for _, p := range r.Pods {
			if p.Index > workers && !p.IsTerminating() {
				all = append(all, proposal{Verb: arbiter.DeletePod, Reason: arbiter.ReasonUnwanted, Group: g, Replica: r, Pod: p.Pod})
			}
		}
	}
	for _, pod := range o.View.UnexpectedPods {
		if pod.DeletionTimestamp == nil {
			all = append(all, proposal{Verb: arbiter.DeletePod, Reason: arbiter.ReasonUnwanted, Pod: pod})
		} else {
			all = append(all, forceDelete(o, nil, pod)...)
		}
	}
	return all
}

// stuck proposes to force-delete Pods that are stuck terminating on a lost node, so that their names can be reused.
func stuck(o *outcome) (all []proposal) {
	for _, g := range o.Groups {
		if g.TerminatingPods > 0 {
			for _, p := range g.AllPods() {
				all = append(all, forceDelete(o, g, p.Pod)...)
			}
		}
	}
	return all
}

func forceDelete(o *outcome, g *arbiter.Group, pod *corev1.Pod) []proposal {
	if at, hangs := o.ForceDeletionTime(pod); !hangs || o.Clock.IsBefore(at) {
		return nil
	}
	return []proposal{{Verb: arbiter.DeletePod, Reason: arbiter.ReasonStuck, Group: g, Pod: pod}}
}
