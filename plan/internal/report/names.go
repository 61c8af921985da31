package report

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/status"
)

// AddUnservedName sets the Ready condition to False with the given message, which describes a model name that no Pod
// serves. It does nothing if message is empty, or if Ready already reports another problem, because that problem may be
// the cause.
func AddUnservedName(o *arbiter.Outcome, message string, out *status.Output) {
	ready := meta.FindStatusCondition(out.Status.Conditions, workloadv1alpha1.ConditionReady)
	if message == "" || ready.Status != metav1.ConditionTrue {
		return
	}
	ready.Status, ready.Reason, ready.Message = metav1.ConditionFalse, workloadv1alpha1.ReasonNameNotServed, message
	ready.LastTransitionTime = metav1.NewTime(o.Clock.Now.Truncate(time.Second))
	old := meta.FindStatusCondition(o.Status.Conditions, workloadv1alpha1.ConditionReady)
	if old != nil && old.Status == metav1.ConditionFalse {
		ready.LastTransitionTime = old.LastTransitionTime
	}
	if old == nil || old.Reason != ready.Reason {
		out.Events = append(out.Events, action.Event{Type: corev1.EventTypeWarning, Reason: ready.Reason, Message: message})
	}
}
