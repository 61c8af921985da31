package arbiter

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/budget"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// openBudgets counts what is left after scaling, recoveries and admitted evictions.
func (o *Outcome) openBudgets() {
	if !slices.ContainsFunc(o.Groups, func(g *Group) bool { return g.Outdated || g.Recovery.EscalationDue }) {
		return
	}
	o.doomed, o.down = o.DoomedReplicas(), !slices.ContainsFunc(o.Groups, o.Serves)
	// If the spec wants no replica that gets requests, no new group ever takes them from an old one.
	wantsRequests := o.down || revision.RoleReplicas(o.ModelServing, o.Update.Template, o.View.RequestRole) > 0
	o.uncounted = o.UncountedReplicas(o.doomed)
	for _, r := range o.RequestTargets() {
		g := o.Group(r.Group.Ordinal)
		g.inUse = wantsRequests && !g.HalfReplaced
	}
	for _, g := range o.Groups {
		g.inUse = g.inUse || o.Serves(g)
	}
	o.Order = o.replacementOrder()
	o.budgets[o.Pool] = o.groupBudget()
	o.repairing = o.down && slices.ContainsFunc(o.Groups, o.isBeingRepaired)
	if o.down && !o.repairing {
		o.budgets[o.Pool].AllowRepair()
	}
	for _, g := range o.Order {
		for _, role := range g.Roles {
			if slices.ContainsFunc(role.Replicas, func(r *target.Replica) bool { return r.Due }) {
				o.budgets[&role.Pool] = o.roleBudget(g, role)
			}
		}
	}
}

func (o *Outcome) replacementOrder() []*Group {
	cost := make(map[*Group]int, len(o.Groups))
	kept := slices.DeleteFunc(slices.Clone(o.Groups), func(g *Group) bool { return !g.IsKept() })
	for _, g := range kept {
		switch {
		case g.inUse:
			cost[g] = 2 + g.CountWhole(g.Gone)
		case o.Trial.IsLeftOver(g.Group):
			cost[g] = -1
		case !g.HoldsNodes():
			cost[g] = 1 // It frees no nodes, so its replacement may never show whether the revision works.
		}
	}
	slices.SortFunc(kept, func(a, b *Group) int { return cmp.Or(cost[a]-cost[b], b.Ordinal-a.Ordinal) })
	return kept
}

func (o *Outcome) groupBudget() *budget.Budget {
	var next *Group
	if i := slices.IndexFunc(o.Order, func(g *Group) bool { return g.Due && g.inUse }); i >= 0 {
		next = o.Order[i]
	}
	var units []budget.Unit
	for _, g := range o.Groups {
		if g.Wanted {
			units = append(units, budget.Unit{Name: g.Key, InUse: g.inUse, Counts: o.counts(g, next)})
		}
	}
	return budget.New(o.Pool.Limits.MinAvailable(o.Pool.Wanted), units)
}

// roleBudget leaves out optional replicas that do not fit.
func (o *Outcome) roleBudget(g *Group, role *target.Role) *budget.Budget {
	var units []budget.Unit
	for _, r := range role.Replicas {
		if whole := r.IsWhole(g.Gone); !o.DoesNotFit(r) {
			units = append(units, budget.Unit{Name: r.Key, InUse: whole, Counts: whole && !o.doomed[r.Replica] && !o.uncounted[r.Replica]})
		}
	}
	return budget.New(role.Limits.MinAvailable(min(len(units), role.Wanted)), units)
}

// counts reports whether a group counts toward the minimum of the budget. next is the next group in use that the rollout
// replaces; nil for none.
func (o *Outcome) counts(g, next *Group) bool {
	isNew := next != nil && !g.Outdated
	switch {
	case !g.inUse:
		// It wants no Pods. That stands in for a serving group only if the spec wants none either.
		return o.StaysAvailable(g) && o.HasNoReplicas(o.Update)
	case g.isBlocked():
		return false
	case o.down:
		return !isNew
	default:
		return o.servesWithout(g, nil) && (!isNew || o.canTakeOver(g, next))
	}
}

// canTakeOver reports whether a new group that serves is strong enough for the rollout to replace the next one. It need
// not be available, because optional replicas may never fit. In a full cluster groups differ in size, so it is also
// enough that all of its replicas with nodes are whole, if these are as many as its predecessor had.
func (o *Outcome) canTakeOver(g, next *Group) bool {
	gone := func(r *state.Replica) bool { return g.Gone(r) || o.uncounted[r] }
	for _, role := range g.Roles {
		switch whole := g.WholeReplicas(role.Role, gone); {
		case g.Gang != nil && whole < role.Minimum:
			return false
		case whole >= min(len(role.Replicas), next.WholeReplicas(role.Role, next.Gone)):
		case g.Surge, whole < role.Scheduled(), whole < g.Reserved(role.Role):
			return false
		}
	}
	return true
}

// isBeingRepaired reports whether a group is, or is about to be, started anew and has the capacity for it.
func (o *Outcome) isBeingRepaired(g *Group) bool {
	if !g.IsKept() {
		return g.Wanted
	}
	return (o.IsReplaced(g.Group) || !g.Outdated && o.isStarting(g)) && !o.LacksCapacity(g.Observed, g.Target())
}

// isStarting reports whether the Pods of a group that are not Ready are all new, and so may still become Ready.
func (o *Outcome) isStarting(g *Group) bool {
	for r, p := range g.AllPods() {
		if p.Ready || p.IsTerminating() || g.Gone(r) {
			continue
		}
		if p.HasBeenReady() || facts.HasRestarted(p.Status.ContainerStatuses) || !o.Clock.IsBefore(p.CreationTimestamp.Add(o.Deadline)) {
			return false
		}
	}
	return true
}
