package target

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/state"
)

// Progress describes how far the rollout of a coordinated role has come in one group. It ignores optional replicas that do not fit,
// and replacement replicas that have not taken over.
type Progress struct {
	// total is the number of replicas that the rollout updates. Old counts those that have not started their update.
	total, Old int
	// An updated replica counts as Starting until it has been Ready for minReadySeconds, and then as ready.
	Starting, ready int
	// loadedOld is the number of replicas that work with an old template.
	loadedOld int
	// Changed is true if the rollout changes the role. runsOld is true if the role still has Pods with an old template.
	Changed, runsOld bool
	// IsDown is true if no replica of the role is loaded.
	IsDown bool
	// Missing lists the roles that need an updated replica before this role can start.
	Missing []string
	// Callers lists the roles whose old replicas depend on this role.
	Callers []string
	// waitsForPartners is true if this prefill or decode role cannot continue until its counterpart does.
	waitsForPartners bool
	// limit is how many replicas maxSkew allows to start their update, relative to the Slowest role.
	limit   int
	Slowest string
}

func (p *Progress) started() int { return max(0, p.total-p.Old) }
func (p *Progress) done() int    { return min(p.ready, p.started()) }

func (p *Pool) awaitsDependency() bool { return p.Progress != nil && len(p.Progress.Missing) > 0 }

// KeepsLastOld reports whether the last old replica must stay for its callers' old replicas. A role's only replica cannot stay,
// because the callers wait for its successor.
func (p *Progress) KeepsLastOld() bool {
	return p.loadedOld == 1 && len(p.Callers) > 0 && p.ready+p.Starting > 0
}

// IsAtMaxSkew reports whether the role must not start any more updates.
func (p *Progress) IsAtMaxSkew() bool { return p.total-p.Old >= p.limit }

// After returns the progress after one more replica has started its update.
func (p Progress) After(wasLoaded bool) *Progress {
	p.Old--
	p.Starting++
	if wasLoaded {
		p.loadedOld--
	}
	return &p
}

// limitsOthers reports whether the role counts toward maxSkew. It does not count while it only waits for its callers or partners.
func (p *Progress) limitsOthers() bool {
	isKept := p.Old == 1 && p.KeepsLastOld() || p.waitsForPartners
	onlyWaits := isKept && p.done() == p.started()
	return p.Changed && p.done() < p.total && !onlyWaits
}

// coordinate sets the Progress of a group's coordinated roles.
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

// previousRevision returns the revision that a role in a group is leaving. During a rollback, that is not the current revision.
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

// findDependencies sets a role's Callers and Missing. In a chain of dependencies, only the first changed role waits for the others'
// updated replicas, because those receive no requests from the new version until that role is updated.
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

// lacksNewReplica reports whether a role is still waiting for its first stable updated replica.
func lacksNewReplica(m *Model, role *Role) bool {
	p := role.Progress
	expectsReplicas := p.runsOld || p.Starting > 0 || m.Unproven.frozen[role.Role] != nil
	return p.Changed && p.ready == 0 && expectsReplicas
}

// limitSkew lets each role start ceil((the slowest role's ready fraction + maxSkew) × total) updates.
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
