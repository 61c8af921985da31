package oldplanner

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// decideSleep lets all later decisions treat a sleeping model like one with 0 replicas.
func (c *computation) decideSleep() {
	if c.snapshot.Route.ScaleToZero == nil {
		return
	}
	observed := c.ms.Status.Conditions
	// New groups ignore the partitions of roles, so sleep would complete such a canary.
	rollingOut := meta.IsStatusConditionTrue(observed, workloadv1alpha1.ConditionUpdateInProgress) || c.byRole && c.hasOutdatedPods()
	if c.sleep = route.Asleep(c.snapshot.Route, observed, rollingOut); !c.isAsleep() {
		return
	}
	if why := c.wakeObstacle(); why != "" && !meta.IsStatusConditionTrue(observed, workloadv1alpha1.ConditionAsleep) {
		c.sleep.Status, c.sleep.Reason = metav1.ConditionFalse, workloadv1alpha1.ReasonAwake
		c.sleep.Message = "the model is idle, but could not wake again: " + why
		return
	}
	c.replicas = 0
}

// wakeObstacle returns why the Pods that work now would not come back; "" if nothing is known.
func (c *computation) wakeObstacle() string {
	if !slices.ContainsFunc(c.snapshot.Pods, state.IsReady) {
		return ""
	}
	if c.refusal != nil {
		return c.refusal.Message
	}
	// A new group has the full minimum. One that has reached it shows that it fits.
	lowered := 0
	for _, g := range c.ms.Status.Groups {
		if len(g.MinRoleReplicas) > 0 {
			lowered++
		}
	}
	if lowered > 0 && lowered >= int(c.ms.Status.ServingReplicas) {
		return "its gangs would require role replicas that have found no nodes; lower their number, or gangPolicy.minRoleReplicas"
	}
	return ""
}

func (c *computation) hasOutdatedPods() bool {
	return slices.ContainsFunc(c.snapshot.Pods, func(p *corev1.Pod) bool {
		return !c.update.Matches(p.Labels[names.LabelRole], p.Labels[names.LabelRevision], p.Labels[names.LabelRoleTemplateHash])
	})
}

func (c *computation) isAsleep() bool {
	return c.sleep != nil && c.sleep.Status == metav1.ConditionTrue
}

// isWaking reports whether a Ready entry Pod has to wait for the rest of its group. Usually it would get requests while no
// group serves, but here the Gateway holds them. After the progress deadline, a wrong probe is the likelier cause.
func (c *computation) isWaking(r *state.Replica) bool {
	held := c.sleep != nil && c.sleep.Reason != workloadv1alpha1.ReasonNoDemandReports
	return held && !c.groupOf(r).serving && !hasLabel(r.Entry(), names.LabelServing) && c.isBefore(r.Entry().CreationTimestamp.Add(c.deadline))
}
