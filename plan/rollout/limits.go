package rollout

import (
	"fmt"

	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Limits holds a rollout's settings with percentages resolved to numbers of ServingGroups or role replicas.
type Limits struct {
	// Partition is the lowest ordinal that is updated.
	Partition int
	// MaxUnavailable is at least 1 unless MaxSurge is above 0.
	MaxUnavailable int
	MaxSurge       int
}

// MinAvailable returns how many of the ServingGroups or role replicas must stay available during the rollout.
func (l Limits) MinAvailable(replicas int) int { return max(0, replicas-l.MaxUnavailable) }

// GroupLimits returns the rollout limits for the given number of ServingGroups. With RoleRollingUpdate, groups have
// neither a partition nor a surge. An error names the malformed field.
func GroupLimits(spec *workloadv1alpha1.ModelServingSpec, replicas int) (Limits, error) {
	s := spec.RolloutStrategy
	if s == nil || s.RollingUpdateConfiguration == nil {
		return limits("spec.rolloutStrategy.rollingUpdateConfiguration", replicas, nil, nil, nil)
	}
	c := *s.RollingUpdateConfiguration
	if IsRoleRollingUpdate(spec) {
		c.Partition, c.MaxSurge = nil, nil
	}
	return limits("spec.rolloutStrategy.rollingUpdateConfiguration", replicas, c.Partition, c.MaxUnavailable, c.MaxSurge)
}

// RoleLimits returns the rollout limits for a role with the given number of replicas.
func RoleLimits(role *workloadv1alpha1.Role, replicas int) (Limits, error) {
	surge := role.MaxSurge
	if surge != nil {
		if _, err := intstr.GetScaledValueFromIntOrPercent(surge, replicas, true); err != nil {
			surge = nil // Earlier versions stored maxSurge without validating it.
		}
	}
	return limits(fmt.Sprintf("spec.template.roles[%s]", role.Name), replicas, role.Partition, role.MaxUnavailable, surge)
}

// IsRoleRollingUpdate reports whether a rollout replaces role replicas instead of ServingGroups.
func IsRoleRollingUpdate(spec *workloadv1alpha1.ModelServingSpec) bool {
	return spec.RolloutStrategy != nil && spec.RolloutStrategy.Type == workloadv1alpha1.RoleRollingUpdate
}

// IsPaused reports whether rollouts are paused.
func IsPaused(spec *workloadv1alpha1.ModelServingSpec) bool {
	return spec.RolloutStrategy != nil && spec.RolloutStrategy.Paused
}

func limits(path string, replicas int, partition, maxUnavailable, maxSurge *intstr.IntOrString) (Limits, error) {
	var l Limits
	for _, f := range []struct {
		field   string
		value   *intstr.IntOrString
		def     int
		roundUp bool
		into    *int
	}{
		{"partition", partition, 0, true, &l.Partition},
		{"maxUnavailable", maxUnavailable, 1, false, &l.MaxUnavailable},
		{"maxSurge", maxSurge, 0, true, &l.MaxSurge},
	} {
		value := ptr.Deref(f.value, intstr.FromInt32(int32(f.def)))
		n, err := intstr.GetScaledValueFromIntOrPercent(&value, replicas, f.roundUp)
		if err != nil {
			return Limits{}, fmt.Errorf("%s.%s: %q is neither a number nor a percentage: %w", path, f.field, value.String(), err)
		}
		*f.into = max(0, n)
	}
	if l.MaxSurge == 0 {
		// A small percentage rounds down to 0, and the rollout would never continue.
		l.MaxUnavailable = max(1, l.MaxUnavailable)
	}
	return l, nil
}
