package weights

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

// A finished Job stays, and whoever deletes it has the files checked again. But a Job that is in the way is removed, and
// the status says so, lest it come back. A new value of annotationCheck on the model asks for a check in either case.

// annotationCheck is set by users on the model, and repeated on the Job that answers it.
const annotationCheck = "gangway.dev/check-weights"

// followFinishedJob deletes the Job if a new check is due, or if it is in the way.
func followFinishedJob(in *Input, record *workloadv1alpha1.WeightsStatus) []action.Action {
	if in.Spec.ClaimName == "" {
		return nil // Its result is all that counts, and advance sees to the Job once the status has that.
	}
	record.Check = in.Job.Annotations[annotationCheck]
	if record.Check != in.Owner.GetAnnotations()[annotationCheck] {
		record.JobRemoved = false
		return deleteJob(in.Job)
	}
	// The status must have the commit and the mark first, because the Job is their only other source.
	if record.JobRemoved {
		return deleteJob(in.Job)
	}
	record.JobRemoved = isInTheWay(in)
	return nil
}

func isInTheWay(in *Input) bool {
	// A PodDisruptionBudget that selects the Pod of a Job may allow no eviction, also after that Pod has ended.
	hasEngineLabels := len(in.Job.Spec.Template.Spec.ReadinessGates) > 0
	return in.QuotaIsFull || hasEngineLabels
}

// staysRemoved reports whether nothing has happened since the removal of the Job that calls for another one.
func staysRemoved(in *Input, record *workloadv1alpha1.WeightsStatus) bool {
	isClaimNewer := in.Claim != nil && record.LastJobTime.Before(&in.Claim.CreationTimestamp)
	isCheckDue := record.Check != in.Owner.GetAnnotations()[annotationCheck]
	return record.JobRemoved && !isClaimNewer && !isCheckDue && lastCondition(in).Status == metav1.ConditionTrue
}
