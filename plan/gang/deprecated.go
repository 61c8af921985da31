package gang

import (
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/state"
)

// Wanted is the former name of Enabled.
//
// Deprecated: Use [Enabled].
func Wanted(ms *workloadv1alpha1.ModelServing, support state.GangSupport) bool {
	return Enabled(ms, support)
}

// Like is the former name of ForGroup.
//
// Deprecated: Use [ForGroup].
func Like(desired *schedulingv1beta1.PodGroup, ms *workloadv1alpha1.ModelServing, group int) *schedulingv1beta1.PodGroup {
	return ForGroup(desired, ms, group)
}

// InSync reports whether a PodGroup needs no update.
//
// Deprecated: Use [Reconcile].
func InSync(current, desired *schedulingv1beta1.PodGroup) bool {
	_, changed := Reconcile(current, desired)
	return !changed
}
