package validating

import (
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

var ruleScaleNames = newRule(Rule{
	ID: "scale-name-length", Effect: Rejects, Field: "spec.replicas (of /scale)",
	Requirement: "Pod names must be at most 63 characters long",
	Example:     "kubectl scale ms/<50-character name> --replicas 1000",
	Fix:         "use at most the number of replicas in the message",
})

// Scale validates an update of the number of ServingGroups through the scale subresource. It checks only the rules
// that depend on this number.
func Scale(ms *workloadv1alpha1.ModelServing, replicas int32) field.ErrorList {
	path := field.NewPath("spec", "replicas")
	if replicas < 0 {
		return notNegative(int64(replicas), path)
	}
	now := ptr.Deref(ms.Spec.Replicas, 1)
	if replicas <= now {
		return nil
	}
	if errs := validateSize(ms, replicas, path); len(errs) > 0 {
		return errs
	}
	scaled := withReplicas(ms, replicas)
	l := names.Longest(scaled)
	if l.Excess == 0 || l.Excess <= names.Longest(ms).Excess {
		return nil
	}
	// The name length grows with the replica count, so a binary search finds the largest count that fits.
	fits, exceeds := now, replicas
	for exceeds-fits > 1 {
		middle := fits + (exceeds-fits)/2
		if names.Longest(withReplicas(ms, middle)).Excess > names.Longest(ms).Excess {
			exceeds = middle
		} else {
			fits = middle
		}
	}
	return field.ErrorList{ruleScaleNames.invalid(path, replicas,
		"%q would have %d characters: use at most %d replicas", clip(l.Name), len(l.Name), fits)}
}

// withReplicas returns a shallow copy of ms with the given replica count, for computing the lengths of its derived
// names.
func withReplicas(ms *workloadv1alpha1.ModelServing, replicas int32) *workloadv1alpha1.ModelServing {
	scaled := *ms
	scaled.Spec.Replicas = &replicas
	return &scaled
}
