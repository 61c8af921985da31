package status

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/internal/rolloutanalysis"
)

// holdCondition returns the RolloutStalled condition if the rollout is held because the update revision or one of its
// Pods fails requests. Otherwise it returns nil.
func holdCondition(in *Input) *metav1.Condition {
	reason, evidence := rolloutanalysis.Blame(in.Base.JudgedRevisions, in.Update.Name)
	if reason == "" {
		return nil
	}
	return new(condition(workloadv1alpha1.ConditionRolloutStalled, true, reason, "the rollout is held: "+evidence))
}

// withHold makes the Ready condition report a held rollout, unless a group is down for a reason that also needs a
// user's action.
func (r *report) withHold(ready metav1.Condition, found *podproblem.Problem) metav1.Condition {
	hasLastingProblem := !r.allAvailable() && found != nil && !found.Transient
	if r.rollout.hold == nil || hasLastingProblem {
		return ready
	}
	return condition(ready.Type, false, r.rollout.hold.Reason, r.rollout.hold.Message)
}
