// Package version chooses each unit's revision according to the user's settings: the template, the pause and the partition.
// Pool.revisionFor is the main rule, and Pool.chooseForReplacement is the exception for replacement replicas.
//
// The update revision matches the spec, and the current revision is the one that the rollout is leaving. Any other revision, such as
// a canary that the user reverted, is withdrawn.
//
// If the update revision is not safe to use yet, ../gates.go overrides the choice.
package version

import (
	"cmp"

	"github.com/gangway-serving/gangway/plan/internal/target/position"
	"github.com/gangway-serving/gangway/plan/state"
)

// Pool describes the ServingGroups of a model, or the replicas of one role in one group.
type Pool struct {
	// Role is "" for ServingGroups.
	Role string
	// Current is nil for role replicas that only follow their group.
	Update, Current *state.Revision
	Paused          bool
	// Partition protects the positions below it. With IsPercentage, it protects that many units with the current revision instead,
	// regardless of their positions.
	Partition    int
	IsPercentage bool
	// Surge is the number of units that the rollout has added.
	Surge int
	// UpdateIsSafe is true if the update revision is proven, its weights are downloaded, and no roleCoordination orders its rollout.
	UpdateIsSafe bool
}

// Origin is what is known about a unit's revision before this plan.
type Origin struct {
	// Pinned is true if the unit has Pods that determine its revision. Outdated is true if they do not match the update revision.
	Pinned, Outdated bool
	// Queued is true if all Pods of a ServingGroup are waiting for quota.
	Queued bool
	// Own is the revision that the unit has, or had before it lost its Pods. It is nil if the unit is new or the revision is unknown.
	Own *state.Revision
	// Default is the revision that the unit gets without a pause or a partition. For a group it is the update revision, and for a role
	// replica it is the group's revision.
	Default *state.Revision
}

// Unit is a ServingGroup or role replica.
type Unit struct {
	Origin
	position.Slot
	// Counts is false if a percentage must not protect the unit, for example because a scale-down removes it.
	Counts bool
}

// Choice is the result for one unit.
type Choice struct {
	// Revision is the revision for the unit's new Pods. It is nil if the unit must keep a revision that is unknown.
	Revision *state.Revision
	// Protected is true if the partition excludes the unit from the rollout. Due is true if the rollout has to replace it.
	Protected, Due bool
}

// Decision is the result for a pool.
type Decision struct {
	// BelowPercentage is true if fewer units have the current revision than a percentage requires.
	BelowPercentage bool

	pool  *Pool
	units []Unit
	// protected records which units a percentage protects.
	protected []bool
}

// Decide chooses the revisions of a pool's units. A percentage prefers to protect the units that come first.
func Decide(p *Pool, units []Unit) Decision {
	d := Decision{pool: p, units: units}
	if p.IsPercentage {
		d.protected, d.BelowPercentage = p.selectProtected(units)
	}
	return d
}

// Of returns the choice for units[i].
func (d *Decision) Of(i int) Choice {
	p, u := d.pool, &d.units[i]
	isProtected := u.Position < p.Partition
	if p.IsPercentage {
		isProtected = d.protected[i]
	}
	isExcluded := isProtected || p.Paused
	choice := Choice{Revision: p.revisionFor(u, isProtected), Protected: isProtected, Due: u.Pinned && u.Outdated && !isExcluded}
	if !u.IsPendingReplacement() {
		return choice
	}
	for j := range d.units {
		if isReplacedBy(&d.units[j], u) {
			return p.chooseForReplacement(u, &d.units[j], choice, d.Of(j))
		}
	}
	return choice
}

// revisionFor returns the revision for a unit's new Pods.
func (p *Pool) revisionFor(u *Unit, isProtected bool) *state.Revision {
	switch {
	case u.Pinned && u.Outdated:
		// A unit never mixes revisions. Until the rollout replaces the whole unit, a lost Pod comes back like the others.
		return u.Own
	case u.Pinned:
		// The unit is already updated. Neither a pause nor a higher partition rolls it back.
		return p.Update
	case isProtected && p.IsPercentage:
		// A percentage protects only the current revision, so a withdrawn revision does not come back.
		return p.currentFor(u)
	case isProtected || p.Paused:
		// The unit gets the revision that it had. A new unit gets the current revision.
		return cmp.Or(u.Own, p.currentFor(u))
	default:
		return u.Default
	}
}

// currentFor returns the current revision. It returns the unit's default instead if that has the same template, so that a group has
// no more revisions than necessary.
func (p *Pool) currentFor(u *Unit) *state.Revision {
	if p.Current == nil || SameTemplate(p.Role, u.Default, p.Current) {
		return u.Default
	}
	return p.Current
}

func isReplacedBy(u, replacement *Unit) bool {
	return (u.Pinned || u.Counts) && !u.Extra && u.Position == replacement.Position
}

// chooseForReplacement makes a replacement replica follow the original, so that a node drain neither spreads a revision nor depends
// on an unproven one. A replacement is not due until it has taken over.
func (p *Pool) chooseForReplacement(replacement, holder *Unit, own, original Choice) Choice {
	choice := Choice{Protected: original.Protected}
	switch {
	case replacement.Pinned:
		choice.Revision = own.Revision
	case original.Due && p.UpdateIsSafe:
		// The rollout would otherwise replace the new unit right away, and the model would load twice.
		choice.Revision = p.Update
	case !holder.Pinned && !p.UpdateIsSafe && !original.Protected:
		// All of the original's Pods are terminating, so the choice for it is already the update revision.
		choice.Revision = cmp.Or(holder.Own, original.Revision)
	default:
		choice.Revision = cmp.Or(original.Revision, own.Revision)
	}
	return choice
}

// SameTemplate reports whether two revisions have the same template for a role or, for "", the whole group.
func SameTemplate(role string, a, b *state.Revision) bool {
	if a == b {
		return true
	}
	if role == "" || a == nil || b == nil {
		return false
	}
	return a.Matches(role, b.Hash, b.Template.RoleHashes[role])
}
