package oldplanner

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/budget"
	"github.com/gangway-serving/gangway/plan/state"
)

// disruptions is the budget of ServingGroups that rollouts and escalations share.
type disruptions struct {
	*budget.Budget
	// order are the kept groups in the order in which they are replaced.
	order []*group
	// doomed is the result of doomedReplicas.
	doomed map[*state.Replica]bool
	// down: no group serves. repairing: one is being started anew nevertheless.
	down, repairing bool
}

// gone reports whether this plan deletes a role replica of the group.
func (g *group) gone(r *state.Replica) bool { return g.decision != keep || g.toDelete[r] != "" }

// serves reports whether a group serves after the deletions that are decided so far.
func (c *computation) serves(g *group) bool {
	return g.serving && g.decision == keep && (len(g.toDelete) == 0 || c.view.IsServing(g.Group, g.gone))
}

// staysAvailable is like serves.
func (c *computation) staysAvailable(g *group) bool {
	return g.available && g.decision == keep && len(g.podsToDelete) == 0 && (len(g.toDelete) == 0 || c.isAvailable(g))
}

// openBudget counts what is left after scaling, recoveries and admitted evictions.
func (c *computation) openBudget() {
	if !slices.ContainsFunc(c.groups, func(g *group) bool { return g.outdated || g.escalation != nil }) {
		return
	}
	d := &c.disruptions
	d.doomed, d.down = c.doomedReplicas(), !slices.ContainsFunc(c.groups, c.serves)
	for _, r := range c.requestTargets() {
		c.groupOf(r).inUse = true
	}
	for _, g := range c.groups {
		// A RoleRollingUpdate must be able to finish the repair of a group that it has started.
		g.inUse = c.serves(g) || g.inUse && !(c.byRole && c.isReplaced(g))
	}
	d.order = c.replacementOrder()
	var next *group
	if i := slices.IndexFunc(d.order, func(g *group) bool { return g.waiting && g.inUse }); i >= 0 {
		next = d.order[i]
	}
	var units []budget.Unit
	for _, g := range c.groups {
		if g.decision != remove {
			units = append(units, budget.Unit{Name: g.Name, InUse: g.inUse, Counts: c.counts(g, next)})
		}
	}
	d.Budget = budget.New(c.limits.MinAvailable(c.replicas), units)
	if d.repairing = d.down && slices.ContainsFunc(c.groups, c.isBeingRepaired); d.down && !d.repairing {
		d.AllowRepair()
	}
}

// replacementOrder returns the kept groups, first those whose loss costs least.
func (c *computation) replacementOrder() []*group {
	cost := make(map[*group]int, len(c.groups))
	var kept []*group
	for _, g := range c.groups {
		if g.decision != keep || g.Removing {
			continue
		}
		switch kept = append(kept, g); {
		case g.inUse:
			cost[g] = 2 + g.wholeReplicas()
		case !c.byRole && c.trial.fallback != nil && g.target != c.trial.fallback && !c.trial.proven[g.revisionHash]:
			cost[g] = -1 // It is left from an earlier trial, and will not come back.
		case !slices.ContainsFunc(g.Replicas, isScheduled):
			cost[g] = 1 // It frees no nodes, so its replacement may never show whether the revision works.
		}
	}
	slices.SortFunc(kept, func(a, b *group) int { return cmp.Or(cost[a]-cost[b], b.Ordinal-a.Ordinal) })
	return kept
}

func (g *group) wholeReplicas() int {
	n := 0
	for _, r := range g.Replicas {
		if r.IsWhole(g.gone) {
			n++
		}
	}
	return n
}

// counts reports whether a group counts toward the minimum of the budget. next is the next group in use that the rollout
// replaces; nil for none.
func (c *computation) counts(g, next *group) bool {
	isNew := next != nil && !g.outdated
	switch {
	case !g.inUse:
		// It wants no Pods. That stands in for a serving group only if the spec wants none either.
		return c.staysAvailable(g) && c.hasNoReplicas(c.update)
	case g.blocked[""]:
		return false
	case c.disruptions.down:
		return !isNew
	default:
		return c.servesWithout(g, nil) && (!isNew || c.canTakeOver(g, next))
	}
}

// servesWithout reports whether a group still serves if it also loses a role replica, and those that are being evicted.
func (c *computation) servesWithout(g *group, lost *state.Replica) bool {
	return c.view.IsServing(g.Group, func(r *state.Replica) bool { return r == lost || g.gone(r) || c.disruptions.doomed[r] })
}

// canTakeOver reports whether a new group that serves is strong enough for the rollout to replace the next one. It need
// not be available, because optional replicas may never fit. In a full cluster groups differ in size, so it is also
// enough that all of its replicas with nodes are whole, if these are as many as its predecessor had.
func (c *computation) canTakeOver(g, next *group) bool {
	for i := range g.roles {
		role := &g.roles[i]
		switch whole := g.WholeReplicas(role.name, g.gone); {
		case g.PodGroup != nil && whole < role.minimum:
			return false
		case whole >= min(len(role.replicas), next.WholeReplicas(role.name, next.gone)):
		case c.isSurge(g), whole < role.scheduled(), whole < g.reserved(role.name):
			return false
		}
	}
	return true
}

// isBeingRepaired reports whether a group is, or is about to be, started anew and has the capacity for it.
func (c *computation) isBeingRepaired(g *group) bool {
	return g.decision == recreate ||
		g.decision == keep && (g.Removing || (c.isReplaced(g) || !g.outdated && c.isStarting(g)) && !c.lacksCapacity(g))
}

// isStarting reports whether the Pods of a group that are not Ready are all new, and so may still become Ready.
func (c *computation) isStarting(g *group) bool {
	for _, r := range g.Replicas {
		for _, p := range r.Pods {
			if p.Ready || p.IsTerminating() || g.gone(r) {
				continue
			}
			if p.HasBeenReady() || restarted(p.Status.ContainerStatuses) || !c.isBefore(p.CreationTimestamp.Add(c.deadline)) {
				return false
			}
		}
	}
	return true
}
