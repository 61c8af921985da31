package validating

import (
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

var (
	warnGroupUnderRole = newRule(Rule{
		ID: "group-configuration", Effect: Warns, Field: "spec.rolloutStrategy.rollingUpdateConfiguration",
		Requirement: "RoleRollingUpdate ignores the group-level partition and maxSurge settings",
		Example:     "type: RoleRollingUpdate with rollingUpdateConfiguration.partition: 1",
		Fix:         "move it to the roles, or use ServingGroupRollingUpdate",
	})
	warnRoleUnderGroup = newRule(Rule{
		ID: "role-configuration", Effect: Warns, Field: "spec.template.roles[].{partition,maxUnavailable,maxSurge}, roleCoordination",
		Requirement: "ServingGroupRollingUpdate ignores role-level rollout settings",
		Example:     "maxUnavailable: 2 on a role, without rolloutStrategy",
		Fix:         "set spec.rolloutStrategy.type to RoleRollingUpdate, or move it to rollingUpdateConfiguration",
	})
	warnNoEffect = newRule(Rule{
		ID: "no-effect", Effect: Warns, Field: "spec.rolloutStrategy.progressDeadlineSeconds",
		Requirement: "the field applies only to in-place updates",
		Example:     "progressDeadlineSeconds: 600 without updateMethod",
		Fix:         "set updateMethod to InPlace, or move it to spec.template.progressDeadlineSeconds",
	})
)

// rolloutWarnings returns a warning for each setting that the chosen rollout strategy ignores. It does not warn about
// default values, because Kthena's ModelServing schema fills them in.
func rolloutWarnings(ms *workloadv1alpha1.ModelServing, spec *field.Path) []Warning {
	roles, path := spec.Child("template", "roles"), spec.Child("rolloutStrategy")
	warnings := coordinationWarnings(ms, roles)
	warnIf := func(set bool, rule *Rule, at *field.Path) {
		if set {
			warnings = append(warnings, rule.warn(at, "%s", rule.Fix))
		}
	}
	s := ptr.Deref(ms.Spec.RolloutStrategy, workloadv1alpha1.RolloutStrategy{})
	warnIf(s.UpdateMethod != workloadv1alpha1.UpdateInPlace && ptr.Deref(s.ProgressDeadlineSeconds, 1800) != 1800, warnNoEffect, path.Child("progressDeadlineSeconds"))
	if s.Type == workloadv1alpha1.RoleRollingUpdate {
		if c, at := s.RollingUpdateConfiguration, path.Child("rollingUpdateConfiguration"); c != nil {
			warnIf(!isZero(c.Partition), warnGroupUnderRole, at.Child("partition"))
			warnIf(!isZero(c.MaxSurge), warnGroupUnderRole, at.Child("maxSurge"))
			if isIntZero(c.MaxUnavailable) {
				warnings = append(warnings, warnGroupUnderRole.warn(at.Child("maxUnavailable"), "0 is therefore treated as 1: "+
					"remove it, and set maxSurge: 1 and maxUnavailable: 0 on the roles"))
			}
		}
		return warnings
	}
	for i := range ms.Spec.Template.Roles {
		r, at := &ms.Spec.Template.Roles[i], roles.Index(i)
		warnIf(!isZero(r.Partition), warnRoleUnderGroup, at.Child("partition"))
		warnIf(r.MaxUnavailable != nil && *r.MaxUnavailable != intstr.FromInt32(1), warnRoleUnderGroup, at.Child("maxUnavailable"))
		warnIf(!isZero(r.MaxSurge), warnRoleUnderGroup, at.Child("maxSurge"))
	}
	return warnings
}
