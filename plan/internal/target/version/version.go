// Package version answers which revision each unit of a pool gets by the user's settings: the template, the pause and the
// partition. Pool.revisionFor is the rule, and Pool.chooseForStandIn the exception for stand-ins.
//
// Two revisions have names. The update revision is that of the spec. The current revision is the one that the rollout
// leaves. A revision that is neither, such as a canary that the user took back, is withdrawn.
//
// Where the answer is the update revision and that is not safe yet, ../revisions.go replaces it by one that works.
package version

import (
	"cmp"

	"github.com/gangway-serving/gangway/plan/internal/target/position"
	"github.com/gangway-serving/gangway/plan/state"
)

// Pool is the ServingGroups of a model, or the replicas of a role in one group.
type Pool struct {
	// Role is "" for ServingGroups.
	Role string
	// Current is nil for role replicas that only follow their group.
	Update, Current *state.Revision
	Paused          bool
	// Partition protects the positions below it. With IsShare it comes from a percentage, and protects that many units with
	// the current revision, whatever their positions are.
	Partition int
	IsShare   bool
	// Surge is the number of units that the rollout has added.
	Surge int
	// UpdateIsSafe is true if the update revision is proven, and no roleCoordination orders its rollout.
	UpdateIsSafe bool
}

// Origin is what is known of the revision of a unit before this plan.
type Origin struct {
	// Pinned is true if the unit has Pods that determine its revision. Outdated is true if they lack the update revision.
	Pinned, Outdated bool
	// Own is the revision that the unit has, or had before it lost its Pods. It is nil for a new unit, and if it is unknown.
	Own *state.Revision
	// Default is what the unit gets if nothing holds it back. For a group that is the update revision, and for a role
	// replica the revision of its group.
	Default *state.Revision
}

// Unit is a ServingGroup or role replica.
type Unit struct {
	Origin
	position.Place
	// Counts is false for a unit that is no part of any share, for example because scaling removes it.
	Counts bool
}

// Choice is the answer for one unit.
type Choice struct {
	// Revision is what new Pods of the unit get. It is nil if the unit must keep a revision that is unknown.
	Revision *state.Revision
	// Protected is true if the partition keeps the rollout from the unit, and Due if the rollout has to replace it.
	Protected, Due bool
}

// Decision has the answers for a pool.
type Decision struct {
	// LacksShare is true if fewer units have the current revision than a percentage asks for. The next unit that loses its
	// Pods then gets the current revision.
	LacksShare bool

	pool  *Pool
	units []Unit
	// inShare tells for each unit whether a percentage protects it.
	inShare []bool
}

// Decide chooses the revisions of units. A share prefers those that come first.
func Decide(p *Pool, units []Unit) Decision {
	d := Decision{pool: p, units: units}
	if p.IsShare {
		d.inShare, d.LacksShare = p.selectShare(units)
	}
	return d
}

// Of returns the choice for units[i].
func (d *Decision) Of(i int) Choice {
	p, u := d.pool, &d.units[i]
	isProtected := u.Position < p.Partition
	if p.IsShare {
		isProtected = d.inShare[i]
	}
	isHeld := isProtected || p.Paused
	choice := Choice{Revision: p.revisionFor(u, isProtected), Protected: isProtected, Due: u.Pinned && u.Outdated && !isHeld}
	if !u.IsStandIn() {
		return choice
	}
	for j := range d.units {
		if isReplacedBy(&d.units[j], u) {
			return p.chooseForStandIn(u, &d.units[j], choice, d.Of(j))
		}
	}
	return choice
}

// revisionFor returns the revision for the new Pods of a unit. The first case that applies decides.
func (p *Pool) revisionFor(u *Unit, isProtected bool) *state.Revision {
	switch {
	case u.Pinned && u.Outdated:
		// A unit never mixes revisions. Until the rollout replaces all of it, a lost Pod comes back like the others.
		return u.Own
	case u.Pinned:
		// The unit is updated already. Neither a pause nor a higher partition rolls it back.
		return p.Update
	case isProtected && p.IsShare:
		// A percentage is a share of the current revision, so a withdrawn revision does not come back.
		return p.currentFor(u)
	case isProtected || p.Paused:
		// A unit that is held back gets the revision that it had. A new one gets the current revision.
		return cmp.Or(u.Own, p.currentFor(u))
	default:
		return u.Default
	}
}

// currentFor returns the current revision. If the unit's default has the same template it returns that instead, so that a
// group has no more revisions than necessary.
func (p *Pool) currentFor(u *Unit) *state.Revision {
	if p.Current == nil || SameTemplate(p.Role, u.Default, p.Current) {
		return u.Default
	}
	return p.Current
}

func isReplacedBy(u, standIn *Unit) bool {
	return (u.Pinned || u.Counts) && !u.Extra && u.Position == standIn.Position
}

// chooseForStandIn lets a stand-in follow the drained unit, so that a drain neither spreads a revision nor depends on an
// unproven one. A stand-in is not due before it has taken over.
func (p *Pool) chooseForStandIn(standIn, holder *Unit, own, drained Choice) Choice {
	choice := Choice{Protected: drained.Protected}
	switch {
	case standIn.Pinned:
		choice.Revision = own.Revision
	case drained.Due && p.UpdateIsSafe:
		// The rollout would replace the stand-in anyway, and the model would load twice.
		choice.Revision = p.Update
	case !holder.Pinned && !p.UpdateIsSafe && !drained.Protected:
		// All Pods of the holder terminate, so it would itself come back with the update revision.
		choice.Revision = cmp.Or(holder.Own, drained.Revision)
	default:
		choice.Revision = cmp.Or(drained.Revision, own.Revision)
	}
	return choice
}

// SameTemplate reports whether two revisions have the same template for a role or, with "", for a whole group.
func SameTemplate(role string, a, b *state.Revision) bool {
	if a == b {
		return true
	}
	if role == "" || a == nil || b == nil {
		return false
	}
	return a.Matches(role, b.Hash, b.Template.RoleHashes[role])
}
