package target

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/swapstartup"
	"github.com/gangway-serving/gangway/plan/route"
)

func isScaledToZero(c *metav1.Condition) bool { return c != nil && c.Status == metav1.ConditionTrue }

// scaleToZeroCondition returns the Asleep condition, or nil for a model that does not scale to zero.
func scaleToZeroCondition(m *Model) *metav1.Condition {
	if m.View.Route.ScaleToZero == nil {
		return nil
	}
	observed := m.Status.Conditions
	if swapstartup.CannotStart(observed...) && !slices.ContainsFunc(m.Groups, func(g *Group) bool { return g.Serving }) {
		return route.Asleep(m.View.Route, observed, false)
	}
	rollingOut := meta.IsStatusConditionTrue(observed, workloadv1alpha1.ConditionUpdateInProgress) || m.Strategy.hasCanary(m.Model)
	// A download can fail for days. The model can scale to zero in the meantime, because it scales up again with its existing revision.
	c := route.Asleep(m.View.Route, observed, m.Held || rollingOut && !m.AwaitsWeights())
	scalesToZeroNow := isScaledToZero(c) && !meta.IsStatusConditionTrue(observed, workloadv1alpha1.ConditionAsleep)
	// The control plane must learn in advance that the model cannot yield its GPUs. Otherwise it would needlessly swap
	// out other models along with this model.
	mayBeSwappedOut := c.Reason == workloadv1alpha1.ReasonAwake && modelinfo.UsesSwapping(m.View.Route.ScaleToZero)
	if !scalesToZeroNow && !mayBeSwappedOut {
		return c
	}
	switch why := coldStartObstacle(m); {
	case why == "":
	case modelinfo.UsesSwapping(m.View.Route.ScaleToZero):
		c.Status, c.Reason = metav1.ConditionFalse, swapstate.ReasonCannotYield
		c.Message = "the model does not scale to zero or yield its GPUs, because it would be unable to scale up again: " + why
	default:
		c.Status, c.Reason = metav1.ConditionFalse, workloadv1alpha1.ReasonAwake
		c.Message = "the model is idle, but would be unable to scale up again from zero: " + why
	}
	return c
}

// coldStartObstacle returns why the working Pods would not come back after scaling to zero, or "" if no reason is known.
func coldStartObstacle(m *Model) string {
	if !slices.ContainsFunc(m.View.Pods, podstate.IsReady) {
		return ""
	}
	if m.Refusal != nil {
		return m.Refusal.Message
	}
	if m.AwaitsWeights() && m.Interim == nil {
		return "its weights are not on their volume"
	}
	// After a cold start, a new gang requires the full minimum number of replicas. Only a serving group whose minimum
	// has not been lowered shows that such a gang fits.
	lowered := facts.Count(m.Status.Groups, func(g workloadv1alpha1.GroupStatus) bool { return len(g.MinRoleReplicas) > 0 })
	if lowered > 0 && lowered >= int(m.Status.ServingReplicas) {
		return "its gangs would require role replicas that could not be scheduled; lower gangPolicy.minRoleReplicas, or the replicas of the role or its RoleScalingAdapter"
	}
	if !restartsWithSameRevisions(m) {
		return "its ServingGroups would not come back at their current revisions; finish or undo the rollout"
	}
	return ""
}
