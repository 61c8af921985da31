package kueue

import (
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/words"
)

// responseTime is how long Kueue may take to create a Workload or to remove a gate before it is reported as unavailable.
const responseTime = 30 * time.Second

// decisionTime is how long a new Workload can lack a decision before it is reported as waiting. Without it, every startup would cause
// a warning. In a StrictFIFO queue, Kueue does not look at a Workload until the earlier ones are admitted.
const decisionTime = 5 * time.Second

// WhyWaiting implements gang.QuotaScheduler.
func (s Scheduler) WhyWaiting(gangs []gang.Object, pods []*corev1.Pod, now time.Time) (why *gang.Refusal, recheck time.Time) {
	seen := map[string]bool{}
	for _, pod := range pods {
		name := API.GangOf(pod)
		if seen[name] || !API.AwaitsQuota(pod) && !API.IsEvicted(pod) {
			continue
		}
		seen[name] = true
		if s.Recalled != nil {
			return s.Recalled, time.Time{}
		}
		var workload *Workload
		if i := slices.IndexFunc(gangs, func(o gang.Object) bool { return API.IsGang(o) && o.GetName() == name }); i >= 0 {
			workload = gangs[i].(*Workload)
		}
		members := slices.DeleteFunc(slices.Clone(pods), func(other *corev1.Pod) bool { return API.GangOf(other) != name })
		why, at := Explain(workload, members, now)
		if why != nil {
			return why, time.Time{}
		}
		if recheck.IsZero() || !at.IsZero() && at.Before(recheck) {
			recheck = at
		}
	}
	return nil, recheck
}

// Explain returns why Kueue has not started the Pods of one Workload. w is nil if the Workload does not exist. The result is nil
// while Pods are missing or Kueue is still expected to act. In the second case, recheck is when to ask again.
func Explain(w *Workload, pods []*corev1.Pod, now time.Time) (why *gang.Refusal, recheck time.Time) {
	queue := QueueOf(pods[0])
	if w != nil && w.DeletionTimestamp == nil && !w.isAdmitted() {
		if at := w.CreationTimestamp.Add(decisionTime); !w.isEvaluated() && now.Before(at) {
			return nil, at
		}
		return &gang.Refusal{Queue: queue, Reason: workloadv1alpha1.ReasonWaitingForQuota, Message: fmt.Sprintf(
			"Workload %q is waiting in Kueue's queue %q: %s", w.Name, queue, strings.Join(causes(w), "; "))}, time.Time{}
	}
	gated := slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool { return !API.AwaitsQuota(pod) || pod.DeletionTimestamp != nil })
	total, _ := strconv.Atoi(pods[0].Annotations[annotationTotal]) // A Pod outside a Pod group lacks this annotation.
	if len(gated) == 0 || w == nil && len(pods) < total {
		return nil, time.Time{}
	}
	since := slices.MaxFunc(gated, func(a, b *corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) }).CreationTimestamp
	message := fmt.Sprintf("Kueue has not created a Workload for Pod %q in queue %q; check that Kueue is running, that its pod integration is enabled, "+
		"and that its managedJobsNamespaceSelector includes namespace %q", gated[0].Name, queue, gated[0].Namespace)
	if class := gated[0].Labels[LabelPriorityClass]; class != "" {
		message += fmt.Sprintf("; also check that WorkloadPriorityClass %q exists", class)
	}
	if w != nil {
		message = fmt.Sprintf("Kueue has not removed the scheduling gate of Pod %q, although Workload %q has quota; check that Kueue is running", gated[0].Name, w.Name)
		if c := meta.FindStatusCondition(w.Status.Conditions, conditionAdmitted); c != nil && since.Before(&c.LastTransitionTime) {
			since = c.LastTransitionTime
		}
	}
	if at := since.Add(responseTime); now.Before(at) {
		return nil, at
	}
	return &gang.Refusal{Queue: queue, Reason: workloadv1alpha1.ReasonKueueUnavailable, Message: message}, time.Time{}
}

// WhyOutside implements gang.QuotaScheduler.
func (s Scheduler) WhyOutside(ms *workloadv1alpha1.ModelServing, pods iter.Seq[*corev1.Pod]) *gang.Refusal {
	queue := QueueOf(ms)
	switch {
	case !s.Enabled || queue == "":
		return nil
	case !s.FormsGangs(ms, ms.Spec.SchedulerName):
		return &gang.Refusal{Queue: queue, Reason: workloadv1alpha1.ReasonOutsideQueue, Message: fmt.Sprintf(
			"the model does not use Kueue's queue %q, because schedulerName is %q; set schedulerName to %s, or remove the label %s",
			queue, ms.Spec.SchedulerName, corev1.DefaultSchedulerName, LabelQueue)}
	default:
		return Outside(ms, pods)
	}
}

// Outside reports the Pods of a model that were not submitted to the queue in the model's label. It returns nil if there are none.
func Outside(model metav1.Object, pods iter.Seq[*corev1.Pod]) *gang.Refusal {
	queue := QueueOf(model)
	var names []string
	for pod := range pods {
		if pod.DeletionTimestamp == nil && (QueueOf(pod) != queue || !kueuepod.IsManaged(pod)) {
			names = append(names, pod.Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return &gang.Refusal{Queue: queue, Reason: workloadv1alpha1.ReasonOutsideQueue, Message: fmt.Sprintf(
		"Kueue's queue %q does not include %s, such as %q, because the queue applies only to new replicas; to replace the old ones, run %s",
		queue, words.Count(len(names), "Pod"), slices.Min(names), RestartCommand(model))}
}

// causes returns Kueue's own reasons why a Workload is not admitted.
func causes(w *Workload) (all []string) {
	find := func(conditionType string) string {
		if c := meta.FindStatusCondition(w.Status.Conditions, conditionType); c != nil {
			return c.Message
		}
		return ""
	}
	if w.has(conditionFinished) {
		return []string{fmt.Sprintf("Kueue cannot start its Pods: %s; after you fix the cause, retry with kubectl delete workload %s", find(conditionFinished), w.Name)}
	}
	switch reserved := find(conditionQuotaReserved); {
	case !w.isActive():
		all = append(all, "the Workload is deactivated (spec.active is false)")
	case w.isHeldBack() && w.Status.RequeueState.RequeueAt.IsZero():
		all = append(all, "the Workload is deactivated, and setting spec.active has not requeued it")
	case w.has(conditionQuotaReserved) && !w.has(conditionEvicted):
		for _, check := range w.Status.AdmissionChecks {
			if check.State != "Ready" {
				all = append(all, strings.TrimSuffix(fmt.Sprintf("admission check %q is %s: %s", check.Name, check.State, check.Message), ": "))
			}
		}
	case !w.has(conditionQuotaReserved) && reserved != "" && reserved != find(conditionEvicted):
		all = append(all, reserved)
	}
	if w.has(conditionEvicted) {
		all = append(all, "Kueue evicted it: "+find(conditionEvicted))
	}
	if timeouts := Timeouts(w); timeouts != "" {
		all = append(all, timeouts)
	}
	if at := w.Status.RequeueState.RequeueAt; !at.IsZero() && w.isActive() {
		all = append(all, "its backoff ends at "+at.UTC().Format(time.RFC3339))
	}
	if len(all) == 0 {
		return []string{"Kueue has not evaluated it yet; earlier Workloads may be blocking the queue"}
	}
	return all
}

// Timeouts describes the evictions of a Workload by waitForPodsReady, or returns "" if the current version had none.
// These evictions matter even after the Workload is admitted again, because the model will probably be evicted again
// before it has loaded.
func Timeouts(w *Workload) string {
	count := 0
	for _, e := range w.Status.SchedulingStats.Evictions {
		if e.Reason == kueuepod.ReasonPodsReadyTimeout {
			count += e.Count
		}
	}
	if count == 0 || w.Annotations[annotationVersions] == inheritedTimeouts {
		return ""
	}
	return fmt.Sprintf("Kueue's waitForPodsReady has evicted the Pods %s because they were not Ready in time", words.Count(count, "time"))
}

// Diagnose implements gang.Scheduler.
func (Scheduler) Diagnose(_ gang.Object, waiting []*corev1.Pod) (message string, obstacles gang.Obstacles) {
	if slices.ContainsFunc(waiting, func(pod *corev1.Pod) bool { return IsSubmitted(pod) && !API.AwaitsQuota(pod) }) {
		obstacles = gang.Obstacles{{Message: "Kueue has admitted the Pods, but it grants only quota and does not reserve nodes; " +
			"it also adds the nodeLabels of its ResourceFlavor to their nodeSelector"}}
	}
	return "", obstacles
}
