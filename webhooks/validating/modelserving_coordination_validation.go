package validating

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/rolecoordination"
)

var (
	ruleCoordination = newRule(Rule{
		ID: "coordination", Effect: Rejects, Field: "spec.rolloutStrategy.roleCoordination",
		Requirement: "roleCoordination requires maxSkew, and its optional dependencies must connect coordinated roles without a cycle",
		Example:     "two roles that depend on each other",
		Fix:         "correct what the message names",
	})
	ruleCoordinationRole = newRule(Rule{
		ID: "coordination-role", Effect: Rejects, Field: "roleCoordination.{roles,dependencies}",
		Requirement: "must be the name of a role",
		Example:     "dependsOn: [decoder] when the role is decode",
		Fix:         "use a name from spec.template.roles",
	})
	warnOnlyDependency = newRule(Rule{
		ID: "coordination-one-replica", Effect: Warns, Field: "spec.template.roles[].replicas",
		Requirement: "a dependency's only replica is updated first, so other roles' old replicas call the new version",
		Example:     "dependsOn: [decode] with one decode replica",
		Fix:         "set the role's maxSurge to 1, or use more replicas",
	})
)

func validateCoordination(ms *workloadv1alpha1.ModelServing) field.ErrorList {
	_, problems := rolecoordination.Parse(&ms.Spec)
	var errs field.ErrorList
	for i := range limited(len(problems), &errs) {
		rule := ruleCoordination
		if p := problems[i]; p.Type == field.ErrorTypeNotFound {
			rule, p.Detail = ruleCoordinationRole, chooseRole(fmt.Sprint(p.BadValue), roleNames(ms))
		}
		errs = append(errs, rule.adopt(problems[i:i+1])...)
	}
	return errs
}

func coordinationWarnings(ms *workloadv1alpha1.ModelServing, roles *field.Path) []Warning {
	policy, _ := rolecoordination.Parse(&ms.Spec)
	switch {
	case policy == nil:
		return nil
	case rolloutType(ms) != workloadv1alpha1.RoleRollingUpdate:
		return []Warning{warnRoleUnderGroup.warn(rolecoordination.Path(), "remove it, or set spec.rolloutStrategy.type to RoleRollingUpdate")}
	}
	var warnings []Warning
	for i := range ms.Spec.Template.Roles {
		r := &ms.Spec.Template.Roles[i]
		if ptr.Deref(r.Replicas, 1) == 1 && isZero(r.MaxSurge) && slices.ContainsFunc(policy.Roles, func(caller string) bool { return policy.Needs(caller, r.Name) }) {
			warnings = append(warnings, warnOnlyDependency.warn(roles.Index(i).Child("replicas"), "%s", warnOnlyDependency.Fix))
		}
	}
	return warnings
}
