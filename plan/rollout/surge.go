// Package rollout resolves a rollout's settings, which can be percentages, into numbers of units. A unit is a
// ServingGroup or, with RoleRollingUpdate, a role replica.
package rollout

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
