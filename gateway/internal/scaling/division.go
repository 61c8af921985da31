package scaling

import (
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/autoscale"
)

// division combines an entry of status.nameSplit.divisions with the scale target's own replica counts. Such an entry
// says how replicas are divided between the earlier revision and the update revision.
type division struct {
	workloadv1alpha1.DivisionStatus
	// wanted is the replica count in the spec. Replicas beyond it are surge replicas.
	wanted int
	// pools is the number of ServingGroups if the target is a role, and 1 otherwise. All pools get the same number of
	// replicas.
	pools int
	// isSettling is true while any replica is not serving, or may have been serving for less than minReadySeconds.
	isSettling bool
}

func (d division) poolSize(replicas int) int { return (replicas + d.pools - 1) / d.pools }

// leastWith returns the lowest total replica count that gives each pool the given size.
func (d division) leastWith(size int) int { return max(0, (size-1)*d.pools+1) }

func (d division) split() autoscale.Split {
	switch d.Growth {
	case workloadv1alpha1.GrowthUpdate, workloadv1alpha1.GrowthPaused, workloadv1alpha1.GrowthUnproven:
		return autoscale.Split{Divide: d.divide, Step: d.pools}
	case workloadv1alpha1.GrowthProportional:
		return autoscale.Split{Divide: d.inProportion, Step: 1}
	}
	return autoscale.Split{}
}

// divide predicts how many replicas the earlier revision and the update revision would each have at a given total. It
// implements autoscale.Split.Divide.
func (d division) divide(replicas int) [autoscale.Sides]float64 {
	size, earlier, update := d.poolSize(replicas), int(d.Earlier), int(d.Update)
	partition, _ := intstr.GetScaledValueFromIntOrPercent(d.Partition, size, true) // Without a partition, the result is 0.
	all, held := size*d.pools, min(size, partition)*d.pools
	if wanted := d.poolSize(d.wanted) * d.pools; all >= wanted {
		all += max(0, earlier+update-wanted) // Surge replicas keep serving alongside the added replicas.
	}
	added := all - earlier - update
	switch {
	case added < 0:
		// In a scale-down, only the replicas that the partition holds back, the last old replica and the last updated
		// replica are certain to remain.
		earlier = max(0, min(max(1, held, earlier+added), earlier, all-min(1, update)))
		update = min(max(1, update+added), update, all)
	case d.Growth == workloadv1alpha1.GrowthUpdate:
		earlier = max(earlier, min(held, earlier+added))
	default:
		earlier += added
	}
	if d.Growth == workloadv1alpha1.GrowthUpdate {
		update = all - earlier
	}
	if added < 0 && d.isSettling {
		// A scale-down removes the least healthy replicas first, even if the partition holds them back. The rollout never
		// replaces an updated replica with an old one, so the autoscaler would have to add the removed replica again.
		earlier = min(earlier, max(1, int(d.Earlier)+added))
	}
	return [...]float64{autoscale.Earlier: float64(earlier), autoscale.Update: float64(update)}
}

// inProportion implements autoscale.Split.Divide for a target that adds replicas to both revisions in proportion to
// their current counts.
func (d division) inProportion(replicas int) [autoscale.Sides]float64 {
	part := float64(replicas) / float64(d.Earlier+d.Update)
	return [...]float64{autoscale.Earlier: part * float64(d.Earlier), autoscale.Update: part * float64(d.Update)}
}
