package validating

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/rollout"
)

var warnZeroLosesRevisions = newRule(Rule{
	ID: "zero-replicas-loses-revisions", Effect: Warns, Field: "spec.replicas",
	Requirement: "scaling to zero discards an unfinished rollout's progress, so replicas can return with different revisions and names",
	Example:     "replicas: 0 while a canary is paused",
	Fix:         "first finish the rollout, or undo it",
})

// zeroReplicasWarnings warns if an update scales a model to zero during an unfinished rollout, and its pause or
// partition would not recreate the current mix of revisions. The replicas would then come back with different
// revisions.
func zeroReplicasWarnings(ms, old *workloadv1alpha1.ModelServing) []Warning {
	goesToZero := ptr.Deref(ms.Spec.Replicas, 1) == 0 && ptr.Deref(old.Spec.Replicas, 1) > 0
	if !goesToZero || old.Status.Replicas == 0 || !losesRevisionsAtZero(old) {
		return nil
	}
	return []Warning{warnZeroLosesRevisions.warn(field.NewPath("spec", "replicas"), "%s", warnZeroLosesRevisions.Fix)}
}

func losesRevisionsAtZero(ms *workloadv1alpha1.ModelServing) bool {
	st, isPaused := &ms.Status, rollout.IsPaused(&ms.Spec)
	if !isPaused && meta.IsStatusConditionTrue(st.Conditions, workloadv1alpha1.ConditionUpdateInProgress) {
		return false // A running rollout is about to replace the old revisions anyway.
	}
	if rollout.IsRoleRollingUpdate(&ms.Spec) {
		// The status does not say how many earlier revisions a role has, so warn if it has any.
		return slices.ContainsFunc(st.Roles, func(role workloadv1alpha1.RoleStatus) bool {
			return role.UpdatedReplicas < role.Replicas || role.CurrentRevision != "" && role.CurrentRevision != st.UpdateRevision
		})
	}
	limits, _ := rollout.GroupLimits(&ms.Spec, int(st.Replicas)) // Another rule reports malformed limits.
	held, outdated := min(int32(limits.Partition), st.Replicas), st.Replicas-st.UpdatedReplicas
	switch {
	case st.CurrentRevision == st.UpdateRevision:
		return outdated > 0
	case isPaused:
		return st.CurrentReplicas != st.Replicas
	default:
		return st.CurrentReplicas != held || outdated != held
	}
}
