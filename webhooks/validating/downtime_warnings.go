package validating

import (
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// warnDowntime warns about a rollout that stops all replicas at once. Setting only maxSurge does not help, because a
// rollout uses up maxUnavailable immediately, without waiting for the surge replica.
var warnDowntime = newRule(Rule{
	ID: "rollout-downtime", Effect: Warns, Field: "spec.replicas, spec.template.roles[].replicas",
	Requirement: "a rollout that stops all replicas simultaneously causes downtime",
	Example:     "replicas: 1 with the default maxUnavailable of 1",
	Fix:         "set maxSurge: 1 and maxUnavailable: 0, if the cluster has the capacity, or use 2 or more replicas with maxUnavailable: 1",
})

// downtime returns the downtime warning for a replicas field. settings tells the user where to set the corresponding
// maxSurge and maxUnavailable.
func downtime(replicas *field.Path, settings string) Warning {
	return warnDowntime.warn(replicas,
		"in %s, set maxSurge: 1 and maxUnavailable: 0 if the cluster has the capacity, or use 2 or more replicas with maxUnavailable: 1", settings)
}

// stopsAll reports whether a rollout may take all replicas out of service at the same time.
func stopsAll(limits rollout.Limits, replicas int) bool {
	return replicas > 0 && limits.Partition == 0 && limits.MaxUnavailable >= replicas
}

// downtimeWarnings warns if a ModelServing's rollout would stop all replicas at once. It skips invalid rollout limits,
// which are reported as errors.
func downtimeWarnings(ms *workloadv1alpha1.ModelServing, spec *field.Path) (warnings []Warning) {
	// Skip a model that uses model swapping. Other models do not yield their GPUs to a surge replica, and the model
	// often has no Pods anyway.
	if ref := ms.Spec.GatewayRef; ref != nil && modelinfo.UsesSwapping(ref.ScaleToZero) {
		return nil
	}
	groups := int(ptr.Deref(ms.Spec.Replicas, 1))
	if limits, err := rollout.GroupLimits(&ms.Spec, groups); err != nil || !stopsAll(limits, groups) {
		return nil
	}
	if !rollout.IsRoleRollingUpdate(&ms.Spec) {
		return []Warning{downtime(spec.Child("replicas"), "rolloutStrategy.rollingUpdateConfiguration")}
	}
	for i := range ms.Spec.Template.Roles {
		role := &ms.Spec.Template.Roles[i]
		replicas := int(ptr.Deref(role.Replicas, 1))
		if limits, err := rollout.RoleLimits(role, replicas); err == nil && stopsAll(limits, replicas) && len(warnings) < maxErrors {
			warnings = append(warnings, downtime(spec.Child("template", "roles").Index(i).Child("replicas"), "this role"))
		}
	}
	return warnings
}

// vllmDowntimeWarnings warns if a VLLMService's rollout would stop all Pods, although a second replica or a maxSurge
// suggests that the user expects no downtime. It does not warn about a single replica without maxSurge, which is the
// default for clusters without a spare GPU, or about the Recreate strategy, which asks for downtime.
func vllmDowntimeWarnings(v *aiinfrav1alpha1.VLLMService, spec *field.Path) []Warning {
	if v.Spec.Strategy == nil {
		return nil
	}
	replicas, rolling := int(ptr.Deref(v.Spec.Replicas, 1)), vllm.Deployment(v).Spec.Strategy.RollingUpdate
	if rolling == nil || replicas == 1 && isZero(rolling.MaxSurge) {
		return nil
	}
	unavailable, err := intstr.GetScaledValueFromIntOrPercent(rolling.MaxUnavailable, replicas, false)
	if err != nil || !stopsAll(rollout.Limits{MaxUnavailable: unavailable}, replicas) {
		return nil
	}
	return []Warning{downtime(spec.Child("replicas"), "strategy.rollingUpdate")}
}
