// Package propose has every reason for which Gangway deletes a Pod of a ModelServing, all in this file. A deletion carries
// its reason into the log and, if it is that of a unit, into status.removals:
//
//	reason            proposer    when
//	ScaleDown         scaleDown   the spec, or a surge that has ended, no longer wants its group or role replica
//	StandIn           scaleDown   a stand-in has replaced its unit, or its unit is a stand-in that is no longer of use
//	Recovery          failures    a Pod of its unit has failed
//	                  hangs       an engine of its unit hangs
//	                  move        an engine of its unit keeps failing to start on one node
//	                  escalation  a recovered replica of its group has missed the progress deadline
//	ReplacePod        failures    it has ended, and recoveryPolicy is None
//	                  hangs       its engine hangs, recoveryPolicy is None, and its workers take no requests
//	Rollout           rollout     its unit is outdated
//	                  unblock     its unit is outdated and fails requests, and the rollout is at a standstill
//	                  scaleDown   its role was removed
//	                  oldGangs    its group starts anew with another revision
//	MakeRoom          room        it waits for nodes that another group needs more
//	Withheld          additional  it waits for nodes that the first replica of another model needs
//	Regroup           regroup     it waits for nodes or quota in a gang to which its role replica no longer belongs
//	Reschedule        reschedule  it waits for nodes, and excludes a node that its model may use again
//	Quota             quota       it holds quota, and its gang or replica cannot be completed
//	Unwanted          strays      no unit has a Pod of its name
//	StuckTerminating  stuck       it terminates on a node that is gone
//
// A proposer only asks. The arbiter accepts a proposal at once, or, if that can wait, when its gates are open. A deletion that
// was interrupted is finished with its recorded reason, or with FinishRemoval if it has none.
package propose

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/avoidnodes"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/recovery"
	"github.com/gangway-serving/gangway/plan/state"
)

// The proposers, in the order in which the arbiter rules on them. Each sees what the ones before it have left.
var (
	// Forced follow from the spec and from failures, whatever the budgets of the rollout are.
	Forced = []arbiter.Proposer{scaleDown, failures, hangs, move}
	// Chosen are the choices of Gangway.
	Chosen = []arbiter.Proposer{rollout, unblock, oldGangs, escalation, room, additional, regroup, reschedule, quota, strays, stuck}
)

type (
	proposal = arbiter.Proposal
	outcome  = arbiter.Outcome
)

// scaleDown deletes the units that are not wanted. A working replica of a removed role is left to the rollout, if it is due.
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

// failures deletes what the recovery policy recreates.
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

// recoverGroup records the recoveries of a group, and deletes it if the policy says so.
func recoverGroup(g *arbiter.Group, out *recovery.Output) proposal {
	p := proposal{Verb: arbiter.Keep, Reason: arbiter.ReasonRecovery, Group: g, Recovery: out}
	if out.Group && (g.HasPods() || len(g.Gangs) > 0) {
		p.Verb = arbiter.Delete
	}
	return p
}

// hangs deletes what the recovery policy recreates for an engine that hangs.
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

// hasServersOnWorkers reports whether a hang of the entry Pod can stand for that of a worker, which a new entry would not end.
func hasServersOnWorkers(r *state.Replica) bool {
	return len(r.Pods) > 1 && engine.Read(&r.Entry().Spec).Ranks().AreOnWorkers()
}

// move recreates the first replica that is due to leave its node. Such a replica is not serving, so no budget applies. The
// move waits while another model is swapped in, because the free GPUs are meant for that model.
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

// rollout replaces the units that are due, first those whose loss costs least.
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

// dueReplicas returns the broken replicas of a role first, then the replicas that fail requests, and then those that lack most names.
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

// unblock replaces one unit that fails requests whatever the budgets are, if the rollout would otherwise wait for ever.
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
		p.Verb = arbiter.Delete // It comes back with the fallback.
	}
	return []proposal{p}
}

// oldGangs deletes what is left of an empty group whose PodGroup is of another revision than its new Pods.
func oldGangs(o *outcome) (all []proposal) {
	for _, g := range o.Groups {
		if g.IsKept() && g.OldGang && g.GangHash() != "" {
			all = append(all, proposal{Verb: arbiter.Delete, Reason: arbiter.ReasonRollout, Group: g})
		}
	}
	return all
}

// escalation deletes the groups whose recovery has missed its deadline.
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

// room keeps the nodes that a rollout or a failure frees for the groups that had them. The scheduler would give them to
// any Pod that waits, so the replicas that yield lose such Pods, and get none.
func room(o *outcome) (all []proposal) {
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

// additional keeps the additional replicas off the GPUs that are being freed for another model. They stay wanted, so every budget
// counts them as missing.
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

// regroup deletes the role replicas that wait in the wrong gang, which a Pod cannot change.
func regroup(o *outcome) (all []proposal) {
	for _, g := range o.Groups {
		mayBeMisplaced := !g.Available && len(o.Schedulers.Others) > 0 || !g.Remembered && g.HasPod(facts.AwaitsQuota)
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

// reschedule recreates the pending role replicas whose exclusion of a node has ended, because a Pod's affinity cannot be changed.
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

// quota lets missing Pods wait for those with a better claim. After a quota has rejected a Pod, it also deletes one
// incomplete gang or optional replica that has never been Ready.
func quota(o *outcome) (all []proposal) {
	releases := o.QuotaExceeded
	for _, c := range slices.Backward(outrankedClaims(o)) {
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

// strays deletes the workers that a role replica has too many of, and Pods whose names no unit uses.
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

// stuck frees the names of Pods that hang in Terminating.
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
