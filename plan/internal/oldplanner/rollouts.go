package oldplanner

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/budget"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// rolloutGroups takes the next step of a ServingGroupRollingUpdate.
func (c *computation) rolloutGroups() {
	if c.byRole {
		return
	}
	for _, g := range c.disruptions.order {
		switch {
		case !g.waiting:
		case c.refusal != nil:
			g.heldBy = action.WaitQueue
		case !c.disruptions.Allows(g.Name):
			g.heldBy = action.WaitRollout
		case g.ActivePods == 0, !c.trial.hasRoomFor(g) && !c.blocksRepair(g):
			g.heldBy = action.WaitUnproven
		default:
			c.disruptions.Take(g.Name)
			c.trial.groups[g], c.disruptions.repairing = true, true
			if c.recordReplacement(g); c.updateGroupInPlace(g) {
				continue
			}
			if !g.inUse {
				g.conditional = c.unreadyPods(g)
			}
			g.recreateForRollout()
		}
	}
	for _, g := range c.groups {
		// New Pods of another revision need a new PodGroup.
		if g.decision == keep && !g.Removing && g.ActivePods == 0 && g.PodGroup != nil && g.target != nil {
			if hash := g.PodGroup.Labels[names.LabelRevision]; hash != "" && hash != g.target.Hash {
				g.recreateForRollout()
			}
		}
	}
}

// blocksRepair reports whether a broken group may hold the nodes that a model that is down needs for its trial. A group
// that broke after the revision was created has until the progress deadline to come back.
func (c *computation) blocksRepair(g *group) bool {
	if len(c.trial.proven) > 0 || c.disruptions.repairing || !slices.ContainsFunc(g.Replicas, isScheduled) {
		return false
	}
	var broke time.Time
	for r := range g.wanted() {
		switch {
		case r.isSpare():
		case r.observed == nil || !r.observed.Complete || g.gone(r.observed):
			return false // It is being recovered.
		case r.observed.UnreadyPod() != nil:
			p := r.observed.UnreadyPod()
			if since := cmp.Or(p.ReadySince(), p.CreationTimestamp.Time); since.After(broke) {
				broke = since
			}
		}
	}
	return !broke.After(c.updateObject.CreationTimestamp.Time) || !c.isBefore(broke.Add(c.deadline))
}

// unreadyPods returns the fewest Pods without which a group cannot serve: one of each replica of a role that it needs. It
// returns none if such a role cannot become whole without new Pods.
func (c *computation) unreadyPods(g *group) []*state.Pod {
	of := func(replicas []*state.Replica) (unready []*state.Pod) {
		for _, r := range replicas {
			if p := r.UnreadyPod(); p != nil && r.Complete && !g.gone(r) {
				unready = append(unready, p)
			}
		}
		return unready
	}
	fewest := of(g.Replicas)
	for i := range g.roles {
		if role := g.roles[i].name; g.WholeReplicas(role, g.gone) == 0 && c.view.NeedsRole(g.Group, g.target, role) {
			if unready := of(g.OfRole(role)); len(unready) < len(fewest) {
				fewest = unready
			}
		}
	}
	return fewest
}

// recreateForRollout marks a group for recreation by the rollout, which takes the place of its recoveries.
func (g *group) recreateForRollout() {
	g.decision, g.reason = recreate, reasonRollout
	g.dropRecoveries(func(string) bool { return true })
}

// rolloutRoles takes the next step of a RoleRollingUpdate.
func (c *computation) rolloutRoles() {
	if !c.byRole {
		return
	}
	for _, g := range c.disruptions.order {
		for i := range g.roles {
			c.rolloutRole(g, &g.roles[i])
		}
		// These are replicas of roles that are no longer in the spec.
		for _, r := range g.surplus {
			switch {
			case !r.HasPods() || g.gone(r):
			case c.refusal != nil:
				g.heldBy = action.WaitQueue
			case c.takeFromGroup(g, r):
				g.markForDeletion(r, reasonRollout)
			default:
				g.heldBy = action.WaitRollout
			}
		}
	}
}

func (c *computation) rolloutRole(g *group, role *role) {
	var broken, whole []*replica
	for _, r := range slices.Backward(role.replicas) {
		switch {
		case !r.outdated:
		case r.observed.IsWhole(g.gone):
			whole = append(whole, r)
		default:
			broken = append(broken, r)
		}
	}
	if len(broken)+len(whole) == 0 {
		return
	}
	role.budget = c.roleBudget(g, role)
	// A replica without nodes would come back as a spare one, and so with the old template.
	needsNodes := c.trial.roles[role.name] != nil && slices.ContainsFunc(role.replicas, (*replica).isSpare)
	for _, r := range append(broken, whole...) {
		switch wait := c.coordinationWait(g, role, r); {
		case c.refusal != nil:
			r.heldBy = action.WaitQueue
		case wait != "":
			r.heldBy = wait
		case !role.budget.Allows(r.id):
			r.heldBy = action.WaitRollout
		case c.stopsGroup(g, r.observed) && !c.disruptions.Allows(g.Name):
			r.heldBy = action.WaitGroupBudget
		case !r.surge && (!c.mayTry(g, role) || needsNodes && !isScheduled(r.observed)):
			r.heldBy = action.WaitUnproven
		default:
			c.replace(g, role, r)
		}
	}
}

// replace draws on the budgets, and updates or deletes an outdated role replica.
func (c *computation) replace(g *group, role *role, r *replica) {
	c.takeFromGroup(g, r.observed)
	role.budget.Take(r.id)
	if !r.surge {
		c.try(g, role)
	}
	c.countStart(role, r)
	c.recordReplacement(g)
	g.dropRecoveries(func(roleID string) bool { return roleID == r.id })
	if c.updateInPlace(g, r.observed) {
		return
	}
	if p := r.observed.UnreadyPod(); p != nil && r.observed.Complete && !g.gone(r.observed) && !(c.disruptions.down && g.inUse) {
		g.conditional = append(g.conditional, p)
	}
	g.markForDeletion(r.observed, reasonRollout)
}

// roleBudget returns the budget of a role in a group. Optional replicas that do not fit are no part of it.
func (c *computation) roleBudget(g *group, role *role) *budget.Budget {
	var units []budget.Unit
	for _, r := range role.replicas {
		if whole := r.observed != nil && r.observed.IsWhole(g.gone); !c.doesNotFit(r) {
			units = append(units, budget.Unit{Name: r.id, InUse: whole, Counts: whole && !c.disruptions.doomed[r.observed]})
		}
	}
	return budget.New(c.roleLimits[role.name].MinAvailable(min(len(units), len(role.replicas)-role.surge)), units)
}

// stopsGroup reports whether the deletion of a role replica draws on the budget of groups. Where a group gets requests
// without serving, its probes do not show which replicas it can spare.
func (c *computation) stopsGroup(g *group, r *state.Replica) bool {
	return g.inUse && (r.Available || c.disruptions.down) && !c.servesWithout(g, r)
}

func (c *computation) takeFromGroup(g *group, r *state.Replica) bool {
	return !c.stopsGroup(g, r) || c.disruptions.Take(g.Name)
}
