package status

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/action"
)

// setAsleep sets or removes the Asleep (scaled to zero) condition. It must run after the other conditions are set,
// because it replaces the message of those with the reason ScaledToZero.
func (r *report) setAsleep() {
	if r.Asleep == nil {
		meta.RemoveStatusCondition(&r.st.Conditions, workloadv1alpha1.ConditionAsleep)
		return
	}
	r.set(*r.Asleep)
	isScaledToZero := r.Asleep.Status == metav1.ConditionTrue
	for i := range r.st.Conditions {
		if c := &r.st.Conditions[i]; isScaledToZero && c.Reason == workloadv1alpha1.ReasonScaledToZero {
			c.Message = r.Asleep.Message
		}
	}
}

// scaleToZeroEvents returns an Event if the model scales to zero, scales up from zero, fails to start, or begins to
// wait to be swapped in.
func scaleToZeroEvents(in *Input) []action.Event {
	if in.Asleep == nil {
		return nil
	}
	before := ptr.Deref(meta.FindStatusCondition(in.ModelServing.Status.Conditions, workloadv1alpha1.ConditionAsleep), metav1.Condition{})
	if in.Asleep.Reason == swapstate.ReasonFailedToStart && before.Reason != in.Asleep.Reason {
		return []action.Event{{Type: corev1.EventTypeWarning, Reason: in.Asleep.Reason, Message: in.Asleep.Message}}
	}
	beginsToWait := in.Asleep.Reason == workloadv1alpha1.ReasonWaitingForTurn && before.Reason != in.Asleep.Reason
	if !beginsToWait && (before.Status == metav1.ConditionTrue) == (in.Asleep.Status == metav1.ConditionTrue) {
		return nil
	}
	return normalEvent(in.Asleep.Reason, in.Asleep.Message)
}
