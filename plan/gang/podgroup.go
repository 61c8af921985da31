// Package gang builds a Volcano PodGroup for each ServingGroup, so that the scheduler places either all of the group's
// required Pods or none of them.
//
// Deprecated: The planner does not use this package, which remains for programs that were written against it. Use
// plan.Compute, whose plans include the gangs of all supported schedulers.
package gang

import (
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// Enabled reports whether ServingGroups have PodGroups: the scheduler is Volcano, and Volcano is
// installed.
func Enabled(ms *workloadv1alpha1.ModelServing, support state.GangSupport) bool {
	return volcano.Enabled(ms, gang.Support(support))
}

// Desired returns the PodGroup for a ServingGroup whose Pods are created from t. If the installed PodGroup CRD has no
// subGroupPolicy, minTaskMember holds the number of Pods of each role instead.
func Desired(ms *workloadv1alpha1.ModelServing, t revision.Template, group int, support state.GangSupport) *schedulingv1beta1.PodGroup {
	return volcano.Desired(ms, gang.TemplateOf(ms, t), group, gang.Support(support))
}

// ForGroup returns the PodGroup that Desired would return for another ServingGroup of the same
// ModelServing and revision.
func ForGroup(desired *schedulingv1beta1.PodGroup, ms *workloadv1alpha1.ModelServing, group int) *schedulingv1beta1.PodGroup {
	return volcano.ForGroup(desired, ms, group)
}

// Reconcile compares the fields that Gangway sets in an observed PodGroup with the desired PodGroup, which may belong
// to another ServingGroup of the same revision. updated is a corrected copy if changed is true, and current otherwise.
func Reconcile(current, desired *schedulingv1beta1.PodGroup) (updated *schedulingv1beta1.PodGroup, changed bool) {
	return volcano.Reconcile(current, desired)
}

// Required returns how many of a role's replicas must be scheduled together, according to minRoleReplicas.
func Required(ms *workloadv1alpha1.ModelServing, role string, replicas int) int {
	return gang.Required(ms, role, replicas)
}

// MinReplicas returns how many replicas of a role a PodGroup requires. size is the number of Pods in each replica.
func MinReplicas(pg *schedulingv1beta1.PodGroup, role string, size int) int32 {
	return volcano.MinReplicas(pg, role, size)
}
