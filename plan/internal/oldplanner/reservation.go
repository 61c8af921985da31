package oldplanner

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/state"
)

// reservation keeps the nodes that a rollout or a failure frees for the groups that had them. The scheduler would give
// them to any Pod that waits.
type reservation struct {
	// groups are their names, and since is the start of the oldest claim.
	groups []string
	since  time.Time
	// freeing: their old Pods still have nodes. forProven: one of them recovers on a proven revision during a trial.
	freeing, forProven bool
	// withdrawing: this plan deletes Pods that wait, so the rollout frees no nodes before the next one.
	withdrawing bool
}

func (c *computation) findReservation() reservation {
	res := reservation{since: c.now}
	for _, g := range c.groups {
		at, claims := c.claimsCapacity(g)
		if !claims {
			continue
		}
		if res.groups = append(res.groups, g.Name); at.Before(res.since) {
			res.since = at
		}
		res.freeing = res.freeing || g.decision == recreate || len(g.toDelete)+g.TerminatingPods > 0
		res.forProven = res.forProven || !c.byRole && c.trial.fallback != nil && g.outdated && g.record.Replacement == nil
	}
	return res
}

// reserveCapacity withdraws optional replicas without nodes until the groups with a claim are scheduled. For a proven
// revision, it also withdraws those of an unproven one.
func (c *computation) reserveCapacity() {
	res := &c.reservation
	if *res = c.findReservation(); len(res.groups) == 0 {
		return
	}
	// Once the nodes are free, a Pod that the scheduler has not refused may be about to get others.
	waits := func(p *state.Pod) bool { return isUnschedulable(p) || res.freeing && !hasNode(p) && !p.IsTerminating() }
	for g, r := range c.keptReplicas() {
		// A replica that has failed since then frees the nodes that it needs.
		yields := r.priority == optional && !g.lastRecovery(r.id).After(res.since) || res.forProven && c.trial.groups[g]
		if !yields || g.isMarkedForDeletion(r) {
			continue
		}
		if !r.isActive() {
			r.heldBy = action.WaitCapacity
		} else if i := slices.IndexFunc(r.observed.Pods, waits); i >= 0 {
			g.markForDeletion(r.observed, reasonMakeRoom)
			g.conditional, res.withdrawing = append(g.conditional, r.observed.Pods[i]), true
		}
	}
}

// claimsCapacity reports whether, and since when, a group waits for nodes that it had. The claim ends at the progress
// deadline, so that a revision that never fits does not leave them idle. After a failure it ends as soon as the same Pods
// do not fit again, because the nodes are then lost.
func (c *computation) claimsCapacity(g *group) (since time.Time, claims bool) {
	if g.decision == remove || c.staysAvailable(g) {
		return since, false
	}
	lacks, noRoom := false, false
	for r := range g.wanted() {
		if r.priority != optional && (!isScheduled(r.observed) || g.gone(r.observed)) {
			lacks, noRoom = true, noRoom || g.TerminatingPods == 0 && c.waitsForNodes(r.observed)
		}
	}
	if r := g.record.Replacement; r != nil && lacks && len(r.ScheduledReplicas) > 0 && c.isBefore(r.Time.Add(c.deadline)) {
		return r.Time.Time, true
	}
	if !lacks || noRoom {
		return since, false
	}
	for _, r := range g.recoveries {
		if r.LastRecoveryTime.After(since) {
			since = r.LastRecoveryTime.Time
		}
	}
	for _, r := range g.Replicas {
		for _, p := range r.Pods {
			// With the recovery policy None, a deleted Pod has no record.
			if p.IsDeletedExternally() && p.DeletionTimestamp.After(since) {
				since = p.DeletionTimestamp.Time
			}
		}
	}
	return since, c.isBefore(since.Add(c.deadline))
}
