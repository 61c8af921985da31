package volcano

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	"github.com/gangway-serving/gangway/internal/gang"
)

// Diagnose implements gang.Scheduler.
func (s *Scheduler) Diagnose(o gang.Object, waiting []*corev1.Pod) (message string, obstacles gang.Obstacles) {
	pg := o.(*schedulingv1beta1.PodGroup)
	group, role := pg.Spec.NetworkTopology, (*schedulingv1beta1.NetworkTopologySpec)(nil)
	if len(pg.Spec.SubGroupPolicy) > 0 {
		role = pg.Spec.SubGroupPolicy[0].NetworkTopology // All roles have the same rolePolicy.
	}
	obstacles = append(s.Queue.obstacles(pg, waiting),
		gang.Obstacle{Kind: gang.TopologyConstraint, Message: constraint(group, "groupPolicy", "the group")},
		gang.Obstacle{Kind: gang.TopologyConstraint, Message: constraint(role, "rolePolicy", "each role replica")})
	// Only a gang's required Pods preempt other Pods, and those are already scheduled in a running gang.
	if pg.Spec.PriorityClassName != "" && pg.Status.Phase != schedulingv1beta1.PodGroupRunning &&
		slices.ContainsFunc(waiting, func(p *corev1.Pod) bool { return mayPreempt(&p.Spec) }) {
		obstacles = append(obstacles, gang.Obstacle{Message: s.whyNoPreemption(group != nil || role != nil)})
	}
	return unschedulableMessage(pg), slices.DeleteFunc(obstacles, func(o gang.Obstacle) bool { return o.Message == "" })
}

func mayPreempt(spec *corev1.PodSpec) bool {
	return ptr.Deref(spec.PreemptionPolicy, "") != corev1.PreemptNever
}

// whyNoPreemption explains what keeps a gang from preempting gangs of lower priority. It returns "" if nothing does.
func (s *Scheduler) whyNoPreemption(hasTopology bool) string {
	const nothing = "Volcano does not preempt Pods by priority"
	c := s.Config
	switch priority, gangs := c.plugin("priority"), c.plugin("gang"); {
	case c.hasAction("gangpreempt"):
		return ""
	case hasTopology:
		return "Volcano's preempt action skips gangs with a networkTopology; remove that field, or use the gangpreempt action in Volcano 1.15"
	case !c.hasAction("preempt"):
		return nothing + c.without("the preempt action")
	case priority == nil || !ptr.Deref(priority.Preemptable, true):
		return nothing + c.without("the priority plugin with enablePreemptable: true")
	case gangs != nil && ptr.Deref(gangs.Preemptable, true):
		return "Volcano does not preempt the required Pods of other gangs" + c.without("enablePreemptable: false for the gang plugin")
	default:
		return ""
	}
}

const requiresHyperNode = " requires one HyperNode of at most tier "

// constraint describes a hard topology constraint for a message. It returns "" unless t is a hard constraint with a
// tier.
func constraint(t *schedulingv1beta1.NetworkTopologySpec, policy, unit string) string {
	switch {
	case t == nil || t.Mode != schedulingv1beta1.HardNetworkTopologyMode:
		return ""
	case t.HighestTierAllowed != nil:
		return fmt.Sprintf("%s"+requiresHyperNode+"%d for %s", policy, *t.HighestTierAllowed, unit)
	case t.HighestTierName != "":
		return fmt.Sprintf("%s"+requiresHyperNode+"%q for %s", policy, t.HighestTierName, unit)
	default:
		return ""
	}
}

// unschedulableMessage returns the message of a PodGroup's Unschedulable condition. It returns "" if there is no such
// condition, or if a later condition has superseded it.
func unschedulableMessage(pg *schedulingv1beta1.PodGroup) string {
	var message string
	var last *schedulingv1beta1.PodGroupCondition
	for i := range pg.Status.Conditions {
		c := &pg.Status.Conditions[i]
		if c.Status != corev1.ConditionTrue || (last != nil && !c.LastTransitionTime.After(last.LastTransitionTime.Time)) {
			continue
		}
		last, message = c, ""
		if c.Type == schedulingv1beta1.PodGroupUnschedulableType {
			message = c.Message
		}
	}
	return message
}
