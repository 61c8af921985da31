// Package scale selects the units to add and to remove when a number of replicas changes. A unit is a
// ServingGroup or a role replica.
//
// The selection is repeated while the last one is carried out, and must then select the same units.
// Otherwise more units than necessary would be deleted. For this reason terminating units are removed
// before other units of the same rank.
//
// Ordinals do not change. If a unit in the middle is removed, its ordinal is free until the next scale-up,
// which uses the lowest free ordinals first. Surge units of a rollout have the highest ordinals and are
// removed first, so that a rollout leaves no free ordinals.
package scale

import (
	"cmp"
	"slices"
)

// Unit is a ServingGroup or role replica that exists.
type Unit struct {
	Ordinal int
	// Protected is true for units below the partition of a rollout.
	Protected bool
	// Surge is true for units that a rollout may have added to the replicas.
	Surge bool
	// Terminating is true if all Pods of the unit are terminating.
	Terminating bool
	Available   bool
	// Down is true for a unit that answers no requests. It is removed first, even below a partition.
	Down bool
	// Size is how much of an unavailable unit works or is about to. At equal cost, the smaller is removed first.
	Size int
	// Cost is the sum of its Pods' controller.kubernetes.io/pod-deletion-cost.
	Cost int64
	// Work is how many sequences are open on it. Of units that are otherwise equal, the least busy is removed first.
	Work int
}

// Decide returns the ordinals to add and to remove so that the given number of units exists. Both lists
// are sorted, and at least one is empty.
func Decide(units []Unit, replicas int) (add, remove []int) {
	if len(units) <= replicas {
		return lowestFree(units, replicas-len(units)), nil
	}
	return nil, firstToRemove(units, len(units)-replicas)
}

// lowestFree returns the n lowest free ordinals.
func lowestFree(units []Unit, n int) []int {
	if n <= 0 {
		return nil
	}
	taken := make(map[int]bool, len(units))
	for _, u := range units {
		taken[u.Ordinal] = true
	}
	free := make([]int, 0, n)
	for ordinal := 0; len(free) < n; ordinal++ {
		if !taken[ordinal] {
			free = append(free, ordinal)
		}
	}
	return free
}

func firstToRemove(units []Unit, n int) []int {
	sorted := slices.Clone(units)
	slices.SortFunc(sorted, compareRemoval)
	ordinals := make([]int, n)
	for i, u := range sorted[:n] {
		ordinals[i] = u.Ordinal
	}
	slices.Sort(ordinals)
	return ordinals
}

// compareRemoval sorts the units to remove first to the front.
func compareRemoval(a, b Unit) int {
	return cmp.Or(
		falseFirst(!a.Down, !b.Down),
		falseFirst(!a.Down || !a.Terminating, !b.Down || !b.Terminating),
		falseFirst(a.Protected, b.Protected),
		falseFirst(!a.Surge, !b.Surge),
		falseFirst(a.Available, b.Available),
		falseFirst(!a.Terminating, !b.Terminating),
		cmp.Compare(a.Cost, b.Cost),
		cmp.Compare(a.Size, b.Size),
		cmp.Compare(a.Work, b.Work),
		cmp.Compare(b.Ordinal, a.Ordinal),
	)
}

func falseFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	default:
		return 1
	}
}
