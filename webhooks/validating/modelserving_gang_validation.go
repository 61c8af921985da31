package validating

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

var (
	ruleGangRole = newRule(Rule{
		ID: "gang-role", Effect: Rejects, Field: "spec.template.gangPolicy.minRoleReplicas[]",
		Requirement: "each key in minRoleReplicas must be the name of a role",
		Example:     "minRoleReplicas: {prefil: 2}",
		Fix:         "use the name that the message suggests",
	})
	ruleGangNegative = newRule(Rule{
		ID: "gang-negative", Effect: Rejects, Field: "spec.template.gangPolicy.minRoleReplicas[]",
		Requirement: "must be 0 or more",
		Example:     "minRoleReplicas: {prefill: -1}",
		Fix:         "use 0 for a role that the gang does not require",
	})
	ruleGangAboveReplicas = newRule(Rule{
		ID: "gang-above-replicas", Effect: Rejects, Field: "spec.template.gangPolicy.minRoleReplicas[]",
		Requirement: "a gang must not require more replicas of a role than the role has",
		Example:     "minRoleReplicas: {prefill: 5} with replicas: 4",
		Fix:         "decrease minRoleReplicas, or increase replicas",
	})
	ruleGangQueue = newRule(Rule{
		ID: "gang-queue", Effect: Rejects, Field: "metadata.annotations[" + names.AnnotationQueue + "]",
		Requirement: "must be the name of a Volcano queue, which is a DNS-1123 subdomain",
		Example:     names.AnnotationQueue + ": Team A",
		Fix:         "use the name of an existing queue",
	})
	ruleTopologyMode = newRule(Rule{
		ID: "topology-mode", Effect: Rejects, Field: "spec.template.networkTopology.*.mode",
		Requirement: "must be hard or soft",
		Example:     "mode: strict",
		Fix:         "use hard (the constraint is required) or soft (it is preferred)",
	})
	ruleTopologyTier = newRule(Rule{
		ID: "topology-tier", Effect: Rejects, Field: "spec.template.networkTopology.*",
		Requirement: "highestTierAllowed must be 0 or more and cannot be combined with highestTierName",
		Example:     "highestTierAllowed: 2 and highestTierName: rack",
		Fix:         "remove one of them",
	})
)

// validateQueue validates the annotation that selects the Volcano queue for the model's PodGroups.
func validateQueue(ms *workloadv1alpha1.ModelServing) field.ErrorList {
	queue := ms.Annotations[names.AnnotationQueue]
	if queue == "" || len(validation.IsDNS1123Subdomain(queue)) == 0 {
		return nil
	}
	path := field.NewPath("metadata", "annotations").Key(names.AnnotationQueue)
	return field.ErrorList{ruleGangQueue.invalid(path, clip(queue), "use the name of an existing queue")}
}

func validateGangPolicy(ms *workloadv1alpha1.ModelServing, path *field.Path) field.ErrorList {
	gang := ms.Spec.Template.GangPolicy
	if gang == nil {
		return nil
	}
	var errs field.ErrorList
	for _, name := range slices.Sorted(maps.Keys(gang.MinRoleReplicas)) {
		if len(errs) >= maxErrors {
			break
		}
		required, at := gang.MinRoleReplicas[name], path.Key(clip(name))
		if required < 0 {
			errs = append(errs, ruleGangNegative.invalid(at, required, "use 0 for a role that the gang does not require"))
		}
		role, i := findRole(ms, name)
		if role == nil {
			errs = append(errs, ruleGangRole.notFound(at, name, "%s", chooseRole(name, roleNames(ms))))
			continue
		}
		if has := ptr.Deref(role.Replicas, 1); required > max(has, 0) {
			errs = append(errs, ruleGangAboveReplicas.invalid(at, required,
				"decrease it to %d or less, or increase spec.template.roles[%d].replicas from %d to %d", max(has, 0), i, has, required))
		}
	}
	return errs
}

func validateTopology(t *workloadv1alpha1.NetworkTopology, path *field.Path) field.ErrorList {
	if t == nil {
		return nil
	}
	var errs field.ErrorList
	errs = append(errs, validateTopologySpec(t.GroupPolicy, path.Child("groupPolicy"))...)
	return append(errs, validateTopologySpec(t.RolePolicy, path.Child("rolePolicy"))...)
}

func validateTopologySpec(t *workloadv1alpha1.NetworkTopologySpec, path *field.Path) field.ErrorList {
	if t == nil {
		return nil
	}
	var errs field.ErrorList
	switch t.Mode {
	case "", "hard", "soft":
	default:
		errs = append(errs, ruleTopologyMode.invalid(path.Child("mode"), t.Mode,
			"use hard (the constraint is required) or soft (it is preferred)"))
	}
	if t.HighestTierAllowed != nil && t.HighestTierName != "" {
		errs = append(errs, ruleTopologyTier.invalid(path, t.HighestTierName,
			"remove either highestTierName or highestTierAllowed: %d", *t.HighestTierAllowed))
	}
	if t.HighestTierAllowed != nil && *t.HighestTierAllowed < 0 {
		errs = append(errs, ruleTopologyTier.invalid(path.Child("highestTierAllowed"), int64(*t.HighestTierAllowed),
			"use 0 or a positive number"))
	}
	return errs
}
