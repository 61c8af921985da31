package route

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// Asleep returns the Asleep (scaled to zero) condition without its lastTransitionTime, or nil for a model that does not
// scale to zero. While the condition is True, the model has no Pods. observed are the conditions in the model's status.
//
// A model does not scale to zero during a rollout, because it would lose its working Pods and later cold start with an
// unproven template.
func Asleep(in Input, observed []metav1.Condition, rollingOut bool) *metav1.Condition {
	if in.ScaleToZero == nil {
		return nil
	}
	c := &metav1.Condition{Type: workloadv1alpha1.ConditionAsleep, Status: metav1.ConditionFalse, Reason: workloadv1alpha1.ReasonAwake}
	wasScaledToZero := meta.IsStatusConditionTrue(observed, c.Type)
	switch idle := reportedCondition(in, names.ConditionIdle); {
	case idle == nil:
		c.Reason = workloadv1alpha1.ReasonNoDemandReports
		c.Message = "the model cannot scale to zero until its route is served by Gangway's own Gateway with gangway-proxy, which reports requests"
	case rollingOut && modelinfo.UsesSwapping(in.ScaleToZero) && (idle.Status != metav1.ConditionTrue || !wasScaledToZero):
		c.Reason, c.Message = swapstate.ReasonCannotYield, "the model does not scale to zero or yield its GPUs until its rollout is complete"
	case idle.Status != metav1.ConditionTrue:
		c.Message = "the model is not scaled to zero: " + idle.Message
	case rollingOut && !wasScaledToZero:
		c.Message = "the model is idle and will scale to zero when its rollout is complete"
	default:
		c.Status, c.Reason, c.Message = metav1.ConditionTrue, workloadv1alpha1.ReasonIdle, "the model is scaled to zero: "+idle.Message
		if idle.Reason == workloadv1alpha1.ReasonGaveWay || idle.Reason == workloadv1alpha1.ReasonWaitingForTurn {
			c.Reason = idle.Reason
		}
	}
	return c
}
