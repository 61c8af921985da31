package kueue

import (
	"fmt"
	"iter"
	"slices"
	"strconv"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
)

// This file describes the ways in which a serving replica can lose its quota without being preempted. Admission, the status and
// the kubectl plugin all report them with these terms.

const (
	// ConditionQuotaAtRisk is the model condition that warns that a running replica could lose its Kueue quota. It is
	// present while one of the following reasons applies.
	ConditionQuotaAtRisk = "QuotaAtRisk"
	// ReasonNewQuotaNeeded means that the replacements for some running replicas cannot reuse their quota. The
	// condition is False if the rollout strategy stops a replica only after its replacement is Ready.
	ReasonNewQuotaNeeded = "NewQuotaNeeded"
	// ReasonPodsReadyTimeout means that Ready replicas share a Workload with Pods that are not Ready.
	ReasonPodsReadyTimeout = kueuepod.ReasonPodsReadyTimeout
	// ReasonUnusedNodes means that a Workload still depends on the nodes of removed replicas.
	ReasonUnusedNodes = "UnusedNodes"
)

// WarningReleasesQuota is the message for ReasonNewQuotaNeeded, and KeepQuota is the fix.
const (
	WarningReleasesQuota = "the new Pods must queue for Kueue quota, so a replica that the rollout stops stays down if the queue is full or a waiting Job takes its quota"
	KeepQuota            = "set maxSurge: 1 and maxUnavailable: 0, so that old replicas keep serving until their replacements are Ready"
)

// WarningOutdatedLabels is the message for ReasonNewQuotaNeeded if running replicas still have the model's previous
// queue or priority class. It replaces WarningReleasesQuota, because no rollout strategy protects those replicas.
const WarningOutdatedLabels = "running replicas have an earlier queue or priority, so each must queue again after a crash, a drain or a restart"

// NewQuotaNeeded returns the condition for a model whose replicas will need new quota. stopsFirst is true if its rollout strategy
// stops a replica before the replacement is Ready.
func NewQuotaNeeded(stopsFirst bool) metav1.Condition {
	c := metav1.Condition{
		Type: ConditionQuotaAtRisk, Status: metav1.ConditionFalse, Reason: ReasonNewQuotaNeeded,
		Message: "the new Pods must queue for Kueue quota, but no replica is stopped before its replacement is Ready",
	}
	if stopsFirst {
		c.Status, c.Message = metav1.ConditionTrue, WarningReleasesQuota
	}
	return c
}

// NeedsNewQuota reports whether a model's conditions have ReasonNewQuotaNeeded.
func NeedsNewQuota(conditions []metav1.Condition) bool {
	c := meta.FindStatusCondition(conditions, ConditionQuotaAtRisk)
	return c != nil && c.Reason == ReasonNewQuotaNeeded
}

// StopFirstAdvice is the advice for a rollout that has no capacity for its surge replica.
func StopFirstAdvice(needsNewQuota bool) string {
	const advice = "set maxSurge to 0 and maxUnavailable to 1, which stops an old replica first"
	if needsNewQuota {
		return advice + " and lets a Job that waits in Kueue's queue take that replica's quota"
	}
	return advice
}

// StopsFirst reports whether a Deployment's rollout stops a Pod before its replacement is Ready.
func StopsFirst(d *appsv1.Deployment) bool {
	rolling := d.Spec.Strategy.RollingUpdate
	if rolling == nil {
		return true
	}
	// The errors can be ignored, because the API server has validated maxSurge and maxUnavailable. Kubernetes raises
	// maxUnavailable to 1 if both round to 0.
	replicas := int(ptr.Deref(d.Spec.Replicas, 1))
	surge, _ := intstr.GetScaledValueFromIntOrPercent(rolling.MaxSurge, replicas, true)
	unavailable, _ := intstr.GetScaledValueFromIntOrPercent(rolling.MaxUnavailable, replicas, false)
	return unavailable > 0 || surge == 0
}

// QuotaKey returns a key that is equal for role replicas that can reuse each other's quota. newPod builds the entry Pod for index 0, and a
// worker for index 1.
func QuotaKey(model metav1.Object, role *workloadv1alpha1.Role, newPod func(index int) *corev1.Pod) string {
	pods := []*corev1.Pod{newPod(0)}
	if role.WorkerReplicas > 0 {
		pods = append(pods, newPod(1))
	}
	return newShape(role.Name, int(role.WorkerReplicas), QueueOf(model), model.GetLabels()[LabelPriorityClass], pods).podSet(true)
}

// QuotaKeyOf returns the QuotaKey with which a Pod's role replica was submitted.
func QuotaKeyOf(pod *corev1.Pod) string {
	return shapeOfPodSet(pod.Annotations[annotationPodSet]).podSet(true)
}

// notReadyCondition returns the PodsReady condition of an admitted Workload while waitForPodsReady is counting down to
// an eviction, and nil otherwise. Kueue sets that condition only if waitForPodsReady is enabled.
func notReadyCondition(w *Workload) *metav1.Condition {
	if c := meta.FindStatusCondition(w.Status.Conditions, conditionPodsReady); w.isAdmitted() && c != nil && c.Status == metav1.ConditionFalse {
		return c
	}
	return nil
}

// PendingTimeout describes the upcoming eviction of a Workload whose Pods are not all Ready, or returns "".
func PendingTimeout(w *Workload) string {
	c := notReadyCondition(w)
	if c == nil {
		return ""
	}
	setting, since := "timeout", meta.FindStatusCondition(w.Status.Conditions, conditionAdmitted).LastTransitionTime
	if c.Reason == "WaitForRecovery" {
		setting, since = "recoveryTimeout", c.LastTransitionTime
	}
	return fmt.Sprintf("Workload %q has had Pods that are not Ready since %s; when its waitForPodsReady.%s expires (after 30 minutes by default), "+
		"Kueue also stops the Workload's Ready replicas", w.Name, since.UTC().Format(time.RFC3339), setting)
}

// ReadinessDeadline returns the time by which Kueue should notice that all Pods of a Workload have become Ready. It is zero if Kueue has
// noticed, or if some Pods are missing or not Ready. pods must include all Pods of the ServingGroup.
func ReadinessDeadline(o gang.Object, pods iter.Seq[*corev1.Pod]) time.Time {
	if w, isWorkload := o.(*Workload); !isWorkload || notReadyCondition(w) == nil {
		return time.Time{}
	}
	var last time.Time
	members, total := 0, ""
	for pod := range pods {
		if API.GangOf(pod) != o.GetName() {
			continue
		}
		i := slices.IndexFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue })
		if i < 0 || pod.DeletionTimestamp != nil {
			return time.Time{}
		}
		if since := pod.Status.Conditions[i].LastTransitionTime; since.After(last) {
			last = since.Time
		}
		members, total = members+1, pod.Annotations[annotationTotal]
	}
	if total != strconv.Itoa(members) {
		return time.Time{}
	}
	return last.Add(responseTime)
}
