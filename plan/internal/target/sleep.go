package target

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/turn"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/start"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

func isAsleep(c *metav1.Condition) bool { return c != nil && c.Status == metav1.ConditionTrue }

// sleepCondition returns the condition Asleep, or nil for a model that does not scale to zero. A model that is asleep
// wants no groups.
func sleepCondition(f *facts.Model, strategy Strategy, groups []*Group) *metav1.Condition {
	if f.View.Route.ScaleToZero == nil {
		return nil
	}
	observed := f.Status.Conditions
	if start.IsHopeless(observed...) && !slices.ContainsFunc(groups, func(g *Group) bool { return g.Serving }) {
		return route.Asleep(f.View.Route, observed, false)
	}
	rollingOut := meta.IsStatusConditionTrue(observed, workloadv1alpha1.ConditionUpdateInProgress) || strategy.hasCanary(f)
	// A download can fail for days. Meanwhile the model may sleep, because it wakes with the revision that it has.
	c := route.Asleep(f.View.Route, observed, f.Held || rollingOut && !f.AwaitsWeights())
	fallsAsleep := isAsleep(c) && !meta.IsStatusConditionTrue(observed, workloadv1alpha1.ConditionAsleep)
	// The control plane must know beforehand, or other models would give way together with this one in vain.
	mayBeAsked := c.Reason == workloadv1alpha1.ReasonAwake && modelinfo.TakesTurns(f.View.Route.ScaleToZero)
	if !fallsAsleep && !mayBeAsked {
		return c
	}
	switch why := wakeObstacle(f, strategy, groups); {
	case why == "":
	case modelinfo.TakesTurns(f.View.Route.ScaleToZero):
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, turn.ReasonCannotGiveWay, "the model does not scale to zero or yield its GPUs, because it would be unable to scale up again: "+why
	default:
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, workloadv1alpha1.ReasonAwake, "the model is idle, but would be unable to scale up again from zero: "+why
	}
	return c
}

// wakeObstacle returns why the Pods that work now would not come back; "" if nothing is known.
func wakeObstacle(f *facts.Model, strategy Strategy, groups []*Group) string {
	if !slices.ContainsFunc(f.View.Pods, state.IsReady) {
		return ""
	}
	if f.Refusal != nil {
		return f.Refusal.Message
	}
	if f.AwaitsWeights() && f.Interim == nil {
		return "its weights are not on their volume"
	}
	// A new group has the full minimum. One that has reached it shows that it fits.
	lowered := facts.Count(f.Status.Groups, func(g workloadv1alpha1.GroupStatus) bool { return len(g.MinRoleReplicas) > 0 })
	if lowered > 0 && lowered >= int(f.Status.ServingReplicas) {
		return "its gangs would require role replicas that could not be scheduled; lower gangPolicy.minRoleReplicas, or the replicas of the role or its RoleScalingAdapter"
	}
	if !wakesWithSameRevisions(f, strategy, groups) {
		return "its ServingGroups would not come back at their current revisions; finish or undo the rollout"
	}
	return ""
}
