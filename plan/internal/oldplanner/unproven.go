package oldplanner

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/state"
)

// trial limits where the update revision runs while it is unproven: while nothing serves on it. Otherwise each Pod that
// the model loses would come back with a revision that may never start.
//
// Under RoleRollingUpdate each role has its own proof: a whole replica with its new template.
type trial struct {
	// fallback is the revision for everything else; nil if there is no limit.
	fallback *state.Revision
	// proven are the hashes of the revisions on which a group serves.
	proven map[string]bool
	// roles maps the unproven roles of a RoleRollingUpdate to their fallback.
	roles map[string]*state.Revision
	// groups cannot serve unless the update revision works. There may be limit of them.
	groups map[*group]bool
	limit  int
}

func (t *trial) hasRoomFor(g *group) bool {
	return t.fallback == nil || t.groups[g] || len(t.groups) < t.limit
}

// findFallback decides whether the update revision is on trial. A trial starts only if something older works, so a model
// that is down is repaired at once. It lasts even if the older Pods are all lost for a moment.
func (c *computation) findFallback() {
	c.trial = trial{limit: c.limits.MaxUnavailable + c.limits.MaxSurge, groups: map[*group]bool{}, proven: map[string]bool{}}
	recorded := c.revisions.Get(c.revisions.HashOf(c.ms.Status.FallbackRevision))
	if recorded == c.update {
		recorded = nil
	}
	switch {
	case c.replicas == 0 || c.hasNoReplicas(c.update):
	case c.byRole:
		c.findRoleFallbacks(recorded)
	default:
		c.findGroupFallback(recorded)
	}
}

func (c *computation) findGroupFallback(recorded *state.Revision) {
	var serving, answering *state.Revision
	for _, g := range c.groups {
		if g.serving && !g.outdated {
			return
		}
		if g.serving {
			c.trial.proven[g.revisionHash], serving = true, newer(serving, g.target)
		}
	}
	// A model with a wrong probe answers requests without serving.
	for _, r := range c.view.RequestTargets(nil) {
		if g := c.groupOf(r); g.outdated {
			answering = newer(answering, g.target)
		}
	}
	c.trial.fallback = cmp.Or(serving, recorded, answering)
}

func (c *computation) findRoleFallbacks(recorded *state.Revision) {
	c.trial.roles = map[string]*state.Revision{}
	for i := range c.update.Template.Roles {
		role := &c.update.Template.Roles[i]
		older, proven := c.workingRevision(role.Name, c.groups...)
		older = cmp.Or(older, recorded)
		if !proven && older != nil && older.Workers(role.Name) >= 0 && *role.Replicas > 0 &&
			!c.update.Matches(role.Name, older.Hash, older.Template.RoleHashes[role.Name]) {
			c.trial.roles[role.Name], c.trial.fallback = older, newer(c.trial.fallback, older)
		}
	}
}

// workingRevision returns the newest revision of the whole replicas of a role, unless one of them is updated.
func (c *computation) workingRevision(role string, groups ...*group) (older *state.Revision, updated bool) {
	for _, g := range groups {
		for _, r := range g.OfRole(role) {
			switch {
			case !r.Available:
			case c.update.Matches(role, r.Revision, r.RoleHash):
				return nil, true
			default:
				older = newer(older, c.revisions.Get(r.Revision))
			}
		}
	}
	return older, false
}

func newer(a, b *state.Revision) *state.Revision {
	if a == nil || b != nil && b.Number > a.Number {
		return b
	}
	return a
}

// limitUnprovenGroups gives a proven revision to the empty groups for which the trial has no room.
func (c *computation) limitUnprovenGroups() {
	if c.byRole || c.trial.fallback == nil {
		return
	}
	for _, g := range c.trialOrder() {
		switch {
		case g.target != c.update:
		case g.ActivePods > 0, g.protected, c.trial.hasRoomFor(g), len(c.trial.proven) == 0 && c.isReplaced(g):
			c.trial.groups[g] = true
		default:
			g.target, g.outdated, g.waiting = c.trial.fallback, true, !c.paused
			if own := c.revisions.Get(g.revisionHash); own != nil && c.trial.proven[own.Hash] {
				g.target = own
			}
		}
	}
}

// trialOrder returns the kept groups by their claim to the update revision: those that have it, those that the rollout
// deleted for it, new ones, and last those that lost their Pods.
func (c *computation) trialOrder() []*group {
	rank := func(g *group) int {
		switch {
		case !c.byRole && (g.ActivePods > 0 || g.protected):
			return 0
		case c.isReplaced(g) || !c.byRole && g.revisionHash == c.update.Hash:
			return 1
		case g.revisionHash == "":
			return 2
		default:
			return 3
		}
	}
	kept := slices.DeleteFunc(slices.Clone(c.groups), func(g *group) bool { return g.decision != keep })
	slices.SortFunc(kept, func(a, b *group) int { return cmp.Or(rank(a)-rank(b), b.Ordinal-a.Ordinal) })
	return kept
}

// limitUnprovenReplicas gives a proven revision to the empty role replicas for which the trial has no room.
func (c *computation) limitUnprovenReplicas() {
	if len(c.trial.roles) == 0 {
		return
	}
	groups := c.trialOrder()
	for _, active := range [...]bool{true, false} {
		for _, g := range groups {
			for i := range g.roles {
				if c.trial.roles[g.roles[i].name] != nil {
					c.limitUnprovenRole(g, &g.roles[i], active)
				}
			}
		}
	}
}

// limitUnprovenRole handles the replicas of a role that have active Pods, or the others. A spare replica is never on
// trial: it may not fit now, and later take the nodes of one that works.
func (c *computation) limitUnprovenRole(g *group, role *role, active bool) {
	for _, r := range role.replicas {
		held := c.protectsReplica(role.name, r.ordinal) || c.paused && !c.isReplaced(g)
		switch {
		case r.target != c.update || r.isActive() != active, r.surge && !held:
		case active || !held && !r.isSpare() && c.mayTry(g, role):
			c.try(g, role)
		default:
			own, _ := c.workingRevision(role.name, g)
			r.target = cmp.Or(own, c.trial.roles[role.name])
		}
	}
}

// mayTry reports whether one more replica of a role may get the update revision.
func (c *computation) mayTry(g *group, role *role) bool {
	return c.trial.roles[role.name] == nil ||
		role.onTrial < c.trialLimit(role) && (!c.isLastChance(g, role) || c.trial.hasRoomFor(g))
}

// trialLimit returns how many replicas of a role may be on trial, besides those of a surge. If the ordinals that the surge
// added went to old replicas, others take their place.
func (c *computation) trialLimit(role *role) int {
	limit := c.roleLimits[role.name].MaxUnavailable
	if role.surge > 0 && !slices.ContainsFunc(role.replicas, func(r *replica) bool { return r.surge }) {
		limit += role.surge
	}
	return limit
}

func (c *computation) try(g *group, role *role) {
	if c.trial.roles[role.name] != nil && c.isLastChance(g, role) {
		c.trial.groups[g] = true
	}
	role.onTrial++
}

// isLastChance reports whether one more replica on trial leaves a needed role without a proven one.
func (c *computation) isLastChance(g *group, role *role) bool {
	fitting := slices.DeleteFunc(slices.Clone(role.replicas), func(r *replica) bool { return r.surge || r.isSpare() })
	return role.onTrial+1 >= len(fitting) && c.view.NeedsRole(g.Group, g.target, role.name)
}
