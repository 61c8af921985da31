package status

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

// setAsleep sets the condition Asleep, after the others.
func (r *report) setAsleep() {
	if r.Asleep == nil {
		meta.RemoveStatusCondition(&r.st.Conditions, workloadv1alpha1.ConditionAsleep)
		return
	}
	r.set(*r.Asleep)
	asleep := r.Asleep.Status == metav1.ConditionTrue
	for i := range r.st.Conditions {
		if c := &r.st.Conditions[i]; asleep && c.Reason == workloadv1alpha1.ReasonScaledToZero {
			c.Message = r.Asleep.Message
		}
	}
}

// sleepEvents reports that the model falls asleep or wakes.
func sleepEvents(in *Input) []action.Event {
	wasAsleep := meta.IsStatusConditionTrue(in.ModelServing.Status.Conditions, workloadv1alpha1.ConditionAsleep)
	if in.Asleep == nil || wasAsleep == (in.Asleep.Status == metav1.ConditionTrue) {
		return nil
	}
	return normalEvent(in.Asleep.Reason, in.Asleep.Message)
}
