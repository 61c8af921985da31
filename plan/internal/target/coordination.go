package target

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/state"
)

// Progress describes how far the rollout of a role in roleCoordination has come in one group. It ignores optional
// replicas that do not fit, and replacement replicas that have not taken over.
type Progress struct {
	// total is the number of replicas that the rollout updates. Old counts those that have not started their update.
	total, Old int
	// An updated replica counts as Starting until it has been Ready for minReadySeconds, and then as ready.
	Starting, ready int
	// loadedOld is the number of replicas that have an old template and are not down.
	loadedOld int
	// Changed is true if the rollout changes the role. runsOld is true if the role still has Pods with an old template.
	Changed, runsOld bool
	// IsDown is true if all of the role's replicas in the group are down.
	IsDown bool
	// Missing lists the roles that need an updated replica before this role can start its update.
	Missing []string
	// Callers lists the roles whose old replicas depend on this role.
	Callers []string
	// waitsForPartners is true if this prefill or decode role cannot continue until its counterpart does.
	waitsForPartners bool
	// limit is the number of replicas that maxSkew allows to start their update. Slowest is the name of the role whose
	// progress determines that number.
	limit   int
	Slowest string
}

func (p *Progress) started() int { return max(0, p.total-p.Old) }
func (p *Progress) done() int    { return min(p.ready, p.started()) }

func (p *Pool) awaitsDependency() bool { return p.Progress != nil && len(p.Progress.Missing) > 0 }

// KeepsLastOld reports whether the role's last old replica must stay, because old replicas of other roles depend on it.
// A role's only replica cannot stay, because those roles wait for its updated successor.
func (p *Progress) KeepsLastOld() bool {
	return p.loadedOld == 1 && len(p.Callers) > 0 && p.ready+p.Starting > 0
}

// IsAtMaxSkew reports whether the role is as far ahead of the slowest role as maxSkew allows, and so must not start any
// more updates.
func (p *Progress) IsAtMaxSkew() bool { return p.total-p.Old >= p.limit }

// After returns the progress after one more replica has started its update. wasLoaded is true if that replica was not
// down.
func (p Progress) After(wasLoaded bool) *Progress {
	p.Old--
	p.Starting++
	if wasLoaded {
		p.loadedOld--
	}
	return &p
}

// limitsOthers reports whether the role's progress limits the other roles through maxSkew. It does not while the role
// only waits for the roles that depend on it, or for its prefill or decode counterpart.
func (p *Progress) limitsOthers() bool {
	isKept := p.Old == 1 && p.KeepsLastOld() || p.waitsForPartners
	onlyWaits := isKept && p.done() == p.started()
	return p.Changed && p.done() < p.total && !onlyWaits
}

// coordinate sets the Progress of each of a group's roles that roleCoordination lists. It does nothing if the group is
// not in a rollout.
func coordinate(m *Model, g *Group) {
	if isRolling := g.Outdated || g.Record.Replacement != nil || m.Unproven.Fallback != nil; !isRolling {
		return
	}
	g.Split = findSplit(m, g)
	roles := slices.DeleteFunc(slices.Clone(g.Roles), func(role *Role) bool { return !slices.Contains(m.Coordination.Roles, role.Role) })
	for _, role := range roles {
		role.Progress = measure(m, g, role)
	}
	for _, role := range roles {
		findDependencies(m, role, roles)
	}
	limitSkew(roles, m.Coordination.MaxSkew)
}

func measure(m *Model, g *Group, role *Role) *Progress {
	p := &Progress{IsDown: !slices.ContainsFunc(g.OfRole(role.Role), m.IsLoaded)}
	for _, r := range role.Replicas {
		if !m.DoesNotFit(r) && !r.Extra {
			p.count(r, m.ReplicaHealth(r.Replica), !version.SameTemplate(role.Role, r.target, m.Update))
		}
	}
	p.waitsForPartners = p.Old > 0 && waitsForPartners(m.Model, g, role)
	p.total = min(p.total, max(p.Old, role.Wanted-role.Limits.Partition))
	p.Changed = p.runsOld || !version.SameTemplate(role.Role, previousRevision(m, g, role.Role), m.Update)
	return p
}

func (p *Progress) count(r *Replica, health facts.Health, isOld bool) {
	if !r.Protected {
		p.total++
		if isOld {
			p.Old++
		}
	}
	switch {
	case !isOld && health == facts.Stable:
		p.ready++
	case !isOld:
		p.Starting++
	case health > facts.Down:
		p.loadedOld++
	}
	p.runsOld = p.runsOld || isOld || r.HasPodsOfOtherTemplate() || slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return p.AwaitsImages })
}

// previousRevision returns the revision from which a role in a group is being updated. During a rollback, that is not
// the status's current revision.
func previousRevision(m *Model, g *Group, role string) (previous *state.Revision) {
	if current := m.policies.of(role).current; current != m.Update {
		previous = current
	}
	for r := range g.WantedReplicas() {
		if r.Due {
			previous = facts.Newer(previous, r.target)
		}
	}
	return cmp.Or(previous, m.Update)
}

// findDependencies sets Callers and Missing in a role's Progress. In a chain of dependencies, only the first changed
// role waits for the other roles' updated replicas. The reason is that those replicas receive no requests from the new
// version until the first changed role is updated.
func findDependencies(m *Model, role *Role, all []*Role) {
	p, hasChangedCaller := role.Progress, false
	for _, caller := range all {
		if !slices.Contains(m.Coordination.DependsOn[caller.Role], role.Role) {
			continue
		}
		hasChangedCaller = hasChangedCaller || caller.Progress.Changed
		if caller.Progress.runsOld {
			p.Callers = append(p.Callers, caller.Role)
		}
	}
	hasOldTemplate := p.runsOld || m.Unproven.byRole[role.Role] != nil
	if hasChangedCaller || !hasOldTemplate {
		return
	}
	for _, other := range all {
		if lacksNewReplica(m, other) && m.Coordination.Needs(role.Role, other.Role) {
			p.Missing = append(p.Missing, other.Role)
		}
	}
}

// lacksNewReplica reports whether a role is still waiting for its first updated replica to be Ready for
// minReadySeconds.
func lacksNewReplica(m *Model, role *Role) bool {
	p := role.Progress
	expectsReplicas := p.runsOld || p.Starting > 0 || m.Unproven.frozen[role.Role] != nil
	return p.Changed && p.ready == 0 && expectsReplicas
}

// limitSkew applies maxSkew, which is a percentage. It lets each role start ceil((the slowest role's ready fraction +
// maxSkew) × total) updates.
func limitSkew(all []*Role, maxSkew int) {
	slowest, name := &Progress{total: 1, ready: 1}, ""
	for _, role := range all {
		if p := role.Progress; p.limitsOthers() && p.done()*slowest.total < slowest.done()*p.total {
			slowest, name = p, role.Role
		}
	}
	numerator, denominator := 100*slowest.done()+maxSkew*slowest.total, 100*slowest.total
	for _, role := range all {
		role.Progress.limit, role.Progress.Slowest = (numerator*role.Progress.total+denominator-1)/denominator, name
	}
}
