package scaling

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/autoscale"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
)

// division says how a rollout divides the replicas of a target between the earlier revisions and the update revision.
// It ignores the errors of malformed limits: the planner reports them, and changes nothing.
type division struct {
	// earlier and update are the replicas that exist.
	earlier, update int
	// hasEarlierCanary says that the earlier ones have several revisions. The status shows that only for ServingGroups.
	hasEarlierCanary bool
	// wanted is the number in the spec. Those that exist beyond it are a surge.
	wanted int
	// pools is the number of ServingGroups for the replicas of a role, and else 1. Each pool gets as many replicas as the others.
	pools int
	// partition returns that of a pool of some size. isShare says that it is a percentage.
	partition func(replicas int) int
	isShare   bool
	// While a rollout is paused or unproven, added replicas get an earlier revision.
	paused, unproven bool
}

// groupDivision returns the division of the ServingGroups.
func groupDivision(ms *workloadv1alpha1.ModelServing) division {
	status, strategy := &ms.Status, ms.Spec.RolloutStrategy
	return division{
		earlier: int(max(0, status.Replicas-status.UpdatedReplicas)), update: int(status.UpdatedReplicas),
		wanted: int(ptr.Deref(ms.Spec.Replicas, 1)), pools: 1,
		hasEarlierCanary: status.CurrentReplicas > 0 && status.CurrentReplicas+status.UpdatedReplicas < status.Replicas,
		partition: func(replicas int) int {
			limits, _ := rollout.GroupLimits(&ms.Spec, replicas)
			return limits.Partition
		},
		isShare: strategy != nil && strategy.RollingUpdateConfiguration != nil && isPercentage(strategy.RollingUpdateConfiguration.Partition),
		paused:  rollout.IsPaused(&ms.Spec), unproven: status.FallbackRevision != "",
	}
}

// roleDivision returns the division of the replicas of a role under RoleRollingUpdate, and whether the rollout changes the role.
func roleDivision(ms *workloadv1alpha1.ModelServing, status workloadv1alpha1.RoleStatus, wanted int) (_ division, isChanged bool) {
	role := &workloadv1alpha1.Role{}
	if i := slices.IndexFunc(ms.Spec.Template.Roles, func(r workloadv1alpha1.Role) bool { return r.Name == status.Name }); i >= 0 {
		role = &ms.Spec.Template.Roles[i]
	}
	d := division{
		earlier: int(max(0, status.Replicas-status.UpdatedReplicas)), update: int(status.UpdatedReplicas),
		wanted: wanted, pools: max(1, int(ptr.Deref(ms.Spec.Replicas, 1))),
		partition: func(replicas int) int {
			limits, _ := rollout.RoleLimits(role, replicas)
			return limits.Partition
		},
		isShare: isPercentage(role.Partition), paused: rollout.IsPaused(&ms.Spec), unproven: status.FallbackRevision != "",
	}
	current, update := names.RevisionHash(ms.Name, status.CurrentRevision), names.RevisionHash(ms.Name, ms.Status.UpdateRevision)
	return d, d.earlier > 0 || current != "" && current != update
}

func isPercentage(partition *intstr.IntOrString) bool {
	return partition != nil && partition.Type == intstr.String
}

func (d division) hasBoth() bool { return d.earlier > 0 && d.update > 0 }

func (d division) poolSize(replicas int) int { return (replicas + d.pools - 1) / d.pools }

// leastWith returns the lowest number of replicas that gives each pool a size.
func (d division) leastWith(size int) int { return (size-1)*d.pools + 1 }

// leastForBoth returns the lowest number of replicas at which the partition gives some to both revisions, or 0 if there is none.
func (d division) leastForBoth() int {
	const largestPool = 100 // That is the size that 99% needs.
	ofOne := d.partition(1)
	if ofOne == 0 || d.paused {
		return 0
	}
	for size := ofOne + 1; size <= ofOne+largestPool; size++ {
		if d.partition(size) < size {
			return d.leastWith(size)
		}
	}
	return 0
}

// divide is autoscale.Split.Divide. It starts from the replicas that exist, because neither a pause nor a higher partition rolls
// any back.
func (d division) divide(replicas int) [autoscale.Sides]float64 {
	size := d.poolSize(replicas)
	all, protected := size*d.pools, min(size, d.partition(size))*d.pools
	existing := d.earlier + d.update
	surge := max(0, existing-d.poolSize(d.wanted)*d.pools)
	if all >= existing-surge {
		all += surge // It serves beside the replicas that are added.
	}
	var earlier, update int
	switch added := all - existing; {
	case added < 0:
		earlier, update = d.shrinkTo(all, protected)
	case d.paused:
		earlier, update = d.earlier+added, d.update
	case existing == 0: // The model sleeps.
		earlier, update = protected, all-protected
	case d.unproven || d.update == 0:
		update = max(d.update, min(1, all-protected))
		earlier = all - update
	case d.isShare:
		earlier = max(d.earlier, min(protected, d.earlier+added))
		update = all - earlier
	default:
		earlier = d.earlier + max(0, protected-(existing-surge))
		update = all - earlier
	}
	return [...]float64{autoscale.Earlier: float64(earlier), autoscale.Update: float64(update)}
}

// shrinkTo returns the replicas that a scale-down is sure to leave. The planner keeps the protected ones, and the last of each
// name. It removes the other earlier ones first, but in a rollout that stands still it can remove either kind.
func (d division) shrinkTo(all, protected int) (earlier, update int) {
	removed := d.earlier + d.update - all
	earlier = max(min(d.earlier, max(1, protected)), d.earlier-removed)
	earlier = max(0, min(earlier, all-min(1, d.update)))
	if d.paused || d.unproven {
		return earlier, min(all, max(min(1, d.update), d.update-removed))
	}
	return earlier, all - earlier
}

// inProportion is autoscale.Split.Divide for a target whose replicas grow on both sides at once, as they are divided now.
func (d division) inProportion(replicas int) [autoscale.Sides]float64 {
	part := float64(replicas) / float64(d.earlier+d.update)
	return [...]float64{autoscale.Earlier: part * float64(d.earlier), autoscale.Update: part * float64(d.update)}
}
