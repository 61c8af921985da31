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
	// scheduleTime is how long a replacement may wait for the node of its predecessor.
	scheduleTime = time.Minute
	// hungGraceSeconds is short because the requests of a hung engine never end.
	hungGraceSeconds = 1
)

// hangs are the Pods whose engines hang. They are deleted one at a time, so that a wrong report cannot stop
// the whole model.
type hangs struct {
	pods []*corev1.Pod
	// awaited is a Pod that starts or stops, and so holds up the next deletion; "" for none.
	awaited string
	// until is when the report of the Gateway expires; zero if there is none.
	until time.Time
}

func findHangs(s Snapshot, now time.Time) hangs {
	report := podreport.Read(s.Route.HTTPRoute, s.VLLMService.UID)
	h := hangs{pods: hungengines.Pods(report, s.Pods, now), until: hungengines.Expiry(report, now)}
	h.pods = slices.DeleteFunc(h.pods, func(pod *corev1.Pod) bool { return !s.ownsPod(pod) })
	deadline := time.Duration(progressDeadlineSeconds(s.VLLMService)) * time.Second
	for _, pod := range currentPods(s) {
		if now.Before(holdsUntil(pod, deadline)) {
			h.awaited = max(h.awaited, pod.Name)
		}
	}
	return h
}

// holdsUntil returns until when a Pod that starts or stops delays the next deletion. An unschedulable Pod does so only
// briefly: autoscalers add Pods when an engine hangs, and the new Pod may be waiting for the GPUs of that very engine.
// So does a Pod that drains, since a long answer can keep it for many minutes.
func holdsUntil(pod *corev1.Pod, deadline time.Duration) time.Time {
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

// describe sets the condition EnginesHung if any engine hangs.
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
