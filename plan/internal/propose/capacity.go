package propose

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// reservation is the claim of groups to nodes that they had.
type reservation struct {
	// groups are their names, and since is the start of the oldest claim.
	groups []string
	since  time.Time
	// freeing is true while their old Pods still have the nodes.
	freeing bool
	// forProven is true if one of the groups recovers on a proven revision while the update revision is unproven.
	forProven bool
}

func findReservation(o *outcome) reservation {
	res := reservation{since: o.Clock.Now}
	for _, g := range o.Groups {
		at, claims := claimsNodes(o, g)
		if !claims {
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

// appliesTo reports whether a role replica yields: it is optional, or unproven while a proven one waits. A replica that has
// failed since the claim frees the nodes that it needs.
func (res *reservation) appliesTo(o *outcome, g *arbiter.Group, r *target.Replica) bool {
	if g.ReplacementFor.IsLost || r.ReplacementFor.IsLost {
		return false // The stand-in for a lost unit is a recovery too, and so need not yield.
	}
	yieldsAsOptional := r.Priority == target.Optional && !lastRecovery(g, r).After(res.since)
	yieldsAsUnproven := res.forProven && o.Unproven.IsAtRisk(g.Group)
	return yieldsAsOptional || yieldsAsUnproven
}

// wouldTake reports whether a Pod competes for the nodes. Once they are free, one that the scheduler has not refused may be
// about to get others.
func (res *reservation) wouldTake(p *state.Pod) bool {
	return facts.IsUnschedulable(p) || res.freeing && !facts.HasNode(p) && !p.IsTerminating()
}

// claimsNodes reports whether, and since when, a group waits for nodes that it had. The claim ends at the progress deadline.
// After a failure it ends as soon as the same Pods do not fit again, because the nodes are then lost.
func claimsNodes(o *outcome, g *arbiter.Group) (since time.Time, claims bool) {
	if !g.Wanted || o.StaysAvailable(g) || freesOnlyLostNodes(o, g) {
		return since, false
	}
	lacks, noRoom := lacksNodes(o, g)
	if !lacks {
		return since, false
	}
	if o.ReservesNodes(g.Replacement) {
		return g.Replacement.Time.Time, true
	}
	if noRoom {
		return since, false
	}
	since = lastFailure(g)
	return since, o.Clock.IsBefore(since.Add(o.Deadline))
}

// freesOnlyLostNodes reports whether a group has terminating Pods, all on nodes that are going away. These Pods can take minutes,
// in which a claim would only hold back the surge that could serve in their place.
func freesOnlyLostNodes(o *outcome, g *arbiter.Group) bool {
	freesUsableNode := func(p *state.Pod) bool {
		return p.IsTerminating() && !facts.Repels(o.View.Nodes[p.Spec.NodeName], p.Pod)
	}
	return g.TerminatingPods > 0 && !g.HasPod(freesUsableNode)
}

// lacksNodes reports whether a replica that is not optional has no nodes or loses them, and whether one finds no room.
func lacksNodes(o *outcome, g *arbiter.Group) (lacks, noRoom bool) {
	for r := range g.WantedReplicas() {
		if r.Priority != target.Optional && (!facts.IsScheduled(r.Replica) || g.Gone(r.Replica)) {
			lacks, noRoom = true, noRoom || g.TerminatingPods == 0 && o.WaitsForNodes(r.Replica)
		}
	}
	return lacks, noRoom
}

func lastFailure(g *arbiter.Group) time.Time {
	times := []time.Time{{}}
	for _, r := range g.Recovery.Records {
		times = append(times, r.LastRecoveryTime.Time)
	}
	for _, p := range g.AllPods() {
		// With the recovery policy None, a deleted Pod has no record.
		if p.IsDeletedExternally() {
			times = append(times, p.DeletionTimestamp.Time)
		}
	}
	return slices.MaxFunc(times, time.Time.Compare)
}
