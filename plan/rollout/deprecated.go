package rollout

import workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"

// OfGroups is the former name of GroupLimits.
//
// Deprecated: Use [GroupLimits].
func OfGroups(spec *workloadv1alpha1.ModelServingSpec, replicas int) (Limits, error) {
	return GroupLimits(spec, replicas)
}

// OfRole is the former name of RoleLimits.
//
// Deprecated: Use [RoleLimits].
func OfRole(role *workloadv1alpha1.Role, replicas int) (Limits, error) {
	return RoleLimits(role, replicas)
}

// ByRole is the former name of IsRoleRollingUpdate.
//
// Deprecated: Use [IsRoleRollingUpdate].
func ByRole(spec *workloadv1alpha1.ModelServingSpec) bool { return IsRoleRollingUpdate(spec) }

// Paused is the former name of IsPaused.
//
// Deprecated: Use [IsPaused].
func Paused(spec *workloadv1alpha1.ModelServingSpec) bool { return IsPaused(spec) }
