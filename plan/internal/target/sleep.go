package target

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// IsAsleep reports whether the model is idle, and so wants no groups.
func (m *Model) IsAsleep() bool { return m.Sleep != nil && m.Sleep.Status == metav1.ConditionTrue }

func (m *Model) sleepCondition() *metav1.Condition {
	if m.View.Route.ScaleToZero == nil {
		return nil
	}
	observed := m.Status.Conditions
	rollingOut := meta.IsStatusConditionTrue(observed, workloadv1alpha1.ConditionUpdateInProgress) || m.Strategy.hasCanary(m)
	c := route.Asleep(m.View.Route, observed, rollingOut)
	if c == nil || c.Status != metav1.ConditionTrue || meta.IsStatusConditionTrue(observed, workloadv1alpha1.ConditionAsleep) {
		return c
	}
	if why := m.wakeObstacle(); why != "" {
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, workloadv1alpha1.ReasonAwake, "the model is idle, but could not wake again: "+why
	}
	return c
}

// wakeObstacle returns why the Pods that work now would not come back; "" if nothing is known.
func (m *Model) wakeObstacle() string {
	if !slices.ContainsFunc(m.View.Pods, state.IsReady) {
		return ""
	}
	if m.Refusal != nil {
		return m.Refusal.Message
	}
	// A new group has the full minimum. One that has reached it shows that it fits.
	lowered := facts.Count(m.Status.Groups, func(g workloadv1alpha1.GroupStatus) bool { return len(g.MinRoleReplicas) > 0 })
	if lowered > 0 && lowered >= int(m.Status.ServingReplicas) {
		return "its gangs would require role replicas that have found no nodes; lower their number, or gangPolicy.minRoleReplicas"
	}
	return ""
}
