package vllm

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/hungengines"
	"github.com/gangway-serving/gangway/plan/state"
)

const (
	reasonHung = "Hung"
	// scheduleTime is how long a Pod that is unschedulable or draining delays the deletion of the next hung Pod. It
	// gives a replacement time to get its predecessor's node.
	scheduleTime = time.Minute
	// hungGraceSeconds is the grace period for deleting a hung Pod. It is short, because a hung engine's requests never
	// finish.
	hungGraceSeconds = 1
)

// hangs describes the Pods whose engines are hung. They are deleted one at a time, so that a wrong report cannot stop
// the whole model.
type hangs struct {
	pods []*corev1.Pod
	// awaited names a Pod that is starting or stopping, and therefore delays the next deletion. It is "" if there is
	// none.
	awaited string
	// until is when the Gateway's report expires, or zero if there is no report.
	until time.Time
}

func findHangs(s Snapshot, now time.Time) hangs {
	report := podreport.Read(s.Route.HTTPRoute, s.VLLMService.UID)
	h := hangs{pods: hungengines.Pods(report, s.Pods, now), until: hungengines.Expiry(report, now)}
	h.pods = slices.DeleteFunc(h.pods, func(pod *corev1.Pod) bool { return !s.ownsPod(pod) })
	deadline := time.Duration(progressDeadlineSeconds(s.VLLMService)) * time.Second
	for _, pod := range currentPods(s) {
		if now.Before(delaysDeletionUntil(pod, deadline)) {
			h.awaited = max(h.awaited, pod.Name)
		}
	}
	return h
}

// delaysDeletionUntil returns the time until which a starting or stopping Pod delays the deletion of the next hung Pod.
// An unschedulable Pod delays it only briefly, because autoscalers add Pods when an engine hangs, and the new Pod may
// be waiting for that engine's GPUs. A draining Pod also delays it only briefly, because a long response can keep that
// Pod running for many minutes.
func delaysDeletionUntil(pod *corev1.Pod, deadline time.Duration) time.Time {
	graceSeconds := ptr.Deref(pod.DeletionGracePeriodSeconds, 0)
	switch scheduled := (&state.Pod{Pod: pod}).Condition(corev1.PodScheduled); {
	case pod.DeletionTimestamp != nil && graceSeconds > hungGraceSeconds:
		deleted := pod.DeletionTimestamp.Add(-time.Duration(graceSeconds) * time.Second)
		return deleted.Add(scheduleTime)
	case pod.DeletionTimestamp != nil:
		return pod.DeletionTimestamp.Add(deadline)
	case hungengines.HasLoaded(pod):
		return time.Time{}
	case scheduled != nil && scheduled.Status == corev1.ConditionFalse:
		return pod.CreationTimestamp.Add(scheduleTime)
	default:
		return pod.CreationTimestamp.Add(deadline)
	}
}

func (h hangs) actions() []action.Action {
	if len(h.pods) == 0 || h.awaited != "" {
		return nil
	}
	return []action.Action{{Verb: action.Delete, Object: h.pods[0], Reason: reasonHung, GracePeriodSeconds: hungGraceSeconds, Event: &action.Event{
		Type: corev1.EventTypeWarning, Reason: workloadv1alpha1.ConditionEnginesHung, Field: h.pods[0].Name,
		Message: "deleting a Pod: " + hungengines.Cause(h.pods[0].Name),
	}}}
}

// describe sets the EnginesHung condition if any engine is hung.
func (h hangs) describe(all *conditions) {
	if len(h.pods) == 0 {
		return
	}
	c := hungengines.Condition(h.pods)
	if h.awaited != "" {
		c.Message += fmt.Sprintf("; the next deletion is waiting for Pod %q to start or stop", h.awaited)
	}
	all.set(c.Type, result{status: c.Status, reason: c.Reason, message: c.Message})
}
