package weights

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

// A finished Job is kept, and a user can delete it to have the files checked again. But a Job that could block a quota
// or a PodDisruptionBudget is removed, and the status records that so that the Job is not recreated. In either case, a
// new value of annotationCheck on the model requests a check.

// annotationCheck is the annotation that users set on a model to have its weights checked again. Its value is copied to
// the Job that performs the check.
const annotationCheck = "gangway.dev/check-weights"

// followFinishedJob deletes a successful Job if the user has requested a new check, or if keeping the Job could block a
// quota or a PodDisruptionBudget.
func followFinishedJob(in *Input, record *workloadv1alpha1.WeightsStatus) []action.Action {
	if in.Spec.ClaimName == "" {
		return nil // Without a PersistentVolumeClaim, only the Job's result matters. The advance function handles the Job once the status contains that result.
	}
	record.Check = in.Job.Annotations[annotationCheck]
	if record.Check != in.Owner.GetAnnotations()[annotationCheck] {
		record.JobRemoved = false
		return deleteJob(in.Job)
	}
	// The Job is deleted only after the status contains the commit and JobRemoved, because the Job is the only other
	// source of that information.
	if record.JobRemoved {
		return deleteJob(in.Job)
	}
	record.JobRemoved = mayBlockOtherPods(in)
	return nil
}

func mayBlockOtherPods(in *Input) bool {
	// A readiness gate shows that the Job's Pod has the engine's labels, so a PodDisruptionBudget can select it. That
	// budget may then block all evictions, even after the Job's Pod has terminated.
	hasEngineLabels := len(in.Job.Spec.Template.Spec.ReadinessGates) > 0
	return in.QuotaIsFull || hasEngineLabels
}

// staysRemoved reports whether a finished Job that Gangway removed should not be recreated. That is the case while the
// weights are ready, the PersistentVolumeClaim has not been replaced, and no new check was requested.
func staysRemoved(in *Input, record *workloadv1alpha1.WeightsStatus) bool {
	isClaimNewer := in.Claim != nil && record.LastJobTime.Before(&in.Claim.CreationTimestamp)
	isCheckDue := record.Check != in.Owner.GetAnnotations()[annotationCheck]
	return record.JobRemoved && !isClaimNewer && !isCheckDue && lastCondition(in).Status == metav1.ConditionTrue
}
