package status

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/judged"
)

// holdCondition returns the condition RolloutStalled, or nil unless the update revision fails requests.
func holdCondition(in *Input) *metav1.Condition {
	failure := judged.FailureOf(in.Base.JudgedRevisions, in.Update.Name)
	if failure == nil {
		return nil
	}
	message := "the rollout is held: " + judged.Describe(failure)
	return new(condition(workloadv1alpha1.ConditionRolloutStalled, true, workloadv1alpha1.ReasonNewRevisionFails, message))
}

// withHold lets the condition Ready name a hold, unless a group is down for a reason that needs a person too.
func (r *report) withHold(ready metav1.Condition, found *problem) metav1.Condition {
	hasLastingProblem := !r.allAvailable() && found != nil && !found.transient
	if r.rollout.hold == nil || hasLastingProblem {
		return ready
	}
	return condition(ready.Type, false, r.rollout.hold.Reason, r.rollout.hold.Message)
}
