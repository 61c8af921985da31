package target

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/state"
)

// Progress is how far a coordinated role of a group has come. It leaves out optional replicas that do not fit, and the
// stand-ins beside drained ones.
type Progress struct {
	// Old is the number of replicas that still have to start their update, of total above the partition without the surge.
	Old, total int
	// Starting and ready are the numbers of replicas with the new template, and wholeOld that of the others that work.
	Starting, ready, wholeOld int
	// Changed: the rollout changes the role. runsOld: it still has Pods with an old template.
	Changed, runsOld bool
	// Missing are the roles of which it needs a new replica first, and Callers those whose old replicas depend on it.
	Missing, Callers []string
	// limit is how many replicas may have started, because of the role Slowest.
	Slowest string
	limit   int
}

func (p *Progress) started() int { return max(0, p.total-p.Old) }
func (p *Progress) done() int    { return min(p.ready, p.started()) }

// KeepsLastOld reports whether the last old replica stays for its callers. An only replica cannot: they wait for its successor.
func (p *Progress) KeepsLastOld() bool {
	return p.wholeOld == 1 && len(p.Callers) > 0 && p.ready+p.Starting > 0
}

// IsAtMaxSkew reports whether the role may start no more replicas.
func (p *Progress) IsAtMaxSkew() bool { return p.total-p.Old >= p.limit }

// After returns the progress once a replica has started its update.
func (p Progress) After(r *Replica) *Progress {
	p.Old--
	if p.Starting++; r.Available {
		p.wholeOld--
	}
	return &p
}

// holdsOthers reports whether the role counts for maxSkew. It does not while it only waits for its callers.
func (p *Progress) holdsOthers() bool {
	onlyWaits := p.Old == 1 && p.KeepsLastOld() && p.done() == p.started()
	return p.Changed && p.done() < p.total && !onlyWaits
}

// coordinate measures the roles of a group that roleCoordination names, and sets their limits.
func (m *Model) coordinate(g *Group) {
	if isRolling := g.Outdated || g.Record.Replacement != nil || m.Trial.Fallback != nil; m.Coordination == nil || !isRolling {
		return
	}
	roles := slices.DeleteFunc(slices.Clone(g.Roles), func(role *Role) bool { return !slices.Contains(m.Coordination.Roles, role.Role) })
	for _, role := range roles {
		role.Progress = m.measure(g, role)
	}
	for _, role := range roles {
		m.findDependencies(role, roles)
	}
	m.limitSkew(roles)
}

func (m *Model) measure(g *Group, role *Role) *Progress {
	p := &Progress{}
	for _, r := range role.Replicas {
		if !m.DoesNotFit(r) && !r.isExtra {
			p.count(r, !matches(role.Role, r.target, m.Update))
		}
	}
	p.total = min(p.total, max(p.Old, role.Wanted-role.Limits.Partition))
	p.Changed = p.runsOld || !matches(role.Role, m.previousRevision(g, role.Role), m.Update)
	return p
}

func (p *Progress) count(r *Replica, isOld bool) {
	if !r.Protected {
		if p.total++; isOld {
			p.Old++
		}
	}
	switch {
	case !isOld && r.Available:
		p.ready++
	case !isOld:
		p.Starting++
	case r.Available:
		p.wholeOld++
	}
	p.runsOld = p.runsOld || isOld || r.HasPodsOfOtherTemplate() || slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return p.AwaitsImages })
}

// previousRevision returns the revision that a role of a group is leaving. In a rollback, that is not the current revision.
func (m *Model) previousRevision(g *Group, role string) (previous *state.Revision) {
	if m.current[role] != m.Update {
		previous = m.current[role]
	}
	for r := range g.WantedReplicas() {
		if r.Due {
			previous = facts.Newer(previous, r.target)
		}
	}
	return cmp.Or(previous, m.Update)
}

// findDependencies lets only the first role of a chain wait for new replicas. The others get no new requests before it does.
func (m *Model) findDependencies(role *Role, all []*Role) {
	p, first := role.Progress, role.Progress.runsOld || m.Trial.fallbacks[role.Role] != nil
	for _, other := range all {
		if slices.Contains(m.Coordination.DependsOn[other.Role], role.Role) {
			if first = first && !other.Progress.Changed; other.Progress.runsOld {
				p.Callers = append(p.Callers, other.Role)
			}
		}
	}
	for _, other := range all {
		o := other.Progress
		lacksNew := o.Changed && o.ready == 0 && (o.runsOld || o.Starting > 0 || m.Trial.frozen[other.Role] != nil)
		if first && lacksNew && m.Coordination.Needs(role.Role, other.Role) {
			p.Missing = append(p.Missing, other.Role)
		}
	}
}

// limitSkew lets each role start ceil((ready fraction of the slowest role + maxSkew) x total) replicas.
func (m *Model) limitSkew(all []*Role) {
	slowest, name := &Progress{total: 1, ready: 1}, ""
	for _, role := range all {
		if p := role.Progress; p.holdsOthers() && p.done()*slowest.total < slowest.done()*p.total {
			slowest, name = p, role.Role
		}
	}
	share, of := 100*slowest.done()+m.Coordination.MaxSkew*slowest.total, 100*slowest.total
	for _, role := range all {
		role.Progress.limit, role.Progress.Slowest = (share*role.Progress.total+of-1)/of, name
	}
}
