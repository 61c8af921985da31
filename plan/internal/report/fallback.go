package report

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/fallback"
	"github.com/gangway-serving/gangway/plan/status"
)

// AddFallback sets or removes the condition FallbackResolved, with an Event when it becomes False.
func AddFallback(o *arbiter.Outcome, out *status.Output) {
	c := fallback.Resolved(o.View.Route)
	if c == nil {
		meta.RemoveStatusCondition(&out.Status.Conditions, fallback.ConditionResolved)
		return
	}
	c.ObservedGeneration, c.LastTransitionTime = o.Generation, metav1.NewTime(o.Clock.Now.Truncate(time.Second))
	meta.SetStatusCondition(&out.Status.Conditions, *c)
	if c.Status == metav1.ConditionFalse && !meta.IsStatusConditionFalse(o.Status.Conditions, c.Type) {
		out.Events = append(out.Events, action.Event{Type: corev1.EventTypeWarning, Reason: c.Reason, Message: c.Message})
	}
}
