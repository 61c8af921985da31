package scaling

import (
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/autoscale"
)

// division is an entry of status.nameSplit.divisions, in the replicas of a target.
type division struct {
	workloadv1alpha1.DivisionStatus
	// wanted is the number in the spec. Replicas beyond it are a surge.
	wanted int
	// pools is the number of ServingGroups for the replicas of a role, and else 1. Each pool gets as many replicas as the others.
	pools int
}

func (d division) poolSize(replicas int) int { return (replicas + d.pools - 1) / d.pools }

// leastWith returns the lowest number of replicas that gives each pool a size.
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

// divide is autoscale.Split.Divide.
func (d division) divide(replicas int) [autoscale.Sides]float64 {
	size, earlier, update := d.poolSize(replicas), int(d.Earlier), int(d.Update)
	partition, _ := intstr.GetScaledValueFromIntOrPercent(d.Partition, size, true) // Without a partition, it is 0.
	all, held := size*d.pools, min(size, partition)*d.pools
	if wanted := d.poolSize(d.wanted) * d.pools; all >= wanted {
		all += max(0, earlier+update-wanted) // A surge serves beside the replicas that are added.
	}
	added := all - earlier - update
	switch {
	case added < 0:
		// Only the held replicas and the last replica of each side are sure to stay.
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
	return [...]float64{autoscale.Earlier: float64(earlier), autoscale.Update: float64(update)}
}

// inProportion is autoscale.Split.Divide for a target whose replicas grow on both sides at once.
func (d division) inProportion(replicas int) [autoscale.Sides]float64 {
	part := float64(replicas) / float64(d.Earlier+d.Update)
	return [...]float64{autoscale.Earlier: part * float64(d.Earlier), autoscale.Update: part * float64(d.Update)}
}
