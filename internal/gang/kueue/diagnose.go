package kueue

import (
	"cmp"
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/spec/kueuepod"
	"github.com/gangway-serving/gangway/internal/words"
)

// responseTime is how long Kueue may take to create a Workload or to remove a gate before it is reported as unavailable.
const responseTime = 30 * time.Second

// decisionTime is how long a new Workload can lack a decision before it is reported as waiting. Without it, every startup would cause
// a warning. In a StrictFIFO queue, Kueue does not look at a Workload until the earlier ones are admitted.
const decisionTime = 5 * time.Second

// raiseTimeout is the fix for a model that Kueue evicts while it is loading.
const raiseTimeout = "if the model needs more time to load, raise waitForPodsReady.timeout and recoveryTimeout in Kueue's configuration"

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
		recheck = cmp.Or(recheck, at)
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
	total, _ := strconv.Atoi(pods[0].Annotations[annotationTotal]) // A Pod outside a group has no total.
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
		all = append(all, "the Workload is deactivated, so it is not admitted until its spec.active is set to true")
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
	if len(all) == 0 {
		return []string{"Kueue has not evaluated it yet; earlier Workloads may be blocking the queue"}
	}
	return all
}

// Timeouts describes the evictions of a Workload by waitForPodsReady, or returns "" if there were none. They matter even after the
// Workload is admitted again, because the model will probably be evicted before it has loaded.
func Timeouts(w *Workload) string {
	count := 0
	for _, e := range w.Status.SchedulingStats.Evictions {
		if e.Reason == kueuepod.ReasonPodsReadyTimeout {
			count += e.Count
		}
	}
	if count == 0 {
		return ""
	}
	return fmt.Sprintf("Kueue's waitForPodsReady has evicted the Pods %s because they were not Ready in time", words.Count(count, "time"))
}

// fixes match the messages of Explain and Timeouts, which quote Kueue. Obstacles that keep a Workload out of its queue come before
// past evictions, because those remain in the message.
var fixes = []struct {
	cause *regexp.Regexp
	fix   string
}{
	{
		regexp.MustCompile(`LocalQueue \S+ (doesn't exist|is terminating or missing)`),
		"create the LocalQueue, or change the label " + LabelQueue + " to a queue from kubectl get localqueues",
	},
	{
		regexp.MustCompile(`LocalQueue \S+ is (inactive|stopped)`),
		"set the LocalQueue's stopPolicy to None, or change the label " + LabelQueue + " to another queue",
	},
	{
		regexp.MustCompile(`ClusterQueue \S+ (doesn't exist|not found|is terminating or missing)`),
		"create the ClusterQueue, or change the label " + LabelQueue + " to another queue",
	},
	{
		regexp.MustCompile(`ClusterQueue \S+ is (inactive|stopped)`),
		"run kubectl describe clusterqueues to see why the queue is inactive; if it was stopped, set its stopPolicy to None",
	},
	{
		regexp.MustCompile(`Kueue has gated Pod \S+ which has no queue`),
		"add the label " + LabelQueue + " to the model, or exclude the namespace from Kueue's managedJobsNamespaceSelector and restart the model",
	},
	{regexp.MustCompile(`doesn't match ClusterQueue selector`), "add the namespace to the ClusterQueue's namespaceSelector"},
	{regexp.MustCompile(`resource \S+ unavailable in ClusterQueue`), "add the resource to the ClusterQueue's coveredResources, and give it a quota"},
	{regexp.MustCompile(`is not mapped in DRA configuration`), "add the DeviceClass to resources.deviceClassMappings in Kueue's configuration"},
	{
		regexp.MustCompile(`FirstAvailable device selection is not supported|AllocationMode 'All' is not supported|does not support use of resource claims`),
		"use a ResourceClaimTemplate that requests an exact count of devices, because Kueue cannot count other claims",
	},
	{regexp.MustCompile(`Kueue's waitForPodsReady`), raiseTimeout},
	{regexp.MustCompile(`the Workload is deactivated`), "find out who deactivated the Workload, and then set its spec.active to true"},
	{
		regexp.MustCompile(`maximum capacity`),
		"raise the ClusterQueue's quota or request fewer resources, because the request exceeds the whole quota",
	},
	{
		regexp.MustCompile(`topology "[^"]+" (doesn't allow|allows) to fit`),
		"add nodes, free some GPUs, or relax the Pods' topology annotations, because Kueue finds no nodes for them; to see the free GPUs, run kubectl gangway gpus",
	},
}

// Advice returns the fix for a message of Explain or Timeouts, or "" if the message has no specific fix.
func Advice(message string) string {
	for _, f := range fixes {
		if f.cause.MatchString(message) {
			return f.fix
		}
	}
	return ""
}

// Diagnose implements gang.Scheduler.
func (Scheduler) Diagnose(_ gang.Object, waiting []*corev1.Pod) (message string, obstacles []string) {
	if slices.ContainsFunc(waiting, func(pod *corev1.Pod) bool { return IsSubmitted(pod) && !API.AwaitsQuota(pod) }) {
		obstacles = []string{"Kueue has admitted the Pods, but it grants only quota and does not reserve nodes; " +
			"it also adds the nodeLabels of its ResourceFlavor to their nodeSelector"}
	}
	return "", obstacles
}
