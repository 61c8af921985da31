package report

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/hungengines"
	"github.com/gangway-serving/gangway/plan/status"
)

// AddHungEngines sets or removes the EnginesHung condition. A hung engine's Pod can be Ready, so nothing else would
// show the hang while its recovery is waiting.
func AddHungEngines(o *arbiter.Outcome, out *status.Output) {
	if len(o.Hung) == 0 {
		meta.RemoveStatusCondition(&out.Status.Conditions, workloadv1alpha1.ConditionEnginesHung)
		return
	}
	c := hungengines.Condition(o.Hung)
	c.ObservedGeneration, c.LastTransitionTime = o.Generation, metav1.NewTime(o.Clock.Now.Truncate(time.Second))
	meta.SetStatusCondition(&out.Status.Conditions, c)
}
