package arbiter

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// capacity describes which of a model's groups and role replicas are still usable after scaling, recoveries and
// admitted evictions.
type capacity struct {
	// inUse contains the groups that are serving, have only just failed a probe, or receive requests. Deleting such a
	// group uses up the rollout budget, whereas deleting any other group is free.
	inUse map[*Group]bool
	// The doomed map contains the role replicas that are about to be deleted, and the uncounted map contains the
	// replicas that cannot be relied on. Neither kind counts toward a budget.
	doomed, uncounted map[*state.Replica]bool
	// isDown is true if no group is serving, and no group is within the grace period for a failed probe.
	isDown bool
}

func measureCapacity(o *Outcome) capacity {
	c := capacity{inUse: make(map[*Group]bool, len(o.Groups)), doomed: o.DoomedReplicas()}
	for _, g := range o.Groups {
		for _, r := range g.Surplus {
			if g.Gone(r.Replica) {
				c.doomed[r.Replica] = true // A scale-down is removing this replica, so it does not count as a prefill or decode partner.
			}
		}
		if o.Serves(g) || o.IsGroupLoaded(g.Observed, g.Gone) {
			c.inUse[g] = true
		}
	}
	c.uncounted, c.isDown = o.UncountedReplicas(c.doomed), len(c.inUse) == 0
	// If the spec has no replicas of the role that receives requests, no new group would ever take over the requests
	// from an old group. In that case, an old group must not be protected merely because it receives requests.
	wantsRequests := c.isDown || revision.RoleReplicas(o.ModelServing, o.Update.Template, o.View.RequestRole) > 0
	for _, r := range o.RequestTargets() {
		if g := o.Group(r.Group.Ordinal); wantsRequests && !g.HalfReplaced {
			c.inUse[g] = true
		}
	}
	return c
}

// isUnreliable reports whether a role replica is excluded from all budgets, even if all of its Pods are Ready.
func (c *capacity) isUnreliable(r *state.Replica) bool { return c.doomed[r] || c.uncounted[r] }

// servesWithout reports whether a group's reliable role replicas are enough for it to serve, even if it loses the
// replica in the lost argument. That argument may be nil.
func (c *capacity) servesWithout(o *Outcome, g *Group, lost *state.Replica) bool {
	return o.View.IsServing(g.Observed, func(r *state.Replica) bool { return r == lost || g.Gone(r) || c.isUnreliable(r) })
}

// replacementOrder returns the groups that are not being deleted, in the order in which a rollout replaces them. The
// groups whose loss costs the least come first.
func replacementOrder(o *Outcome, c *capacity) []*Group {
	const (
		leftOver = iota
		broken
		withoutNodes // Replacing such a group frees no nodes, so its successor may never show whether the revision works.
		failsRequests
		losingNode // Such a group has to move anyway, and the rollout may be using the surge that a replacement replica would need.
		inUse
	)
	cost := make(map[*Group]int, len(o.Groups))
	kept := slices.DeleteFunc(slices.Clone(o.Groups), func(g *Group) bool { return !g.IsKept() })
	for _, g := range kept {
		switch {
		case c.inUse[g] && o.GroupFailsRequests(g.Observed):
			cost[g] = failsRequests
		case c.inUse[g] && slices.Contains(o.GroupsLosingNodes, g.Name):
			cost[g] = losingNode
		case c.inUse[g]:
			cost[g] = inUse + g.CountWhole(g.Gone)
		case o.Unproven.IsLeftOver(g.Group):
			cost[g] = leftOver
		case g.HoldsNodes():
			cost[g] = broken
		default:
			cost[g] = withoutNodes
		}
	}
	slices.SortFunc(kept, func(a, b *Group) int {
		return cmp.Or(cost[a]-cost[b], o.MissingNames(&b.Unit)-o.MissingNames(&a.Unit), b.Ordinal-a.Ordinal)
	})
	return kept
}

// groupBudget returns the budget that keeps at least replicas - maxUnavailable groups serving. order is the result of
// replacementOrder.
func groupBudget(o *Outcome, c *capacity, order []*Group) *budget {
	var next *Group
	if i := slices.IndexFunc(order, func(g *Group) bool { return g.Due && c.inUse[g] }); i >= 0 {
		next = order[i]
	}
	units := make([]budgetUnit, 0, len(o.Groups))
	for _, g := range o.Groups {
		if g.Wanted {
			units = append(units, budgetUnit{name: g.Key, inUse: c.inUse[g], counts: groupCounts(o, c, g, next)})
		}
	}
	return newBudget(o.Pool.Limits.MinAvailable(o.Pool.Wanted), units)
}

// roleBudget returns the budget that keeps at least replicas - maxUnavailable of a role's replicas available. Its rule
// differs from groupBudget's, because a role replica is either available or not, whereas a group can serve with only
// some of its replicas. It also leaves out optional replicas that do not fit in the cluster, which would otherwise use
// up the budget forever.
func roleBudget(o *Outcome, c *capacity, g *Group, role *target.Role) *budget {
	var units []budgetUnit
	for _, r := range role.Replicas {
		if o.DoesNotFit(r) {
			continue
		}
		inUse := o.StaysLoaded(g, r.Replica) && !c.isStranded(o, g, r)
		counts := r.IsWhole(g.Gone) && !c.isUnreliable(r.Replica)
		units = append(units, budgetUnit{name: r.Key, inUse: inUse, counts: counts})
	}
	return newBudget(role.Limits.MinAvailable(min(len(units), role.Wanted)), units)
}

// groupCounts reports whether a group counts toward the minimum number of available groups that the rollout budget
// requires. The next argument is the next in-use group that the rollout will replace, or nil.
func groupCounts(o *Outcome, c *capacity, g, next *Group) bool {
	isNew := next != nil && !g.Outdated
	switch {
	case !c.inUse[g]:
		// A group that should have no Pods is trivially available. It can count in place of a serving group only if the
		// spec requires no Pods either.
		return o.StaysAvailable(g) && o.HasNoReplicas(o.Update)
	case g.isBlocked():
		return false
	case c.isDown:
		// All that the model has left are old groups that respond despite failing their probes. These groups count
		// toward the budget's minimum, but a new group counts only once it really serves.
		return !isNew
	default:
		return c.servesWithout(o, g, nil) && (!isNew || canTakeOver(o, c, g, next))
	}
}

// canTakeOver reports whether g, a new group that is serving, has enough available role replicas for the rollout to
// replace another group, the next argument. g need not be fully available, because its optional replicas may never fit.
func canTakeOver(o *Outcome, c *capacity, g, next *Group) bool {
	gone := func(r *state.Replica) bool { return g.Gone(r) || c.uncounted[r] }
	for _, role := range g.Roles {
		whole := g.WholeReplicas(role.Role, gone)
		if g.Gang != nil && whole < role.Minimum {
			return false
		}
		lost := facts.Count(next.OfRole(role.Role), func(r *state.Replica) bool { return o.StaysLoaded(next, r) })
		if whole >= min(len(role.Replicas), lost) {
			continue
		}
		// When the cluster is full, groups differ in size. It is then enough for g to use all the nodes that it had
		// before the rollout replaced it.
		usesItsNodes := whole >= role.Scheduled() && whole >= g.Reserved(role.Role)
		if g.Surge || !usesItsNodes {
			return false
		}
	}
	return true
}

// isBeingRepaired reports whether a group is about to be recreated, or is starting with new Pods and has the capacity
// that it needs.
func isBeingRepaired(o *Outcome, g *Group) bool {
	if !g.IsKept() {
		return g.Wanted
	}
	startsAnew := o.IsReplaced(g.Group) || !g.Outdated && isStarting(o, g)
	return startsAnew && !o.LacksCapacity(g.Observed, g.Target())
}

// isStarting reports whether all of a group's unready Pods are in their first startup, and so may still become Ready.
func isStarting(o *Outcome, g *Group) bool {
	for r, p := range g.AllPods() {
		if p.Ready || p.IsTerminating() || g.Gone(r) {
			continue
		}
		if !o.IsFirstStart(p) {
			return false
		}
	}
	return true
}
