package status

import (
	"cmp"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/internal/podstoschedule"
	"github.com/gangway-serving/gangway/plan/state"
)

// gangScheduled returns how many Pods of a group have a node, and how many its gang requires.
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

// evaluationTime is longer than Volcano needs to evaluate a gang after a Pod was added.
const evaluationTime = 3 * time.Second

// awaitsEvaluation reports whether Volcano may not have evaluated the complete gang yet, because a Pod was
// created a moment ago. Volcano reports an incomplete gang as unschedulable, which is not a problem.
func (d *diagnoser) awaitsEvaluation(g *Group) bool {
	if !d.hasGang(g) {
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
	message, obstacles := gang.Diagnose(scheduler, main, waiting)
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
		message = withNeed(withObstacles(volcano.Reason(message), obstacles), waiting)
	}
	if p := d.notProcessed(g); message == "" && p != nil {
		details.Cause = podproblem.IgnoredByScheduler
		message = fmt.Sprintf("scheduler %q has not processed them; check that %sit is running", p.Spec.SchedulerName, claimsExist(p))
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

// claimsExist returns the first thing to check for a Pod with resourceClaims, because a scheduler ignores it until they exist.
func claimsExist(p *state.Pod) string {
	if len(p.Spec.ResourceClaims) == 0 {
		return ""
	}
	return "the ResourceClaims were created, and that "
}

// withNeed puts what Pods request before the scheduler's reason, which often names no resource.
func withNeed(reason string, pods []*corev1.Pod) string {
	return podproblem.PrependNeed(reason, capacity.Need(pods), pods...)
}

// isComplete reports whether a group has all of its desired role replicas.
func isComplete(g *Group) bool {
	complete := 0
	for _, r := range g.Replicas {
		if r.Complete {
			complete++
		}
	}
	return g.DesiredReplicas > 0 && complete >= g.DesiredReplicas
}

// schedulerTimeout is how long a scheduler may take to set the condition PodScheduled of a new Pod.
const schedulerTimeout = 30 * time.Second

// notProcessed returns a Pod that no scheduler has processed in time: no scheduler of that name is
// running, or the queue of its gang does not exist or is closed.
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

// unschedulable reports a Pod that its scheduler cannot place. Pods of an incomplete gang are ignored.
func (d *diagnoser) unschedulable(g *Group) *podproblem.Problem {
	found := eachPod(podproblem.Unschedulable)(d, g)
	if p := d.notProcessed(g); found == nil && p != nil {
		found = &podproblem.Problem{Reason: workloadv1alpha1.ReasonUnschedulable, Message: fmt.Sprintf(
			"Pod %q: scheduler %q has not processed it; check that %sthe scheduler is running", p.Name, p.Spec.SchedulerName, claimsExist(p))}
		found.Cause = podproblem.IgnoredByScheduler
	}
	main, scheduler := d.gangOf(g)
	if found == nil || main == nil {
		return found
	}
	if g.ActivePods < scheduler.State(main).MinPods || d.awaitsEvaluation(g) {
		return nil
	}
	_, obstacles := gang.Diagnose(scheduler, main, podstoschedule.OfGang(scheduler, main, g.Group))
	found.Message, found.Obstacle = withObstacles(found.Message, obstacles), obstacles.MostSpecific()
	return found
}

// roleSurgeWithoutNodes reports the further replica of a role that a rollout waits for. Its group is available without it.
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
