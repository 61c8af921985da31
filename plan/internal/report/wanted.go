package report

import (
	"slices"

	"k8s.io/utils/cpuset"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/target"
)

// maxWanted limits the number of entries in status.turn.wanted. A typical model has one or two entries for each role.
const maxWanted = 100

// wantedReplicas returns status.turn.wanted, which tells the control plane which replicas a swapped model needs. The
// list includes the replicas that already have nodes, so it is still correct right after a Pod has failed, and does not
// change when an urgent Pod is created or scheduled.
func wantedReplicas(o *arbiter.Outcome) (wanted []workloadv1alpha1.WantedReplicas) {
	// The first pass merges the role replicas within each group, and the second pass merges the groups.
	type inGroup struct {
		group int
		entry workloadv1alpha1.WantedReplicas
	}
	var replicas ordinalsBy[inGroup]
	for _, u := range o.SchedulingUnits() {
		for _, r := range u.Replicas {
			if r.Target() != nil && !hasReplacement(o, u.Group, r) {
				entry := workloadv1alpha1.WantedReplicas{
					Role: r.Role, Workers: int32(r.Target().Workers(r.Role)), Optional: u.IsOptional, Additional: u.IsAdditional,
				}
				replicas.add(inGroup{u.Group.Ordinal, entry}, r.Ordinal)
			}
		}
	}
	var groups ordinalsBy[workloadv1alpha1.WantedReplicas]
	for _, key := range replicas.keys {
		entry := key.entry
		entry.Replicas = replicas.ranges(key)
		groups.add(entry, key.group)
	}
	for _, entry := range groups.keys[:min(len(groups.keys), maxWanted)] {
		entry.Groups = groups.ranges(entry)
		wanted = append(wanted, entry)
	}
	return wanted
}

// ChangesWanted reports whether a new status replaces the published status.turn.wanted with a different list. It
// returns false on a cold start, which has no earlier list.
func ChangesWanted(before, after *workloadv1alpha1.TurnStatus) bool {
	return before != nil && after != nil && !slices.Equal(before.Wanted, after.Wanted)
}

// hasReplacement reports whether a replacement replica is waiting to take over from a role replica or its group. In
// that case, status.turn.wanted lists only the replacement, because the model would otherwise claim capacity for both
// once the original Pods are evicted.
func hasReplacement(o *arbiter.Outcome, g *arbiter.Group, r *target.Replica) bool {
	if len(o.Replacements) == 0 {
		return false
	}
	replaces := func(other, u *target.Unit) bool {
		return other != u && other.IsPendingReplacement() && other.Pool == u.Pool && other.Position == u.Position
	}
	return slices.ContainsFunc(o.Groups, func(other *arbiter.Group) bool { return other.Wanted && replaces(&other.Unit, &g.Unit) }) ||
		slices.ContainsFunc(slices.Collect(g.WantedReplicas()), func(other *target.Replica) bool { return replaces(&other.Unit, &r.Unit) })
}

// ordinalsBy collects ordinals by key, and keeps the keys in the order in which they were added.
type ordinalsBy[K comparable] struct {
	keys     []K
	ordinals map[K][]int
}

func (b *ordinalsBy[K]) add(key K, ordinal int) {
	if b.ordinals == nil {
		b.ordinals = map[K][]int{}
	}
	if b.ordinals[key] == nil {
		b.keys = append(b.keys, key)
	}
	b.ordinals[key] = append(b.ordinals[key], ordinal)
}

// ranges formats a key's ordinals like a Linux CPU list, such as "0-2,5".
func (b *ordinalsBy[K]) ranges(key K) string { return cpuset.New(b.ordinals[key]...).String() }
