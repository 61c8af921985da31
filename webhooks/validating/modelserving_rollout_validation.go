package validating

import (
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

var (
	ruleRolloutType = newRule(Rule{
		ID: "rollout-type", Effect: Rejects, Field: "spec.rolloutStrategy.type",
		Requirement: "must be ServingGroupRollingUpdate or RoleRollingUpdate",
		Example:     "type: Recreate",
		Fix:         "use one of these values, or remove it to use ServingGroupRollingUpdate",
	})
	ruleIntOrPercent = newRule(Rule{
		ID: "int-or-percent", Effect: Rejects, Field: "partition, maxUnavailable, maxSurge",
		Requirement: "must be a non-negative integer or a percentage",
		Example:     "maxUnavailable: \"25\"",
		Fix:         "use 25 without quotes for a number, or \"25%\"",
	})
	rulePercentAbove = newRule(Rule{
		ID: "percent-above-100", Effect: Rejects, Field: "partition, maxUnavailable",
		Requirement: "must be at most 100%",
		Example:     "partition: \"120%\"",
		Fix:         "use 100% or less",
	})
	ruleNoBudget = newRule(Rule{
		ID: "rollout-budget", Effect: Rejects, Field: "maxUnavailable",
		Requirement: "maxUnavailable and maxSurge cannot both be 0, because the rollout could not replace any Pods",
		Example:     "maxUnavailable: 0 with maxSurge: 0",
		Fix:         "increase maxUnavailable or maxSurge to 1 or more",
	})
	ruleRecreateUnderRole = newRule(Rule{
		ID: "recovery-undoes-rollout", Effect: Rejects, Field: "spec.recoveryPolicy",
		Requirement: "ServingGroupRecreate is incompatible with RoleRollingUpdate, because it recreates groups that the rollout keeps",
		Example:     "recoveryPolicy: ServingGroupRecreate with type: RoleRollingUpdate",
		Fix:         "use RoleRecreate, or ServingGroupRollingUpdate",
	})
)

func rolloutType(ms *workloadv1alpha1.ModelServing) workloadv1alpha1.RolloutStrategyType {
	if s := ms.Spec.RolloutStrategy; s != nil && s.Type != "" {
		return s.Type
	}
	return workloadv1alpha1.ServingGroupRollingUpdate
}

func validateRollout(ms *workloadv1alpha1.ModelServing, path *field.Path) field.ErrorList {
	strategy := ms.Spec.RolloutStrategy
	if strategy == nil {
		return nil
	}
	var errs field.ErrorList
	config, at := strategy.RollingUpdateConfiguration, path.Child("rollingUpdateConfiguration")
	if config != nil {
		errs = append(errs, validateIntOrPercent(config.Partition, true, at.Child("partition"))...)
		errs = append(errs, validateIntOrPercent(config.MaxUnavailable, true, at.Child("maxUnavailable"))...)
		errs = append(errs, validateIntOrPercent(config.MaxSurge, false, at.Child("maxSurge"))...)
		if strategy.Type != workloadv1alpha1.RoleRollingUpdate {
			errs = append(errs, validateBudget(config.MaxUnavailable, config.MaxSurge, ms.Spec.Replicas, at)...)
		}
	}
	errs = append(errs, validateDeadline(strategy.ProgressDeadlineSeconds, path)...)
	switch strategy.Type {
	case "", workloadv1alpha1.ServingGroupRollingUpdate:
	case workloadv1alpha1.RoleRollingUpdate:
		if ms.Spec.RecoveryPolicy == workloadv1alpha1.RecoverServingGroup {
			errs = append(errs, ruleRecreateUnderRole.invalid(field.NewPath("spec", "recoveryPolicy"), string(ms.Spec.RecoveryPolicy),
				"use RoleRecreate, or set spec.rolloutStrategy.type to ServingGroupRollingUpdate"))
		}
	default:
		errs = append(errs, ruleRolloutType.invalid(path.Child("type"), string(strategy.Type),
			"use one of them, or remove it to use ServingGroupRollingUpdate"))
	}
	return errs
}

func validateRoleRollout(ms *workloadv1alpha1.ModelServing, role *workloadv1alpha1.Role, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	errs = append(errs, validateIntOrPercent(role.Partition, true, path.Child("partition"))...)
	errs = append(errs, validateIntOrPercent(role.MaxUnavailable, true, path.Child("maxUnavailable"))...)
	errs = append(errs, validateIntOrPercent(role.MaxSurge, false, path.Child("maxSurge"))...)
	if rolloutType(ms) == workloadv1alpha1.RoleRollingUpdate {
		errs = append(errs, validateBudget(role.MaxUnavailable, role.MaxSurge, role.Replicas, path)...)
	}
	return errs
}

func validateBudget(maxUnavailable, maxSurge *intstr.IntOrString, replicas *int32, path *field.Path) field.ErrorList {
	if !isIntZero(maxUnavailable) || !isZero(maxSurge) || ptr.Deref(replicas, 1) == 0 {
		return nil
	}
	return field.ErrorList{ruleNoBudget.invalid(path.Child("maxUnavailable"), *maxUnavailable, "increase this field or maxSurge to 1 or more")}
}

// validateIntOrPercent validates a rollout setting that is either a count or a percentage. It accepts nil, because all
// these settings have defaults.
func validateIntOrPercent(v *intstr.IntOrString, atMost100 bool, path *field.Path) field.ErrorList {
	if v == nil {
		return nil
	}
	if v.Type == intstr.Int {
		if v.IntVal < 0 {
			return field.ErrorList{ruleIntOrPercent.invalid(path, *v, "use 0 or more")}
		}
		return nil
	}
	if len(validation.IsValidPercent(v.StrVal)) > 0 {
		fix := `use a value such as 1 or "25%"`
		if n, err := strconv.ParseUint(v.StrVal, 10, 31); err == nil {
			fix = "use " + strconv.FormatUint(n, 10) + " without quotes, or \"" + strconv.FormatUint(n, 10) + "%\""
		}
		return field.ErrorList{ruleIntOrPercent.invalid(path, *v, "%s", fix)}
	}
	percent, err := strconv.ParseInt(strings.TrimSuffix(v.StrVal, "%"), 10, 32)
	switch {
	case err != nil:
		return field.ErrorList{ruleIntOrPercent.invalid(path, *v, "use a smaller percentage")}
	case atMost100 && percent > 100:
		return field.ErrorList{rulePercentAbove.invalid(path, *v, "use 100%% or less")}
	}
	return nil
}

func isIntZero(v *intstr.IntOrString) bool {
	return v != nil && v.Type == intstr.Int && v.IntVal == 0
}

// isZero reports whether v is nil, 0 or 0%.
func isZero(v *intstr.IntOrString) bool {
	if v == nil || isIntZero(v) {
		return true
	}
	percent, isPercent := strings.CutSuffix(v.StrVal, "%")
	return v.Type == intstr.String && isPercent && strings.Trim(percent, "0") == "" && percent != ""
}
