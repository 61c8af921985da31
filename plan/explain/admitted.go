package explain

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

// withPlannedUpdate returns the observed object as the planner would update it, if the manager has set the condition
// named by the ready argument to True for the current generation. Otherwise it returns the object unchanged. Once the
// manager considers the object ready, any difference between the two versions comes from a mutating admission policy,
// whose effect only the manager can know.
func withPlannedUpdate[T action.Object](observed T, writes []action.Sequence, conditions []metav1.Condition, ready string, generation int64) T {
	c := meta.FindStatusCondition(conditions, ready)
	isReadyForThisSpec := c != nil && c.Status == metav1.ConditionTrue && c.ObservedGeneration == generation
	if !isReadyForThisSpec {
		return observed
	}
	for _, sequence := range writes {
		for _, a := range slices.Concat(sequence.Stages...) {
			if wanted, is := a.Object.(T); is && a.Verb == action.Update {
				return wanted
			}
		}
	}
	return observed
}

// isOverwritten reports whether the observed Ready condition says that an admission policy reverts Gangway's changes to
// an object. If that object is a ModelServing's route, the reason is in the RouteReady condition.
func isOverwritten(ready *metav1.Condition, observed []metav1.Condition) bool {
	cause := ready
	if ready != nil && ready.Reason == workloadv1alpha1.ReasonRouteNotReady {
		cause = meta.FindStatusCondition(observed, workloadv1alpha1.ConditionRouteReady)
	}
	return cause != nil && cause.Reason == workloadv1alpha1.ReasonOverwritten
}

func overwritten(kind, name string, observed []metav1.Condition) (out []Finding) {
	for _, c := range observed {
		if c.Reason == workloadv1alpha1.ReasonOverwritten {
			out = append(out, Finding{Subject: kind, Names: []string{name}, State: "a policy changes its objects", Why: []string{c.Message}, Advice: problems[c.Reason].advice})
		}
	}
	return out[:min(1, len(out))]
}
