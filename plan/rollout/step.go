// Package rollout resolves a rollout's settings, which can be percentages, into numbers of units. A unit is a
// ServingGroup or, with RoleRollingUpdate, a role replica.
package rollout

import (
	"cmp"
	"slices"
)

// Unit is a ServingGroup or role replica that the ModelServing keeps.
type Unit struct {
	Ordinal int
	// Outdated is true if the rollout has to replace the unit. It is false for units below the partition, and for all
	// units while the rollout is paused.
	Outdated  bool
	Available bool
	// ScalingUp is true while role replicas that were added to a serving unit are not Ready. An outdated
	// unit in this state counts as available, and is replaced before other available units.
	ScalingUp bool
}

// Step returns the sorted ordinals of the units to delete now, so that at least minAvailable units stay
// available.
//
// Deprecated: Step deletes every unit that is not available, even one that serves. Use plan.Compute.
func Step(units []Unit, minAvailable int) []int {
	available := 0
	var ordinals []int
	var candidates []Unit
	for _, u := range units {
		serving := u.Available || (u.ScalingUp && u.Outdated)
		if serving {
			available++
		}
		switch {
		case !u.Outdated:
		case serving:
			candidates = append(candidates, u)
		default:
			ordinals = append(ordinals, u.Ordinal)
		}
	}
	slices.SortFunc(candidates, func(a, b Unit) int {
		if a.Available != b.Available {
			if b.Available {
				return -1
			}
			return 1
		}
		return cmp.Compare(b.Ordinal, a.Ordinal)
	})
	for _, u := range candidates[:max(0, min(available-minAvailable, len(candidates)))] {
		ordinals = append(ordinals, u.Ordinal)
	}
	slices.Sort(ordinals)
	return ordinals
}

// Surge returns how many surge units (ServingGroups or role replicas) should exist in addition to the desired replicas.
// current is the present number of surge units, and outdated is the number of units to replace. complete is true once
// all replicas are updated and available. The surge units are kept until then, because a scale-down before that point
// could remove a unit that is being replaced instead of a surge unit.
func Surge(current, maxSurge, outdated int, paused, complete bool) int {
	switch {
	case complete:
		return 0
	case paused, outdated == 0:
		return min(current, maxSurge)
	default:
		return min(max(current, outdated), maxSurge)
	}
}
