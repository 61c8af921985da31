// Package scale selects the units to add or remove when a replica count changes. A unit is a ServingGroup or a role
// replica.
//
// The selection is repeated while the previous selection is still being carried out, and must then select the same
// units. Otherwise more units than necessary would be deleted. For this reason, terminating units are removed before
// other units of the same rank.
//
// Ordinals do not change. If a unit in the middle is removed, its ordinal is free until the next scale-up, which uses
// the lowest free ordinals first. A rollout's surge units have the highest ordinals and are removed first, so that a
// rollout leaves no gaps.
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
	// Surge is true for a unit that a rollout may have added on top of the desired replicas.
	Surge bool
	// Terminating is true if all Pods of the unit are terminating.
	Terminating bool
	Available   bool
	// Down is true for a unit that is not serving requests. It is removed first, even if it is below a partition.
	Down bool
	// Size ranks unavailable groups or role replicas by how much of each is working or about to work. If two of them
	// have the same Cost, the one with the smaller Size is removed first.
	Size int
	// Cost is the sum of its Pods' controller.kubernetes.io/pod-deletion-cost.
	Cost int64
	// Work is the number of open sequences (responses being generated) on the unit. Among otherwise equal units, the
	// least busy is removed first.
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

// compareRemoval orders units by the priority of their removal, so that the unit to remove first sorts first.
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
