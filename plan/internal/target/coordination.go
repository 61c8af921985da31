package target

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/state"
)

// Progress is how far a coordinated role of a group has come. It leaves out optional replicas that do not fit, and
// stand-ins that have not taken over.
type Progress struct {
	// total is the number of replicas that the rollout updates. Old of them have not started their update yet.
	total, Old int
	// The replicas with the new template are Starting until they have been ready for minReadySeconds.
	Starting, ready int
	// loadedOld is the number of replicas that work with an old template.
	loadedOld int
	// Changed is true if the rollout changes the role, and runsOld if the role still has Pods with an old template.
	Changed, runsOld bool
	// IsDown is true if no replica of the role is loaded.
	IsDown bool
	// Missing are the roles that must have a new replica before this role may start.
	Missing []string
	// Callers are the roles whose old replicas depend on this role.
	Callers []string
	// waitsForPartners is true if the role cannot go on before prefill or decode, whichever is the other one, has.
	waitsForPartners bool
	// limit is how many replicas may have started their update, given maxSkew and the role that is Slowest.
	limit   int
	Slowest string
}

func (p *Progress) started() int { return max(0, p.total-p.Old) }
func (p *Progress) done() int    { return min(p.ready, p.started()) }

// KeepsLastOld reports whether the last old replica must stay for the old replicas of its callers. The only replica of a
// role cannot stay, because the callers wait for its successor.
func (p *Progress) KeepsLastOld() bool {
	return p.loadedOld == 1 && len(p.Callers) > 0 && p.ready+p.Starting > 0
}

// IsAtMaxSkew reports whether the role may start no more replicas.
func (p *Progress) IsAtMaxSkew() bool { return p.total-p.Old >= p.limit }

// After returns the progress once a replica has started its update.
func (p Progress) After(wasLoaded bool) *Progress {
	p.Old--
	p.Starting++
	if wasLoaded {
		p.loadedOld--
	}
	return &p
}

// holdsOthers reports whether the role counts for maxSkew. It does not while it only waits for its callers or partners.
func (p *Progress) holdsOthers() bool {
	isKept := p.Old == 1 && p.KeepsLastOld() || p.waitsForPartners
	onlyWaits := isKept && p.done() == p.started()
	return p.Changed && p.done() < p.total && !onlyWaits
}

// coordinate measures the roles of a group that roleCoordination names, and sets their limits.
func coordinate(in *input, g *Group) {
	if isRolling := g.Outdated || g.Record.Replacement != nil || in.fallbacks.Fallback != nil; in.coordination == nil || !isRolling {
		return
	}
	roles := slices.DeleteFunc(slices.Clone(g.Roles), func(role *Role) bool { return !slices.Contains(in.coordination.Roles, role.Role) })
	for _, role := range roles {
		role.Progress = measure(in, g, role)
	}
	for _, role := range roles {
		findDependencies(in, role, roles)
	}
	limitSkew(roles, in.coordination.MaxSkew)
}

func measure(in *input, g *Group, role *Role) *Progress {
	p := &Progress{IsDown: !slices.ContainsFunc(g.OfRole(role.Role), in.IsLoaded)}
	for _, r := range role.Replicas {
		if !doesNotFit(in.Model, r) && !r.Extra {
			p.count(r, in.ReplicaHealth(r.Replica), !version.SameTemplate(role.Role, r.target, in.Update))
		}
	}
	p.waitsForPartners = p.Old > 0 && waitsForPartners(in.Model, g, role)
	p.total = min(p.total, max(p.Old, role.Wanted-role.Limits.Partition))
	p.Changed = p.runsOld || !version.SameTemplate(role.Role, previousRevision(in, g, role.Role), in.Update)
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

// previousRevision returns the revision that a role of a group is leaving. In a rollback, that is not the current revision.
func previousRevision(in *input, g *Group, role string) (previous *state.Revision) {
	if current := in.policies.of(role).current; current != in.Update {
		previous = current
	}
	for r := range g.WantedReplicas() {
		if r.Due {
			previous = facts.Newer(previous, r.target)
		}
	}
	return cmp.Or(previous, in.Update)
}

// findDependencies sets the Callers of a role, and the roles that are Missing for it. Only the first changed role of a chain
// waits for new replicas of the others, because those get no requests of the new version before it does.
func findDependencies(in *input, role *Role, all []*Role) {
	p, hasChangedCaller := role.Progress, false
	for _, caller := range all {
		if !slices.Contains(in.coordination.DependsOn[caller.Role], role.Role) {
			continue
		}
		hasChangedCaller = hasChangedCaller || caller.Progress.Changed
		if caller.Progress.runsOld {
			p.Callers = append(p.Callers, caller.Role)
		}
	}
	hasOldTemplate := p.runsOld || in.fallbacks.byRole[role.Role] != nil
	if hasChangedCaller || !hasOldTemplate {
		return
	}
	for _, other := range all {
		if lacksNewReplica(in, other) && in.coordination.Needs(role.Role, other.Role) {
			p.Missing = append(p.Missing, other.Role)
		}
	}
}

// lacksNewReplica reports whether the first whole replica with the new template of a role is still to come.
func lacksNewReplica(in *input, role *Role) bool {
	p := role.Progress
	expectsReplicas := p.runsOld || p.Starting > 0 || in.fallbacks.frozen[role.Role] != nil
	return p.Changed && p.ready == 0 && expectsReplicas
}

// limitSkew lets each role start ceil((ready fraction of the slowest role + maxSkew) x total) replicas.
func limitSkew(all []*Role, maxSkew int) {
	slowest, name := &Progress{total: 1, ready: 1}, ""
	for _, role := range all {
		if p := role.Progress; p.holdsOthers() && p.done()*slowest.total < slowest.done()*p.total {
			slowest, name = p, role.Role
		}
	}
	share, of := 100*slowest.done()+maxSkew*slowest.total, 100*slowest.total
	for _, role := range all {
		role.Progress.limit, role.Progress.Slowest = (share*role.Progress.total+of-1)/of, name
	}
}
