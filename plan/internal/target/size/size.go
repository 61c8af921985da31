// Package size decides how many ServingGroups a model has, or how many replicas a role has in one group, and which
// positions are added or removed. The number is the count in the spec plus the rollout's surge. A unit is one such
// group or role replica. Package scale orders the units that are otherwise equal.
package size

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/scale"
)

// Pool describes the ServingGroups of a model, or the replicas of one role in one group.
type Pool struct {
	// Wanted is the number of groups or role replicas in the spec.
	Wanted int
	// Surge is how many units the rollout has added so far, and MaxSurge is how many it can add.
	Surge, MaxSurge int
	// Halted is true while the rollout cannot take a step. The surge must not grow then.
	Halted bool
	// Held is true while the rollout is held because the update revision fails requests.
	Held bool
	// YieldsSurge is true if an old replica needs the capacity that the surge of a held rollout occupies. The whole
	// surge is removed, because only the scheduler knows which nodes would help.
	YieldsSurge bool
	// Settled is true if the units that would remain without the surge are as available as they can be. The surge then
	// ends, unless a unit is still due for an update or a paused rollout needs the surge for its model names.
	Settled bool
	// Partition is the number of lowest positions that the rollout does not update. With IsPercentage, it is instead
	// the number of units that keep the current revision.
	Partition    int
	IsPercentage bool
	// PrefersUpdated is true if a scale-down removes outdated units first, to preserve the rollout's progress.
	PrefersUpdated bool
	// Reserved lists the positions to fill first if they are free. The lowest free positions follow.
	Reserved []int
}

// Unit is a ServingGroup or role replica that has Pods and counts toward its pool's size.
type Unit struct {
	Position int
	// Health is the first criterion in a scale-down. The least healthy units are removed first, even below a partition.
	Health facts.Health
	// Unresponsive is true if the unit does not respond to the Gateway. It is removed right after the units that are down.
	Unresponsive bool
	// FailsRequests is true if the unit's revision fails requests that an older revision serves. The unit is removed as
	// early as an unresponsive unit.
	FailsRequests bool
	// Work is the number of sequences that the Gateway has in flight on the unit.
	Work int
	// Available is true if all of the unit's Pods are Ready. Terminating is true if all of them are terminating.
	Available, Terminating bool
	// ScaledDown is true if the unit is terminating because an earlier plan removed it from the pool.
	ScaledDown bool
	// Progress ranks unavailable groups or role replicas by how much of each is working, or is about to work. A
	// scale-down prefers to keep those with higher values.
	Progress int
	// Cost is the sum of the deletion costs of the unit's Pods.
	Cost int64
	// Outdated is true if the unit does not have the update revision. Due is true if the rollout will replace it.
	Outdated, Due bool
	// HasCurrent is true if the unit has the revision that the rollout is leaving, so that a percentage partition can
	// protect it.
	HasCurrent bool
	// Kind identifies the set of model names that the group or role replica serves. It is set only if those names must
	// remain available. A scale-down keeps one group or replica for each value of Kind.
	Kind string
}

// These tiers rank groups or role replicas by health. A scale-down removes everything in one tier before it removes
// anything from the next.
const (
	tierDown = iota
	tierUnresponsive
	tierUnready
	tierFresh
	tierStable
)

func (u Unit) tier() int {
	switch {
	case u.Health == facts.Down:
		return tierDown
	case u.Unresponsive, u.FailsRequests:
		return tierUnresponsive
	case u.Health == facts.Unready:
		return tierUnready
	case u.Health == facts.Fresh:
		return tierFresh
	default:
		return tierStable
	}
}

// Change lists the positions or ordinals that are added to and removed from a pool. Both lists are sorted.
type Change struct{ Add, Remove []int }

// Adds reports whether the change adds the position or ordinal n to the pool.
func (c Change) Adds(n int) bool {
	_, found := slices.BinarySearch(c.Add, n)
	return found
}

// Removes reports whether n is in Remove.
func (c Change) Removes(n int) bool {
	_, found := slices.BinarySearch(c.Remove, n)
	return found
}

// Decide returns a pool's new surge, and the positions to add and remove so that the pool has p.Wanted + surge groups
// or role replicas. units describes the existing groups or replicas.
func Decide(p Pool, units []Unit) (surge int, change Change) {
	decide := decideRolling
	// If only a single Pod (a suspect) fails requests, the other new units work, so the surge ends only to free that
	// Pod's GPUs.
	if p.Held || p.YieldsSurge && slices.ContainsFunc(units, func(u Unit) bool { return u.FailsRequests }) {
		decide = decideHeld
	}
	surge, change = decide(p, units)
	change.Add = p.reservedFirst(units, change.Add)
	return surge, change
}

// reservedFirst returns the positions to add, as many as the lowest argument contains. That argument lists the lowest
// free positions, but the free positions in p.Reserved are taken before them.
func (p Pool) reservedFirst(units []Unit, lowest []int) (positions []int) {
	if len(p.Reserved) == 0 {
		return lowest
	}
	taken := sets.New[int]()
	for _, u := range units {
		taken.Insert(u.Position)
	}
	for _, n := range slices.Concat(p.Reserved, lowest) {
		if len(positions) < len(lowest) && !taken.Has(n) {
			positions = append(positions, n)
			taken.Insert(n)
		}
	}
	slices.Sort(positions)
	return positions
}

// decideRolling implements Decide for a pool without a held rollout.
func decideRolling(p Pool, units []Unit) (surge int, change Change) {
	isDue := func(u Unit) bool { return u.Due }
	due := countKept(units, Change{}, isDue)
	surge = rollout.Surge(p.Surge, p.MaxSurge, due, p.Halted, due == 0 && p.Settled)
	surge = max(surge, p.surgeForNames(units))
	if surge <= p.Surge && len(units) == p.Wanted+surge {
		return surge, Change{}
	}

	switch {
	case surge == 0 && p.Surge == 0:
		return 0, p.resize(units, p.Wanted)
	case len(units) <= p.Wanted+p.Surge || due == 0:
		return surge, p.resizeSurgeFirst(units, p.Wanted+surge)
	case !p.hasExcess(units) && slices.ContainsFunc(units, func(u Unit) bool { return u.ScaledDown }):
		// An earlier plan selected the units to remove and kept the surge. Only that plan had the Gateway's report, so its decision
		// stands while those units drain.
		return surge, p.resize(units, p.Wanted+surge)
	}
	// The pool was scaled down during a rollout. If that removes all units that are due for an update, the surge is no
	// longer needed.
	if withoutSurge := p.resize(units, p.Wanted); countKept(units, withoutSurge, isDue) == 0 {
		return 0, withoutSurge
	}
	return surge, p.resize(units, p.Wanted+surge)
}

// surgeForNames returns how much of its existing surge a halted rollout needs to keep one unit of each Kind.
// Without the surge, a model with a single replica would lose either its old name or its new name. A unit that is down
// counts too, because it can recover, whereas a surge that has ended does not return until the rollout continues.
func (p Pool) surgeForNames(units []Unit) int {
	// After an undo, the surge might be all that is left of the withdrawn revision, whose names are no longer wanted.
	isLeftToUpdate := func(u Unit) bool { return u.Outdated && (u.HasCurrent || u.Position < p.Wanted) }
	if !p.Halted || !slices.ContainsFunc(units, isLeftToUpdate) {
		return 0
	}
	kinds := sets.New[string]()
	for _, u := range units {
		if u.Kind != "" && !u.ScaledDown {
			kinds.Insert(u.Kind)
		}
	}
	return max(0, min(p.Surge, p.MaxSurge, kinds.Len()-p.Wanted))
}

// hasExcess reports whether the count in the spec was lowered by more than the number of units that are already terminating. The end
// of a surge does not count.
func (p Pool) hasExcess(units []Unit) bool {
	return facts.Count(units, func(u Unit) bool { return !u.Terminating }) > p.Wanted+p.Surge
}

// ChoosesAmongLoaded reports whether a scale-down removes some working groups or replicas and keeps others. The
// Gateway's report on the servers' load matters only in that case.
func (p Pool) ChoosesAmongLoaded(units []Unit, change Change) bool {
	if !p.hasExcess(units) {
		return false
	}
	isLoaded := func(u Unit) bool { return u.Health > facts.Down }
	kept := countKept(units, change, isLoaded)
	return kept > 0 && kept < facts.Count(units, isLoaded)
}

// byTier contains the candidates for removal in a scale-down, indexed by health tier.
type byTier [tierStable + 1][]scale.Unit

// candidates converts the units to the input of package scale, grouped by health tier. n is the number of units that
// will remain. A percentage partition protects the best units with the current revision.
func (p Pool) candidates(units []Unit, n int) (all byTier) {
	var bestOfKinds []func(Unit) bool
	for _, kind := range p.sparedKinds(units, max(n, p.Wanted)) {
		bestOfKinds = append(bestOfKinds, p.best(units, 1, func(u Unit) bool { return u.Kind == kind }))
	}
	inPartition := func(u Unit) bool { return u.Position < p.Partition }
	switch canaries := len(bestOfKinds) - 1; {
	case canaries > 0 && p.Partition+canaries > p.Wanted: // The partition would leave no position for the canaries.
		inPartition = func(Unit) bool { return false }
	case p.IsPercentage:
		inPartition = p.best(units, p.Partition, func(u Unit) bool { return u.HasCurrent })
	}
	for _, u := range units {
		tier, isSpared := u.tier(), slices.ContainsFunc(bestOfKinds, func(isBest func(Unit) bool) bool { return isBest(u) })
		// A unit that has served for less than minReadySeconds already serves its model names, so it is kept like a
		// stable unit unless it would be the only unit left.
		if isSpared && tier == tierFresh && n > 1 {
			tier = tierStable
		}
		all[tier] = append(all[tier], p.candidate(u, isSpared || inPartition(u)))
	}
	return all
}

// sparedKinds returns the values of Unit.Kind for which a scale-down keeps one working group or role replica, with the
// updated kind first. The list has at most n entries, except that two are always allowed, for the updated kind and one
// outdated kind.
func (p Pool) sparedKinds(units []Unit, n int) (kinds []string) {
	for _, isOutdated := range []bool{false, true} {
		for _, u := range units {
			if u.Outdated == isOutdated && u.Kind != "" && u.Health > facts.Down && !slices.Contains(kinds, u.Kind) {
				kinds = append(kinds, u.Kind)
			}
		}
	}
	return kinds[:min(len(kinds), max(2, n))]
}

// best returns a predicate that selects, among the units that match isOfKind, the n units that a scale-down would
// remove last.
func (p Pool) best(units []Unit, n int, isOfKind func(Unit) bool) func(Unit) bool {
	var ofKind byTier
	for _, u := range units {
		if isOfKind(u) {
			ofKind[u.tier()] = append(ofKind[u.tier()], p.candidate(u, false))
		}
	}
	beyond := ofKind.resize(n)
	return func(u Unit) bool { return isOfKind(u) && !beyond.Removes(u.Position) }
}

func (p Pool) candidate(u Unit, isProtected bool) scale.Unit {
	c := scale.Unit{
		Ordinal: u.Position, Protected: isProtected, Down: u.Health == facts.Down,
		Available: u.Available, Terminating: u.Terminating, Cost: u.Cost, Size: 2 * u.Progress, Work: u.Work,
	}
	// Progress counts double, so that the revision only breaks ties between units with equal progress.
	if p.PrefersUpdated && !c.Down && !u.Outdated && !u.FailsRequests {
		c.Size++
	}
	return c
}

// resize returns the positions to add or remove so that the pool has n units.
func (p Pool) resize(units []Unit, n int) Change { return p.candidates(units, n).resize(n) }

func (candidates byTier) resize(n int) (change Change) {
	all := slices.Concat(candidates[:]...)
	excess := len(all) - n
	if excess <= 0 {
		change.Add, _ = scale.Decide(all, n)
		return change
	}
	for _, equals := range candidates {
		_, removed := scale.Decide(equals, max(0, len(equals)-excess))
		change.Remove = append(change.Remove, removed...)
		excess -= len(removed)
	}
	slices.Sort(change.Remove)
	return change
}

// resizeSurgeFirst is like resize, but removes the surge positions first, so that a rollout leaves no gap in the
// ordinals. It returns the result of resize instead if that result keeps healthier units.
func (p Pool) resizeSurgeFirst(units []Unit, n int) Change {
	candidates := p.candidates(units, n)
	all := slices.Concat(candidates[:]...)
	for i := range all {
		all[i].Surge, all[i].Down = all[i].Ordinal >= p.Wanted, false
	}
	var surgeFirst Change
	surgeFirst.Add, surgeFirst.Remove = scale.Decide(all, n)
	healthiest := candidates.resize(n)

	keepsFewer := func(is func(Unit) bool) bool {
		return countKept(units, surgeFirst, is) < min(p.Wanted, countKept(units, healthiest, is))
	}
	for tier := tierUnresponsive; tier <= tierStable; tier++ {
		if keepsFewer(func(u Unit) bool { return u.tier() >= tier }) {
			return healthiest
		}
	}
	if keepsFewer(func(u Unit) bool { return u.Available }) {
		return healthiest
	}
	return surgeFirst
}

// countKept counts the units that match a predicate and remain after a change.
func countKept(units []Unit, change Change, is func(Unit) bool) (n int) {
	for _, u := range units {
		if is(u) && !change.Removes(u.Position) {
			n++
		}
	}
	return n
}
