package explain

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// whyNotScaledToZero returns a suffix for the summary that says why a model that can scale to zero is still running. It
// returns "" for a model that is scaled to zero, because the Ready condition already says so.
func whyNotScaledToZero(conditions []metav1.Condition) string {
	switch c := meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionAsleep); {
	case c == nil || c.Status != metav1.ConditionFalse:
		return ""
	case c.Reason == swapstate.ReasonFailedToStart:
		return "; the model yields its GPUs to other models, because it failed to start after it was swapped in: " + c.Message
	default:
		return "; " + c.Message
	}
}

// whyScaledToZero returns why the ModelServing is scaled to zero, according to its Asleep condition. It returns "" if
// that condition is not True.
func (x *explanation) whyScaledToZero() string {
	if c := meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionAsleep); c != nil && c.Status == metav1.ConditionTrue {
		return c.Message
	}
	return ""
}
