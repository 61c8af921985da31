package status

import (
	"cmp"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/internal/podstoschedule"
	"github.com/gangway-serving/gangway/plan/state"
)

// gangScheduled returns how many of a group's Pods have been scheduled to a node, and how many its gang requires.
func (d *diagnoser) gangScheduled(g *Group) (scheduled, required int) {
	main, scheduler := d.gangOf(g)
	if main == nil {
		return 0, 0
	}
	for _, replica := range g.Replicas {
		for _, p := range replica.Pods {
			if !p.IsTerminating() && p.Spec.NodeName != "" {
				scheduled++
			}
		}
	}
	return scheduled, scheduler.State(main).MinPods
}

// evaluationTime is an upper bound on the time that Volcano needs to evaluate a gang after a Pod is added.
const evaluationTime = 3 * time.Second

// awaitsEvaluation reports whether Volcano may not have evaluated the complete gang yet, because a Pod was created a
// moment ago. Volcano reports an incomplete gang as unschedulable, which is not a real problem.
func (d *diagnoser) awaitsEvaluation(g *Group) bool {
	if g.MainGang() == nil {
		return false
	}
	var newest metav1.Time
	for _, replica := range g.Replicas {
		for _, p := range replica.Pods {
			if !p.IsTerminating() && newest.Before(&p.CreationTimestamp) {
				newest = p.CreationTimestamp
			}
		}
	}
	at := newest.Add(evaluationTime)
	if newest.IsZero() || !d.Now.Before(at) {
		return false
	}
	d.requeueAt(at)
	return true
}

// gangPending reports a gang that is not scheduled, with the scheduler's message about the gang or one of its
// Pods.
func (d *diagnoser) gangPending(g *Group) *podproblem.Problem {
	scheduled, required := d.gangScheduled(g)
	switch {
	case scheduled >= required:
		return nil
	case g.ActivePods < required && isComplete(g):
		return &podproblem.Problem{Reason: workloadv1alpha1.ReasonGangPending, Message: fmt.Sprintf(
			"ServingGroup %q: its PodGroup requires %d Pods, but the group has %d; look for a webhook or policy that changes PodGroups",
			g.Name, required, g.ActivePods)}
	case g.ActivePods < required:
		return nil
	}
	main, scheduler := d.gangOf(g)
	waiting := podstoschedule.OfGang(scheduler, main, g.Group)
	message, obstacles := scheduler.Diagnose(main, waiting)
	if message == "" {
		for _, r := range g.Replicas {
			for _, p := range r.Pods {
				if c := p.Condition(corev1.PodScheduled); message == "" && c != nil && c.Status == corev1.ConditionFalse && !p.IsTerminating() {
					message = c.Message
				}
			}
		}
	}
	var details podproblem.Details
	if message != "" {
		details.Obstacle = obstacles.MostSpecific()
		message = withNeed(obstacles.AppendTo(volcano.Reason(message)), waiting)
	}
	if p := d.notProcessed(g); message == "" && p != nil {
		details.Cause = podproblem.IgnoredByScheduler
		message = fmt.Sprintf("scheduler %q has not processed them; check that %sit is running", p.Spec.SchedulerName, resourceClaimsAdvice(p))
		if queue := scheduler.State(main).Queue; queue != "" {
			message += fmt.Sprintf(", and that queue %q exists and is open", queue)
		}
	}
	if message == "" || d.awaitsEvaluation(g) {
		return nil
	}
	return &podproblem.Problem{Reason: workloadv1alpha1.ReasonGangPending, Details: details, Message: fmt.Sprintf(
		"ServingGroup %q: %d of the %d Pods that its gang requires are scheduled: %s", g.Name, scheduled, required, message)}
}

// resourceClaimsAdvice returns a clause that tells the user to check a Pod's ResourceClaims, or "" if the Pod has none.
// They are the first thing to check, because a scheduler ignores the Pod until they exist.
func resourceClaimsAdvice(p *state.Pod) string {
	if len(p.Spec.ResourceClaims) == 0 {
		return ""
	}
	return "the ResourceClaims were created, and that "
}

// withNeed prefixes the scheduler's reason with the resources that the Pods request, because the reason often does not
// name a resource.
func withNeed(reason string, pods []*corev1.Pod) string {
	return podproblem.PrependNeed(reason, capacity.Need(pods), pods...)
}

// isComplete reports whether all of a group's desired role replicas exist with all of their Pods.
func isComplete(g *Group) bool {
	complete := 0
	for _, r := range g.Replicas {
		if r.Complete {
			complete++
		}
	}
	return g.DesiredReplicas > 0 && complete >= g.DesiredReplicas
}

// schedulerTimeout is how long a scheduler may take to set the PodScheduled condition on a new Pod.
const schedulerTimeout = 30 * time.Second

// notProcessed returns a Pod that no scheduler has processed within schedulerTimeout, or nil. This happens if no
// scheduler with that name is running, or if the gang's queue does not exist or is closed.
func (d *diagnoser) notProcessed(g *Group) *state.Pod {
	for _, replica := range g.Replicas {
		for _, p := range replica.Pods {
			if p.IsTerminating() || p.IsFinished() || p.Spec.NodeName != "" || p.Condition(corev1.PodScheduled) != nil {
				continue
			}
			at := p.CreationTimestamp.Add(schedulerTimeout)
			if !d.Now.Before(at) {
				return p
			}
			d.requeueAt(at)
		}
	}
	return nil
}

// unschedulable reports a Pod for which the scheduler cannot find a node. It ignores the Pods of an incomplete gang.
func (d *diagnoser) unschedulable(g *Group) *podproblem.Problem {
	found := eachPod(podproblem.Unschedulable)(d, g)
	if p := d.notProcessed(g); found == nil && p != nil {
		found = &podproblem.Problem{Reason: workloadv1alpha1.ReasonUnschedulable, Message: fmt.Sprintf(
			"Pod %q: scheduler %q has not processed it; check that %sthe scheduler is running", p.Name, p.Spec.SchedulerName, resourceClaimsAdvice(p))}
		found.Cause = podproblem.IgnoredByScheduler
	}
	main, scheduler := d.gangOf(g)
	if found == nil || main == nil {
		return found
	}
	if g.ActivePods < scheduler.State(main).MinPods || d.awaitsEvaluation(g) {
		return nil
	}
	_, obstacles := scheduler.Diagnose(main, podstoschedule.OfGang(scheduler, main, g.Group))
	found.Message, found.Obstacle = obstacles.AppendTo(found.Message), obstacles.MostSpecific()
	return found
}

// roleSurgeWithoutNodes reports a role's surge replica that a rollout is waiting for, and that lacks quota or a node.
// The other checks miss it, because its group is available without it.
func (d *diagnoser) roleSurgeWithoutNodes() *podproblem.Problem {
	for i := range d.Groups {
		if g := &d.Groups[i]; g.Kept && g.AwaitsUpdate {
			if found := cmp.Or(d.awaitsQuota(g), d.unschedulable(g)); found != nil {
				return found
			}
		}
	}
	return nil
}
