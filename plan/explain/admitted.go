package explain

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

// asWritten returns an object as a planner wants to update it, if the manager has found it ready for the present spec.
// The difference is then that of a mutating policy, which only the manager can know.
func asWritten[T action.Object](observed T, stages [][]action.Action, conditions []metav1.Condition, ready string, generation int64) T {
	if c := meta.FindStatusCondition(conditions, ready); c == nil || c.Status != metav1.ConditionTrue || c.ObservedGeneration != generation {
		return observed
	}
	for _, stage := range stages {
		for _, a := range stage {
			if wanted, is := a.Object.(T); is && a.Verb == action.Update {
				return wanted
			}
		}
	}
	return observed
}

// isOverwritten reports whether an observed condition says that a policy defeats an object. Ready repeats the reason of the route.
func isOverwritten(c *metav1.Condition) bool {
	return c != nil && (c.Reason == workloadv1alpha1.ReasonOverwritten || strings.HasPrefix(c.Message, workloadv1alpha1.ReasonOverwritten+": "))
}

func overwritten(kind, name string, observed []metav1.Condition) (out []Finding) {
	for _, c := range observed {
		if c.Reason == workloadv1alpha1.ReasonOverwritten {
			out = append(out, Finding{Subject: kind, Names: []string{name}, State: "a policy changes its objects", Why: []string{c.Message}, Advice: problems[c.Reason].advice})
		}
	}
	return out[:min(1, len(out))]
}
