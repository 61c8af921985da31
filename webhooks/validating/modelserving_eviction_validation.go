package validating

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/evictionstrategy"
	"github.com/gangway-serving/gangway/internal/suggest"
	"github.com/gangway-serving/gangway/plan/rollout"
)

const evictionMinimumFields = "evictionStrategy.{minAvailable,roleMinAvailable}"

var (
	ruleEvictionObject = newRule(Rule{
		ID: "eviction-object", Effect: Rejects, Field: "evictionStrategy, evictionStrategy.roleMinAvailable",
		Requirement: "must be an object",
		Example:     "evictionStrategy: Role",
		Fix:         "use a value such as evictionStrategy: {minAvailable: 2}, or {protectionLevel: Role, roleMinAvailable: {decode: 2}}",
	})
	ruleEvictionField = newRule(Rule{
		ID: "eviction-field", Effect: Rejects, Field: "evictionStrategy",
		Requirement: "the supported fields are protectionLevel, minAvailable and roleMinAvailable",
		Example:     "evictionStrategy: {maxUnavailable: 1}",
		Fix:         "use one of them, or remove the field",
	})
	ruleEvictionLevel = newRule(Rule{
		ID: "eviction-level", Effect: Rejects, Field: "evictionStrategy.protectionLevel",
		Requirement: "must be ServingGroup or Role",
		Example:     "protectionLevel: Pod",
		Fix:         "use one of them, or remove it to use ServingGroup",
	})
	ruleEvictionRole = newRule(Rule{
		ID: "eviction-role", Effect: Rejects, Field: "evictionStrategy.roleMinAvailable",
		Requirement: "each key must be the name of a role",
		Example:     "roleMinAvailable: {decoder: 1} when the role is decode",
		Fix:         "use a name from spec.template.roles",
	})
	ruleEvictionMinimum = newRule(Rule{
		ID: "eviction-minimum", Effect: Rejects, Field: evictionMinimumFields,
		Requirement: "must be an integer from 0 to 2147483647, or a percentage from 0% to 100%",
		Example:     "minAvailable: -1",
		Fix:         `use a value such as 2 without quotes, or "50%"`,
	})
	ruleEvictionRequired = newRule(Rule{
		ID: "eviction-required", Effect: Rejects, Field: evictionMinimumFields,
		Requirement: "protectionLevel ServingGroup (the default) requires minAvailable, and Role requires roleMinAvailable",
		Example:     "evictionStrategy: {protectionLevel: Role}",
		Fix:         "add it, change protectionLevel, or remove evictionStrategy",
	})
	warnEvictionUnused = newRule(Rule{
		ID: "eviction-unused", Effect: Warns, Field: evictionMinimumFields,
		Requirement: "the field has no effect at this protectionLevel",
		Example:     "minAvailable: 2 with protectionLevel: Role",
		Fix:         "remove it, or change protectionLevel and remove the other minimum",
	})
	warnEvictionNever = newRule(Rule{
		ID: "eviction-never", Effect: Warns, Field: evictionMinimumFields,
		Requirement: "this minimum blocks the eviction of every serving replica, so node drains never finish",
		Example:     "minAvailable: 3 with replicas: 3",
		Fix:         "lower it, add replicas, or set a maxSurge",
	})
)

func validateEviction(ms *workloadv1alpha1.ModelServing) field.ErrorList {
	_, problems := evictionstrategy.Parse(ms)
	var errs field.ErrorList
	for _, p := range problems {
		errs = append(errs, evictionError(ms, p))
	}
	return errs
}

func evictionError(ms *workloadv1alpha1.ModelServing, p evictionstrategy.Problem) *field.Error {
	invalid := func(r *Rule) *field.Error { return r.invalid(p.Path, jsonValue(p.Value), "%s", r.Fix) }
	name, _ := p.Value.(string)
	switch p.Kind {
	case evictionstrategy.NotAnObject:
		return invalid(ruleEvictionObject)
	case evictionstrategy.UnknownField:
		fields := []string{evictionstrategy.FieldLevel, evictionstrategy.FieldGroups, evictionstrategy.FieldRoles}
		if best, ok := suggest.Name(clip(name), fields); ok {
			return ruleEvictionField.invalid(p.Path, name, "did you mean %q?", best)
		}
		return invalid(ruleEvictionField)
	case evictionstrategy.UnknownLevel:
		return invalid(ruleEvictionLevel)
	case evictionstrategy.UnknownRole:
		return ruleEvictionRole.notFound(p.Path.Key(clip(name)), name, "%s", chooseRole(clip(name), roleNames(ms)))
	case evictionstrategy.MissingMinimum:
		return ruleEvictionRequired.required(p.Path, "%s", ruleEvictionRequired.Fix)
	default:
		return invalid(ruleEvictionMinimum)
	}
}

// jsonValue returns a short value unchanged. It converts a long list or object to a string, so that the error message
// can truncate it.
func jsonValue(value any) any {
	if data, err := json.Marshal(value); err != nil || len(data) > maxValue {
		return fmt.Sprint(value)
	}
	return value
}

func evictionWarnings(ms *workloadv1alpha1.ModelServing) []Warning {
	s, _ := evictionstrategy.Parse(ms)
	var warnings []Warning
	if s.Unused != "" {
		warnings = append(warnings, warnEvictionUnused.warn(evictionstrategy.Path.Child(s.Unused), "%s", warnEvictionUnused.Fix))
	}
	allSurge := !slices.ContainsFunc(ms.Spec.Template.Roles, func(r workloadv1alpha1.Role) bool { return !drainSurges(ms, &r) })
	if n := ptr.Deref(ms.Spec.Replicas, 1); n > 0 && blocksDrains(s.Groups.Of(n), n, allSurge) {
		warnings = append(warnings, blockedDrainWarning(ms, evictionstrategy.Path.Child(evictionstrategy.FieldGroups), s.Groups, n, "each role"))
	}
	for i := range ms.Spec.Template.Roles {
		role := &ms.Spec.Template.Roles[i]
		n := ptr.Deref(role.Replicas, 1)
		minimum := s.Roles[role.Name].Of(n)
		if n <= 0 || minimum == 0 {
			continue
		}
		path := evictionstrategy.Path.Child(evictionstrategy.FieldRoles).Key(clip(role.Name))
		switch surges := drainSurges(ms, role); {
		case ms.Spec.RecoveryPolicy == workloadv1alpha1.RecoverServingGroup && !surges:
			warnings = append(warnings, warnEvictionNever.warn(path,
				"ServingGroupRecreate recreates all replicas after an eviction: use protectionLevel ServingGroup with minAvailable, or recoveryPolicy RoleRecreate"))
		case blocksDrains(minimum, n, surges):
			warnings = append(warnings, blockedDrainWarning(ms, path, s.Roles[role.Name], n, "the role"))
		}
	}
	return warnings
}

// blockedDrainWarning returns the warning for an eviction minimum that blocks node drains. It suggests only the fixes
// that work for this minimum: a percentage grows with the replicas, and maxSurge only makes up for the one replica
// being evicted. roles is the phrase for the roles that need a maxSurge under RoleRollingUpdate.
func blockedDrainWarning(ms *workloadv1alpha1.ModelServing, path *field.Path, minimum evictionstrategy.Minimum, replicas int32, roles string) Warning {
	required := minimum.Of(replicas)
	var remedies strings.Builder
	fmt.Fprintf(&remedies, "lower it to %d", replicas-1)
	// Checking the next 100 replica counts is enough, because even a minimum of 99% leaves one of 100 replicas
	// evictable.
	for more := int64(required) + 1; more <= min(int64(required)+100, math.MaxInt32); more++ {
		if int64(minimum.Of(int32(more))) < more {
			fmt.Fprintf(&remedies, ", or use %d replicas", more)
			break
		}
	}
	switch {
	case required > int(replicas):
	case rollout.IsRoleRollingUpdate(&ms.Spec):
		remedies.WriteString(", or set maxSurge of " + roles + " to 1")
	default:
		remedies.WriteString(", or set rollingUpdateConfiguration.maxSurge to 1")
	}
	return warnEvictionNever.warn(path, "it requires %d of %d replicas: %s", required, replicas, remedies.String())
}

func blocksDrains(minimum int, replicas int32, surges bool) bool {
	return minimum > int(replicas) || minimum == int(replicas) && !surges
}

// drainSurges reports whether Gangway starts a replacement for a role replica, or for its ServingGroup, when its
// eviction is rejected.
func drainSurges(ms *workloadv1alpha1.ModelServing, role *workloadv1alpha1.Role) bool {
	if rollout.IsRoleRollingUpdate(&ms.Spec) {
		limits, _ := rollout.RoleLimits(role, int(ptr.Deref(role.Replicas, 1)))
		return limits.MaxSurge > 0 && ms.Spec.RecoveryPolicy != workloadv1alpha1.RecoverServingGroup
	}
	limits, _ := rollout.GroupLimits(&ms.Spec, int(ptr.Deref(ms.Spec.Replicas, 1)))
	return limits.MaxSurge > 0
}
