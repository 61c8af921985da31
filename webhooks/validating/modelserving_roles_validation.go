package validating

import (
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// MaxRoleName is the maximum length of a role name. It matches maxLength in the CRD.
const MaxRoleName = 12

var (
	ruleRoles = newRule(Rule{
		ID: "roles", Effect: Rejects, Field: "spec.template.roles",
		Requirement: "a ServingGroup must have at least one role",
		Example:     "roles: []",
		Fix:         "add a role",
	})
	ruleRoleName = newRule(Rule{
		ID: "role-name", Effect: Rejects, Field: "spec.template.roles[].name",
		Requirement: "must be a DNS label of at most 12 characters (a-z, 0-9 and '-'), with a letter before the first '-'",
		Example:     "name: Prefill",
		Fix:         "use the name that the message suggests",
	})
	ruleRoleUnique = newRule(Rule{
		ID: "role-unique", Effect: Rejects, Field: "spec.template.roles[].name",
		Requirement: "role names must be unique",
		Example:     "two roles named prefill",
		Fix:         "rename one role, or increase the replicas of the other",
	})
	ruleNegative = newRule(Rule{
		ID: "negative", Effect: Rejects, Field: "replicas, workerReplicas, restartGracePeriodSeconds (except -1), revisionHistoryLimit",
		Requirement: "must be 0 or more",
		Example:     "workerReplicas: -1",
		Fix:         "use 0 or a positive number",
	})
	ruleDeadline = newRule(Rule{
		ID: "progress-deadline", Effect: Rejects, Field: "spec.{template,rolloutStrategy}.progressDeadlineSeconds",
		Requirement: "must be 1 or more",
		Example:     "progressDeadlineSeconds: 0",
		Fix:         "use a positive number of seconds, or remove it to use 1800",
	})
	ruleWorkerTemplate = newRule(Rule{
		ID: "worker-template", Effect: Rejects, Field: "spec.template.roles[].workerTemplate",
		Requirement: "a role with workers must have a workerTemplate",
		Example:     "workerReplicas: 1 without a workerTemplate or a vllm or sglang plugin",
		Fix:         "add workerTemplate, or set workerReplicas to 0",
	})
	ruleRecoveryPolicy = newRule(Rule{
		ID: "recovery-policy", Effect: Rejects, Field: "spec.recoveryPolicy",
		Requirement: "must be ServingGroupRecreate, RoleRecreate or None",
		Example:     "recoveryPolicy: Restart",
		Fix:         "use one of these values, or remove it to use RoleRecreate",
	})
)

func validateRecovery(ms *workloadv1alpha1.ModelServing, spec *field.Path) field.ErrorList {
	var errs field.ErrorList
	errs = append(errs, notNegative(int64(ptr.Deref(ms.Spec.Replicas, 1)), spec.Child("replicas"))...)
	errs = append(errs, notNegative(int64(ptr.Deref(ms.Spec.RevisionHistoryLimit, 10)), spec.Child("revisionHistoryLimit"))...)
	t := &ms.Spec.Template
	if grace := ptr.Deref(t.RestartGracePeriodSeconds, 0); grace < -1 {
		errs = append(errs, ruleNegative.invalid(spec.Child("template", "restartGracePeriodSeconds"), grace, "use 0 or a positive number, or -1 to leave restarts to the kubelet"))
	}
	errs = append(errs, validateDeadline(t.ProgressDeadlineSeconds, spec.Child("template"))...)
	switch ms.Spec.RecoveryPolicy {
	case "", workloadv1alpha1.RecoverServingGroup, workloadv1alpha1.RecoverRole, workloadv1alpha1.RecoverNone:
	default:
		errs = append(errs, ruleRecoveryPolicy.invalid(spec.Child("recoveryPolicy"), string(ms.Spec.RecoveryPolicy),
			"use one of them, or remove it to use RoleRecreate"))
	}
	return errs
}

func validateDeadline(seconds *int32, parent *field.Path) field.ErrorList {
	if seconds == nil || *seconds > 0 {
		return nil
	}
	return field.ErrorList{ruleDeadline.invalid(parent.Child("progressDeadlineSeconds"), *seconds, "%s", ruleDeadline.Fix)}
}

func notNegative(n int64, path *field.Path) field.ErrorList {
	if n >= 0 {
		return nil
	}
	return field.ErrorList{ruleNegative.invalid(path, n, "use 0 or a positive number")}
}

func validateRoles(ms *workloadv1alpha1.ModelServing, path *field.Path) field.ErrorList {
	roles := ms.Spec.Template.Roles
	if len(roles) == 0 {
		return field.ErrorList{ruleRoles.required(path, "add a role")}
	}
	var errs field.ErrorList
	seen := map[string]int{}
	for i := range limited(len(roles), &errs) {
		role, at := &roles[i], path.Index(i)
		errs = append(errs, validateRoleName(role.Name, at.Child("name"))...)
		if first, dup := seen[role.Name]; dup {
			errs = append(errs, ruleRoleUnique.duplicate(at.Child("name"), role.Name,
				"rename it, or remove it and increase the replicas of spec.template.roles[%d]", first))
		} else {
			seen[role.Name] = i
		}
		errs = append(errs, validateRole(role, at)...)
		errs = append(errs, validateRoleRollout(ms, role, at)...)
	}
	return errs
}

func validateRoleName(name string, path *field.Path) field.ErrorList {
	if name == "" {
		return field.ErrorList{ruleRoleName.required(path, "add a name, for example \"prefill\"")}
	}
	var errs field.ErrorList
	if !isDNS1035Shaped(strings.TrimLeft(name, "0123456789")) {
		errs = append(errs, ruleRoleName.invalid(path, name, "rename it, for example to %q", dns1035From(name)))
	}
	if tooMany := len(name) - MaxRoleName; tooMany > 0 {
		errs = append(errs, ruleRoleName.invalid(path, name, "remove %s", characters(tooMany)))
	}
	return errs
}

func validateRole(role *workloadv1alpha1.Role, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	errs = append(errs, notNegative(int64(ptr.Deref(role.Replicas, 1)), path.Child("replicas"))...)
	errs = append(errs, notNegative(int64(role.WorkerReplicas), path.Child("workerReplicas"))...)
	errs = append(errs, validatePodTemplate(&role.EntryTemplate, path.Child("entryTemplate"))...)
	switch {
	case role.WorkerReplicas <= 0: // Without workers, the worker template is unused.
	case role.WorkerTemplate != nil:
		errs = append(errs, validatePodTemplate(role.WorkerTemplate, path.Child("workerTemplate"))...)
	default:
		errs = append(errs, ruleWorkerTemplate.required(path.Child("workerTemplate"),
			"add it, or set workerReplicas from %d to 0", role.WorkerReplicas))
	}
	return errs
}
