// Package version chooses the revision of each unit (a ServingGroup or role replica) according to the user's settings:
// the template, the pause and the partition. Pool.revisionFor is the main rule, and Pool.chooseForReplacement is the
// exception for replacement replicas.
//
// The update revision matches the spec, and the current revision is the revision that the rollout is leaving. Any other
// revision, such as a canary that the user reverted, is withdrawn.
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
	// Role is the name of the role, or "" if the pool consists of ServingGroups.
	Role string
	// Update is the revision that matches the spec, and Current is the revision that the rollout is leaving. Current is
	// nil for role replicas that only follow their group.
	Update, Current *state.Revision
	Paused          bool
	// Partition is the number of lowest positions that the rollout does not update. With IsPercentage, it is instead
	// the number of ServingGroups or role replicas that keep the current revision, regardless of their positions.
	Partition    int
	IsPercentage bool
	// Surge is the number of units that the rollout has added.
	Surge int
	// UpdateIsSafe is true if the update revision has already served successfully (it is proven), its weights are
	// downloaded, and no roleCoordination orders its rollout.
	UpdateIsSafe bool
}

// Origin is what is known about a group's or role replica's revision before this plan.
type Origin struct {
	// Pinned is true if the unit has Pods that determine its revision. Outdated is true if they do not match the update revision.
	Pinned, Outdated bool
	// Queued is true if all Pods of a ServingGroup are waiting for quota.
	Queued bool
	// Empty is true if a ServingGroup has no Pods because all of its roles are scaled to zero.
	Empty bool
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
	// Counts is true if a percentage partition can protect the unit. It is false, for example, for a unit that a
	// scale-down removes.
	Counts bool
}

// Choice is the revision that Decide chose for one group or role replica, and how the rollout treats it.
type Choice struct {
	// Revision is the revision for the new Pods of the group or role replica. It is nil if the group or replica must
	// keep its revision, and that revision is unknown.
	Revision *state.Revision
	// Protected is true if the partition excludes the unit from the rollout. Due is true if the rollout has to replace it.
	Protected, Due bool
}

// Decision contains the revisions that Decide chose for a model's groups, or for the replicas of a role. The Of method
// returns the result for one group or replica.
type Decision struct {
	// BelowPercentage is true if fewer units have the current revision than a percentage partition requires.
	BelowPercentage bool

	pool  *Pool
	units []Unit
	// protected records, for each element of units, whether a percentage partition excludes it from the rollout.
	protected []bool
}

// Decide chooses the revision of each group or role replica in a pool. If the partition is a percentage, it prefers to
// protect the groups or role replicas that come first in the units argument.
func Decide(p *Pool, units []Unit) Decision {
	d := Decision{pool: p, units: units}
	if p.IsPercentage {
		d.protected, d.BelowPercentage = p.selectProtected(units)
	}
	return d
}

// Of returns the Choice for the i-th unit that was passed to Decide.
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
		// A percentage partition protects only the current revision, so a withdrawn revision does not come back.
		return p.currentFor(u)
	case isProtected || p.Paused:
		// The unit gets the revision that it had. A new unit gets the current revision.
		return cmp.Or(u.Own, p.currentFor(u))
	default:
		return u.Default
	}
}

// currentFor returns the revision that the rollout is leaving. It returns u.Default instead if there is no such
// revision, or if both have the same template, so that a group has no more revisions than necessary.
func (p *Pool) currentFor(u *Unit) *state.Revision {
	if p.Current == nil || SameTemplate(p.Role, u.Default, p.Current) {
		return u.Default
	}
	return p.Current
}

func isReplacedBy(u, replacement *Unit) bool {
	return (u.Pinned || u.Counts) && !u.Extra && u.Position == replacement.Position
}

// chooseForReplacement chooses a replacement replica's revision. The replacement follows the original (holder), so that
// a node drain neither spreads a revision nor depends on an unproven revision. A replacement is not due for an update
// until it has taken over.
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

// SameTemplate reports whether two revisions have the same template for a role or, if role is "", for the whole group.
func SameTemplate(role string, a, b *state.Revision) bool {
	if a == b {
		return true
	}
	if role == "" || a == nil || b == nil {
		return false
	}
	return a.Matches(role, b.Hash, b.Template.RoleHashes[role])
}
