package target

import (
	"maps"
	"math"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
)

// Trial counts the units that have the update revision while it is unproven. Without a limit on them, each Pod that the
// model loses would come back with a revision that may never start.
type Trial struct {
	fallbacks
	// atRisk are the groups that cannot serve unless the update revision works. There may be maxAtRisk of them.
	atRisk    map[*Group]bool
	maxAtRisk int
	// pools has an entry for each pool with a fallback.
	pools map[*Pool]poolTrial
}

type poolTrial struct {
	// room is how many more units of the pool may get the update revision.
	room int
	// safe is how many more of them may get it before their group is at risk.
	safe int
	// hasSpare is true if the pool has an optional replica without nodes.
	hasSpare bool
}

// newTrial returns a trial without any units. groups is the pool of the groups.
func newTrial(found fallbacks, groups *Pool) Trial {
	t := Trial{
		fallbacks: found, atRisk: map[*Group]bool{}, pools: map[*Pool]poolTrial{},
		maxAtRisk: groups.Limits.MaxUnavailable + groups.Limits.MaxSurge,
	}
	if !t.CoversGroups() {
		return t
	}
	if t.NothingServes() {
		// A model that returns from zero has no surge yet, so maxSurge would be taken from the groups that it needs.
		t.maxAtRisk = groups.Limits.MaxUnavailable + groups.Surge
	}
	t.pools[groups] = poolTrial{room: t.maxAtRisk}
	return t
}

// openRole puts the replicas of a role in a group on trial.
func (t *Trial) openRole(f *facts.Model, g *Group, role *Role) {
	p := poolTrial{room: role.Limits.MaxUnavailable, safe: math.MaxInt, hasSpare: slices.ContainsFunc(role.Replicas, (*Replica).IsSpare)}
	// Surge replicas are not counted. If the ordinals that the surge added went to old replicas, others take their place.
	if !slices.ContainsFunc(role.Replicas, func(r *Replica) bool { return r.Surge }) {
		p.room += role.Surge
	}
	if f.View.NeedsRole(g.Observed, g.target, role.Role) {
		p.safe = facts.Count(role.Replicas, func(r *Replica) bool { return !r.Surge && !r.IsSpare() }) - 1
	}
	t.pools[&role.Pool] = p
}

// Allows reports whether one more unit may get the update revision.
func (t *Trial) Allows(u *Unit) bool {
	p, isOnTrial := t.pools[u.Pool]
	if !isOnTrial {
		return true
	}
	addsRisk := p.safe <= 0 && !t.atRisk[u.group]
	if addsRisk && len(t.atRisk) >= t.maxAtRisk {
		return false
	}
	return p.room > 0
}

// Add counts a unit that has or gets the update revision.
func (t *Trial) Add(u *Unit) {
	p, isOnTrial := t.pools[u.Pool]
	if !isOnTrial {
		return
	}
	p.room--
	p.safe--
	if p.safe < 0 {
		t.atRisk[u.group] = true
	}
	t.pools[u.Pool] = p
}

// Clone returns a copy to which units can be added.
func (t *Trial) Clone() Trial {
	c := *t
	c.atRisk, c.pools = maps.Clone(t.atRisk), maps.Clone(t.pools)
	return c
}

// IsAtRisk reports whether a group cannot serve unless the update revision works.
func (t *Trial) IsAtRisk(g *Group) bool { return t.atRisk[g] }

// WouldBeSpare reports whether a replica without nodes would come back as a spare one, and so with the old template.
func (t *Trial) WouldBeSpare(r *Replica) bool {
	return t.pools[r.Pool].hasSpare && !facts.IsScheduled(r.Replica)
}
