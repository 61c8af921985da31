package propose

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// reservation describes the groups that are waiting to get back the nodes that they ran on before a rollout step or a
// failure.
type reservation struct {
	// groups lists the names of the waiting groups. since is when the oldest of their reservations began.
	groups []string
	since  time.Time
	// freeing is true while old Pods of these groups still occupy the nodes.
	freeing bool
	// forProven is true if one of the groups is recovering with a revision that is known to work, while the update
	// revision is unproven.
	forProven bool
}

func findReservation(o *outcome) reservation {
	res := reservation{since: o.Clock.Now}
	for _, g := range o.Groups {
		at, waits := awaitsOwnNodes(o, g)
		if !waits {
			continue
		}
		res.groups = append(res.groups, g.Name)
		if at.Before(res.since) {
			res.since = at
		}
		res.freeing = res.freeing || g.LosesReplicas() || g.TerminatingPods > 0
		res.forProven = res.forProven || o.Unproven.CoversGroups() && g.Outdated && g.Replacement == nil
	}
	return res
}

// appliesTo reports whether a role replica must leave the reserved nodes to other replicas. That applies to an optional
// replica. It also applies to a group that depends on an unproven revision while a group with a proven revision waits.
// An optional replica that has failed since the reservation began is exempt, because its failure frees the nodes that
// it needs.
func (res *reservation) appliesTo(o *outcome, g *arbiter.Group, r *target.Replica) bool {
	if g.ReplacementFor.IsLost || r.ReplacementFor.IsLost {
		return false // A replacement for a lost group or role replica is a recovery too, so it does not have to yield.
	}
	yieldsAsOptional := r.Priority == target.Optional && !lastRecovery(g, r).After(res.since)
	yieldsAsUnproven := res.forProven && o.Unproven.IsAtRisk(g.Group)
	return yieldsAsOptional || yieldsAsUnproven
}

// wouldTake reports whether a pending Pod competes for the reserved nodes. Once those nodes are free, only
// unschedulable Pods count, because a Pod that the scheduler has not rejected may be about to get other nodes.
func (res *reservation) wouldTake(p *state.Pod) bool {
	return facts.IsUnschedulable(p) || res.freeing && !facts.HasNode(p) && !p.IsTerminating()
}

// awaitsOwnNodes reports whether, and since when, a group is waiting to get back the nodes that it ran on. These nodes
// stay reserved for it until the progress deadline. After a failure, the reservation ends as soon as the recreated Pods
// turn out not to fit, because the nodes are then lost.
func awaitsOwnNodes(o *outcome, g *arbiter.Group) (since time.Time, waits bool) {
	if !g.Wanted || o.StaysAvailable(g) || freesOnlyLostNodes(o, g) {
		return since, false
	}
	lacks, noCapacity := lacksNodes(o, g)
	if !lacks {
		return since, false
	}
	if o.ReservesNodes(g.Replacement) {
		return g.Replacement.Time.Time, true
	}
	if noCapacity {
		return since, false
	}
	since = lastFailure(g)
	return since, o.Clock.IsBefore(since.Add(o.Deadline))
}

// freesOnlyLostNodes reports whether a group has terminating Pods, and all of them are on disrupted nodes that cannot
// be reused. These Pods can take minutes to disappear. A reservation during that time would only hold back the surge
// replicas that could serve instead.
func freesOnlyLostNodes(o *outcome, g *arbiter.Group) bool {
	freesUsableNode := func(p *state.Pod) bool {
		return p.IsTerminating() && !facts.Repels(o.View.Nodes[p.Spec.NodeName], p.Pod)
	}
	return g.TerminatingPods > 0 && !g.HasPod(freesUsableNode)
}

// lacksNodes examines a group's non-optional role replicas. lacks is true if one of them is unscheduled or is being
// deleted. noCapacity is true if the scheduler also finds no capacity for it, although the group has no terminating
// Pods.
func lacksNodes(o *outcome, g *arbiter.Group) (lacks, noCapacity bool) {
	for r := range g.WantedReplicas() {
		if r.Priority != target.Optional && (!facts.IsScheduled(r.Replica) || g.Gone(r.Replica)) {
			lacks, noCapacity = true, noCapacity || g.TerminatingPods == 0 && o.WaitsForNodes(r.Replica)
		}
	}
	return lacks, noCapacity
}

func lastFailure(g *arbiter.Group) time.Time {
	times := []time.Time{{}}
	for _, r := range g.Recovery.Records {
		times = append(times, r.LastRecoveryTime.Time)
	}
	for _, p := range g.AllPods() {
		// With the recovery policy None, a deleted Pod leaves no recovery record, so its deletion time is used.
		if p.IsDeletedExternally() {
			times = append(times, p.DeletionTimestamp.Time)
		}
	}
	return slices.MaxFunc(times, time.Time.Compare)
}
