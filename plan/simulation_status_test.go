package plan_test

import (
	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// checkKeys checks that a list has no duplicate keys.
func checkKeys[T any](sim *simulation, list string, items []T, key func(T) string) {
	seen := map[string]bool{}
	for _, item := range items {
		if seen[key(item)] {
			sim.violate("status.%s contains %s twice", list, key(item))
		}
		seen[key(item)] = true
	}
}

// checkStatus checks that a new status is well-formed, is consistent with the previous status, and lists recoveries
// only after a failure.
func (sim *simulation) checkStatus(old, wanted workloadv1alpha1.ModelServingStatus) {
	ms := sim.modelServing()
	if wanted.ObservedGeneration > ms.Generation || wanted.ObservedGeneration < old.ObservedGeneration {
		sim.violate("observedGeneration changes from %d to %d at generation %d", old.ObservedGeneration, wanted.ObservedGeneration, ms.Generation)
	}
	if old.UpdateRevision != wanted.UpdateRevision && old.UpdateRevision != "" {
		sim.checkUpdateRevision(old.UpdateRevision, wanted.UpdateRevision)
	}
	checkKeys(sim, "roles", wanted.Roles, func(r workloadv1alpha1.RoleStatus) string { return r.Name })
	checkKeys(sim, "recoveries", wanted.Recoveries, func(r workloadv1alpha1.RecoveryStatus) string { return r.Group + "/" + r.RoleID })
	checkKeys(sim, "removals", wanted.Removals, func(r workloadv1alpha1.RemovalStatus) string { return r.Group + "/" + r.RoleID + "/" + r.Pod })
	seen := map[string]bool{}
	for i := range wanted.Conditions {
		c := &wanted.Conditions[i]
		if seen[c.Type] {
			sim.violate("condition %s exists twice", c.Type)
		}
		seen[c.Type] = true
		if c.Reason == "" || c.LastTransitionTime.IsZero() || c.Status == "" {
			sim.violate("condition %s is invalid: %+v", c.Type, *c)
		}
		was := meta.FindStatusCondition(old.Conditions, c.Type)
		if was != nil && was.Status == c.Status && !was.LastTransitionTime.Equal(&c.LastTransitionTime) {
			sim.violate("condition %s stays %s, but its transition time changes from %s to %s", c.Type, c.Status, was.LastTransitionTime, c.LastTransitionTime)
		}
	}
	for _, r := range wanted.Recoveries {
		if len(sim.failures.roles) == 0 || r.RoleID != "" && !sim.failures.roles[names.RoleOf(r.RoleID)] {
			sim.violate("nothing has failed, but there is a recovery: %+v", r)
		}
	}
	if wanted.LabelSelector == "" {
		sim.violate("status.labelSelector is empty")
	}
}
