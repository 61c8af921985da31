package kueuequota

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Kueue's verdict says how much quota was missing when Kueue last evaluated a Workload. This file finds the situations in which
// freeing that amount would not be enough.

// clusterQueue returns the ClusterQueue with the given name, or an empty ClusterQueue if it does not exist.
func (o *Objects) clusterQueue(name string) *ClusterQueue {
	for i := range o.ClusterQueues {
		if o.ClusterQueues[i].Name == name {
			return &o.ClusterQueues[i]
		}
	}
	return &ClusterQueue{}
}

// mayShareQuota reports whether two ClusterQueues are the same, or both belong to a cohort. It does not compare the
// cohorts' names, because different cohorts can have a common parent.
func (o *Objects) mayShareQuota(a, b string) bool {
	return a == b || o.clusterQueue(a).Spec.CohortName != "" && o.clusterQueue(b).Spec.CohortName != ""
}

// excess returns how much more than its nominal quota a ClusterQueue holds.
func (o *Objects) excess(clusterQueue string, quota Quota) (amount int64) {
	for i := range o.Workloads {
		if w := &o.Workloads[i]; w.ClusterQueue == clusterQueue {
			amount += w.ReservedQuota(quota)
		}
	}
	for _, group := range o.clusterQueue(clusterQueue).Spec.ResourceGroups {
		for _, flavor := range group.Flavors {
			for _, r := range flavor.Resources {
				if flavor.Name == quota.Flavor && r.Name == quota.Resource {
					return max(0, amount-quota.amountOf(r.NominalQuota))
				}
			}
		}
	}
	return 0
}

// Overdraft returns by how much a ClusterQueue without a cohort exceeds a quota, for example because that quota was
// lowered. In that case, Kueue reports a shortfall as if the unused quota were 0.
func (o *Objects) Overdraft(clusterQueue string, quota Quota) int64 {
	if o.clusterQueue(clusterQueue).Spec.CohortName != "" {
		return 0
	}
	return o.excess(clusterQueue, quota)
}

// IsReclaimed reports whether a ClusterQueue has borrowed a quota for which a Workload in another ClusterQueue is waiting. Kueue would
// give the freed quota to that Workload.
func (o *Objects) IsReclaimed(clusterQueue string, quota Quota) bool {
	return o.excess(clusterQueue, quota) > 0 && slices.ContainsFunc(o.Workloads, func(w Workload) bool {
		if w.ClusterQueue == clusterQueue || !w.IsWaiting() || !o.mayShareQuota(w.ClusterQueue, clusterQueue) {
			return false
		}
		for _, r := range w.rejections() {
			if r.missing[quota] > 0 {
				return true
			}
		}
		return false
	})
}

// IsOutdated reports whether a waiting Workload may lack more quota than Kueue has reported. Kueue evaluates the
// Workload again when quota is released. It does not always do so when another Workload takes quota, or when the
// ClusterQueue is edited.
func (o *Objects) IsOutdated(w *Workload, quota Quota) bool {
	created := w.CreationTimestamp.Time
	isEdit := func(f metav1.ManagedFieldsEntry) bool {
		return f.Subresource == "" && f.Time != nil && !f.Time.Time.Before(created)
	}
	return slices.ContainsFunc(o.clusterQueue(w.ClusterQueue).ManagedFields, isEdit) || slices.ContainsFunc(o.Workloads, func(other Workload) bool {
		return other.ReservedQuota(quota) > 0 && other.HoldsQuota() && !other.reservedAt().Before(created) && o.mayShareQuota(other.ClusterQueue, w.ClusterQueue)
	})
}
