package arbiter

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// capacity is what a model has left after scaling, recoveries and admitted evictions.
type capacity struct {
	// inUse has the groups that serve, have only just failed a probe, or get requests. Their deletion draws on the
	// budget, and all others are free.
	inUse map[*Group]bool
	// doomed role replicas are about to be deleted, and uncounted ones cannot be relied on. Neither count toward a budget.
	doomed, uncounted map[*state.Replica]bool
	// isDown is true if no group serves, and none has only just stopped.
	isDown bool
}

func measureCapacity(o *Outcome) capacity {
	c := capacity{inUse: make(map[*Group]bool, len(o.Groups)), doomed: o.DoomedReplicas()}
	for _, g := range o.Groups {
		for _, r := range g.Surplus {
			if g.Gone(r.Replica) {
				c.doomed[r.Replica] = true // A scale-down removes it, so it does not count as a partner.
			}
		}
		if o.Serves(g) || o.IsGroupLoaded(g.Observed, g.Gone) {
			c.inUse[g] = true
		}
	}
	c.uncounted, c.isDown = o.UncountedReplicas(c.doomed), len(c.inUse) == 0
	// If the spec wants no replica that gets requests, no new group would ever take them from an old one.
	wantsRequests := c.isDown || revision.RoleReplicas(o.ModelServing, o.Update.Template, o.View.RequestRole) > 0
	for _, r := range o.RequestTargets() {
		if g := o.Group(r.Group.Ordinal); wantsRequests && !g.HalfReplaced {
			c.inUse[g] = true
		}
	}
	return c
}

// isUnreliable reports whether a role replica counts toward no budget, even if it is whole.
func (c *capacity) isUnreliable(r *state.Replica) bool { return c.doomed[r] || c.uncounted[r] }

// servesWithout reports whether a group serves with its reliable role replicas, even if it loses one more. lost may be nil.
func (c *capacity) servesWithout(o *Outcome, g *Group, lost *state.Replica) bool {
	return o.View.IsServing(g.Observed, func(r *state.Replica) bool { return r == lost || g.Gone(r) || c.isUnreliable(r) })
}

// replacementOrder returns the groups that are kept so far, first those whose loss costs least.
func replacementOrder(o *Outcome, c *capacity) []*Group {
	const (
		leftOver = iota
		broken
		withoutNodes // It frees no nodes, so its replacement may never show whether the revision works.
		failsRequests
		departing // It has to move anyway, and the rollout may hold the surge that its stand-in would need.
		inUse
	)
	cost := make(map[*Group]int, len(o.Groups))
	kept := slices.DeleteFunc(slices.Clone(o.Groups), func(g *Group) bool { return !g.IsKept() })
	for _, g := range kept {
		switch {
		case c.inUse[g] && o.GroupFailsRequests(g.Observed):
			cost[g] = failsRequests
		case c.inUse[g] && slices.Contains(o.GroupsLosingNodes, g.Name):
			cost[g] = departing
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

// groupBudget keeps replicas - maxUnavailable groups. order is the result of replacementOrder.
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

// roleBudget keeps replicas - maxUnavailable replicas of a role. Its rule differs from groupBudget's, because a replica is either
// available or not, while a group can serve with only some of its replicas. It also leaves out optional replicas that do not fit,
// which would otherwise use up the budget forever.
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

// groupCounts reports whether a group counts toward the minimum of the budget. next is the next group in use that the
// rollout replaces, or nil.
func groupCounts(o *Outcome, c *capacity, g, next *Group) bool {
	isNew := next != nil && !g.Outdated
	switch {
	case !c.inUse[g]:
		// A group that wants no Pods is available. It makes up for a serving group only if the spec wants no Pods either.
		return o.StaysAvailable(g) && o.HasNoReplicas(o.Update)
	case g.isBlocked():
		return false
	case c.isDown:
		// Old groups that answer in spite of their probes are all that the model has. A new group must do better.
		return !isNew
	default:
		return c.servesWithout(o, g, nil) && (!isNew || canTakeOver(o, c, g, next))
	}
}

// canTakeOver reports whether a new group that serves is strong enough for the rollout to replace the next one. It need
// not be available, because optional replicas may never fit.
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
		// In a full cluster groups differ in size. It is then enough that the group uses all nodes that its predecessor had.
		usesItsNodes := whole >= role.Scheduled() && whole >= g.Reserved(role.Role)
		if g.Surge || !usesItsNodes {
			return false
		}
	}
	return true
}

// isBeingRepaired reports whether a group starts anew, or is about to, and has the capacity for that.
func isBeingRepaired(o *Outcome, g *Group) bool {
	if !g.IsKept() {
		return g.Wanted
	}
	startsAnew := o.IsReplaced(g.Group) || !g.Outdated && isStarting(o, g)
	return startsAnew && !o.LacksCapacity(g.Observed, g.Target())
}

// isStarting reports whether the Pods of a group that are not Ready are all new, and so may still become Ready.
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
