package oldplanner

import (
	"cmp"
	"iter"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/budget"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/scale"
	"github.com/gangway-serving/gangway/plan/state"
)

// role is a role of a group that is kept.
type role struct {
	name string
	// replicas are the wanted ones, by ordinal.
	replicas []*replica
	// minimum is how many of them the gang requires.
	minimum int
	// surge is how many of them a rollout has added.
	surge int
	// progress is set while a rollout coordinates the role with others.
	progress *progress
	// onTrial is how many of them have or get the update revision, while that is unproven.
	onTrial int
	// budget is set while a RoleRollingUpdate has replicas to replace.
	budget *budget.Budget
}

// replica is a role replica that is wanted.
type replica struct {
	role    string
	ordinal int
	id      string
	// observed holds its existing objects; nil for none.
	observed *state.Replica
	// target is the revision that its new Pods get; nil when it cannot be determined.
	target *state.Revision
	// outdated: the rollout of its role will replace it.
	outdated bool
	// surge: it is in addition to those of the spec, so an unproven revision cannot cost it anything.
	surge bool
	// podDeleted: another client deleted a Pod of it, which no longer exists.
	podDeleted bool
	priority   priority
	// heldBy is what its replacement or its missing Pods wait for; "" for nothing.
	heldBy action.WaitReason
}

func (r *replica) hasPods() bool   { return r.observed != nil && r.observed.HasPods() }
func (r *replica) available() bool { return r.observed != nil && r.observed.Available }
func (r *replica) removing() bool  { return r.observed != nil && r.observed.Removing }
func (r *replica) isActive() bool  { return r.observed != nil && r.observed.ActivePods > 0 }

// wanted returns the wanted replicas of all roles.
func (g *group) wanted() iter.Seq[*replica] {
	return func(yield func(*replica) bool) {
		for i := range g.roles {
			for _, r := range g.roles[i].replicas {
				if !yield(r) {
					return
				}
			}
		}
	}
}

// keptReplicas returns the wanted replicas of the groups that are not being deleted.
func (c *computation) keptReplicas() iter.Seq2[*group, *replica] {
	return func(yield func(*group, *replica) bool) {
		for _, g := range c.groups {
			for r := range g.wanted() {
				if g.decision == keep && !g.Removing && !yield(g, r) {
					return
				}
			}
		}
	}
}

// incomplete returns the replicas of a role that lack Pods and are not being removed.
func (g *group) incomplete(name string) []*replica {
	var all []*replica
	for i := range g.roles {
		if g.roles[i].name != name {
			continue
		}
		for _, r := range g.roles[i].replicas {
			if (r.observed == nil || !r.observed.Complete) && !r.removing() {
				all = append(all, r)
			}
		}
	}
	return all
}

// scaleRoles decides which role replicas the groups should have.
func (c *computation) scaleRoles() {
	for _, g := range c.groups {
		if g.decision == keep && g.target != nil {
			c.scaleRolesOf(g)
		}
	}
}

func (c *computation) scaleRolesOf(g *group) {
	templates := g.target.Template.Roles
	g.roles = make([]role, 0, len(templates))
	for i := range templates {
		g.roles = append(g.roles, c.scaleRole(g, templates[i].Name))
	}
	g.recordSurges()
	for _, r := range g.Replicas {
		if slices.ContainsFunc(templates, func(t workloadv1alpha1.Role) bool { return t.Name == r.Role }) {
			continue
		}
		g.surplus = append(g.surplus, r)
		// A RoleRollingUpdate asks the budget for those that work.
		if r.HasPods() && !(c.byRole && r.Available) {
			g.markForDeletion(r, reasonRollout)
		}
	}
}

func (c *computation) scaleRole(g *group, name string) role {
	observed := g.OfRole(name)
	wanted := c.wantedReplicas(g, name)
	existing := 0
	for _, r := range observed {
		if r.HasPods() {
			existing++
		}
	}
	if _, differs := c.replicasOfRevision(g, name); differs {
		wanted = max(wanted, existing)
	}
	out := role{name: name, surge: c.roleSurge(g, name, wanted), replicas: make([]*replica, 0, wanted)}
	var add, removed []int
	if existing != wanted+out.surge {
		add, removed = scale.Decide(c.roleUnits(g, name, wanted), wanted+out.surge)
	}
	for _, ordinal := range add {
		out.replicas = append(out.replicas, c.newReplica(g, name, ordinal, g.Replica(name, ordinal)))
	}
	for _, r := range observed {
		if slices.Contains(add, r.Ordinal) {
			continue
		}
		if slices.Contains(removed, r.Ordinal) || !r.HasPods() {
			g.surplus = append(g.surplus, r)
			if r.HasPods() {
				g.markForDeletion(r, reasonScaleDown)
			}
			continue
		}
		out.replicas = append(out.replicas, c.newReplica(g, name, r.Ordinal, r))
	}
	slices.SortFunc(out.replicas, func(a, b *replica) int { return cmp.Compare(a.ordinal, b.ordinal) })
	c.markSurge(&out)
	return out
}

func (c *computation) roleUnits(g *group, name string, wanted int) []scale.Unit {
	var units []scale.Unit
	for _, r := range g.OfRole(name) {
		u := scale.Unit{
			Ordinal: r.Ordinal, Protected: c.protectsReplica(name, r.Ordinal), Surge: g.record.SurgeReplicas[name] > 0 && r.Ordinal >= wanted,
			Terminating: r.ActivePods == 0, Available: r.Available, Down: !r.Available, Cost: r.Cost,
		}
		if isScheduled(r) {
			u.Size = 1
		}
		if r.HasPods() {
			units = append(units, u)
		}
	}
	return units
}

func (c *computation) protectsReplica(name string, ordinal int) bool {
	return c.byRole && ordinal < c.roleLimits[name].Partition
}

// newReplica decides which revision the new Pods of a role replica get: under ServingGroupRollingUpdate
// that of the group, under RoleRollingUpdate the update revision unless the role replica is protected.
func (c *computation) newReplica(g *group, name string, ordinal int, observed *state.Replica) *replica {
	r := &replica{role: name, ordinal: ordinal, observed: observed, target: g.target}
	if observed != nil {
		r.id = observed.ID
	} else {
		r.id = names.RoleReplica(name, ordinal)
	}
	if !c.byRole {
		return r
	}
	keepsRevision := c.paused || c.protectsReplica(name, ordinal)
	if observed != nil && observed.ActivePods > 0 {
		switch {
		case c.update.Matches(name, observed.Revision, observed.RoleHash):
			r.target = c.update
		case keepsRevision:
			r.target = c.revisions.Get(observed.Revision)
		default:
			r.outdated = true
			r.target = c.revisions.Get(observed.Revision)
		}
		return r
	}
	if !keepsRevision {
		return r
	}
	// It has no active Pods. It is recreated with its previous revision, if that is known.
	var hashes []string
	for _, rec := range c.oldRecoveries[g.Name] {
		if rec.RoleID == r.id || rec.RoleID == "" {
			hashes = append(hashes, c.revisions.HashOf(rec.Revision))
		}
	}
	if observed != nil && !(observed.Removing && c.paused && !c.protectsReplica(name, ordinal)) {
		hashes = append(hashes, observed.Revision)
	}
	if c.protectsReplica(name, ordinal) {
		hashes = append(hashes, c.current)
	}
	for _, hash := range hashes {
		if rev := c.revisions.Get(hash); rev != nil && rev.Workers(name) >= 0 {
			r.target = rev
			return r
		}
	}
	return r
}

// markForDeletion makes the plan delete a role replica.
func (g *group) markForDeletion(r *state.Replica, reason string) {
	if g.toDelete == nil {
		g.toDelete = map[*state.Replica]string{}
	}
	g.toDelete[r] = reason
}

func (g *group) isMarkedForDeletion(r *replica) bool {
	return r.observed != nil && g.toDelete[r.observed] != ""
}
