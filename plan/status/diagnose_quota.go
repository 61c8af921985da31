package status

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/state"
)

// pods yields the Pods of a group, except those that Gangway is deleting.
func (g *Group) pods(yield func(*corev1.Pod) bool) {
	for _, r := range g.Replicas {
		for _, p := range r.Pods {
			if !p.Removing && !yield(p.Pod) {
				return
			}
		}
	}
}

// awaitsQuota reports Pods that a scheduler has evicted or not admitted yet, with the scheduler's reason.
func (d *diagnoser) awaitsQuota(g *Group) *podproblem.Problem {
	if !facts.HasPod(g.Replicas, func(p *state.Pod) bool { return facts.AwaitsQuota(p) || facts.HasLostQuota(p) }) {
		return nil
	}
	for scheduler := range d.Schedulers.Quota {
		why, recheck := scheduler.WhyWaiting(g.AllGangs, slices.Collect(g.pods), d.Now)
		if why != nil {
			return &podproblem.Problem{Reason: why.Reason, Message: why.Message}
		}
		if !recheck.IsZero() {
			d.requeueAt(recheck)
		}
	}
	return nil
}

// kueueAdmissionTime is how long Kueue may take to admit a Pod that fits the quota. After that time, the Pod is
// reported as waiting.
const kueueAdmissionTime = 5 * time.Second

// gatedByKueue reports a Pod that Kueue has gated although Gangway did not submit it, for example because the namespace has a
// default queue. Gangway does not read the Workloads of such Pods.
func (d *diagnoser) gatedByKueue(g *Group) *podproblem.Problem {
	return eachPod(func(p *state.Pod) *podproblem.Problem {
		isGated := slices.Contains(p.Spec.SchedulingGates, corev1.PodSchedulingGate{Name: kueuepod.Gate})
		if !isGated || p.Spec.NodeName != "" || facts.AwaitsQuota(p) {
			return nil
		}
		if at := p.CreationTimestamp.Add(kueueAdmissionTime); d.Now.Before(at) {
			d.requeueAt(at)
			return nil
		}
		cause := podproblem.KueueGate
		if p.Labels[kueuepod.LabelQueue] == "" {
			cause = podproblem.KueueGateWithoutQueue
		}
		return &podproblem.Problem{Reason: workloadv1alpha1.ReasonWaitingForQuota, Message: kueuepod.WhyGated(p), Cause: cause}
	})(d, g)
}

// whyOutsideQuota returns why some Pods of the kept groups do not count against the quota that the model asks for, or
// nil if no enabled scheduler reports such Pods.
func (d *diagnoser) whyOutsideQuota() *gang.Refusal {
	kept := func(yield func(*corev1.Pod) bool) {
		for i := range d.Groups {
			for pod := range d.Groups[i].pods {
				if d.Groups[i].Kept && !yield(pod) {
					return
				}
			}
		}
	}
	for scheduler := range d.Schedulers.Quota {
		if why := scheduler.WhyOutside(d.ModelServing, kept); why != nil {
			return why
		}
	}
	return nil
}

// admission returns the GangSchedulingReady condition for a model whose scheduler grants quota, such as Kueue. The
// condition is True once all Pods are admitted, whether or not they have nodes.
func (r *report) admission() metav1.Condition {
	const t = workloadv1alpha1.ConditionGangSchedulingReady
	if refusal := r.scheduler().Refusal(); refusal != nil {
		return condition(t, false, refusal.Reason, refusal.Message)
	}
	waiting := ""
	for i := range r.Groups {
		g := &r.Groups[i]
		if !g.Kept && !g.Recreating || g.Available && !g.AwaitsUpdate {
			continue
		}
		if p := r.awaitsQuota(g); p != nil {
			return condition(t, false, p.Reason, p.Message)
		}
		if lacksPods := g.DesiredReplicas > 0 && g.ActivePods == 0; waiting == "" && (lacksPods || facts.HasPod(g.Replicas, facts.AwaitsQuota)) {
			waiting = g.Name
		}
	}
	if why := r.whyOutsideQuota(); why != nil {
		return condition(t, false, why.Reason, why.Message)
	}
	if waiting != "" {
		return condition(t, false, workloadv1alpha1.ReasonGroupsCreating, fmt.Sprintf("ServingGroup %q is not admitted yet", waiting))
	}
	return condition(t, true, workloadv1alpha1.ReasonGangScheduled, "the queue has admitted all ServingGroups")
}
