package podstate

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// LastSeen returns when an Event was last observed. Recorders of the two Event APIs set different fields.
func LastSeen(e *corev1.Event) time.Time {
	times := []time.Time{e.CreationTimestamp.Time, e.FirstTimestamp.Time, e.EventTime.Time, e.LastTimestamp.Time}
	if e.Series != nil {
		times = append(times, e.Series.LastObservedTime.Time)
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

// Occurrences returns how often an Event was observed.
func Occurrences(e *corev1.Event) int32 {
	if e.Series != nil {
		return e.Series.Count
	}
	return max(e.Count, 1)
}

// IsAbout reports whether an Event is about this Pod, and not about an earlier Pod with the same name.
func IsAbout(e *corev1.Event, pod *corev1.Pod) bool {
	about := e.InvolvedObject
	return about.Kind == "Pod" && about.Name == pod.Name && cmp.Or(about.UID, pod.UID) == pod.UID
}

// reasonBackOff is the reason of the kubelet's Events about waiting before a retry.
const reasonBackOff = "BackOff"

// progressReasons are the reasons of the Events that the kubelet records only after it has set up a Pod. Other normal Events, such
// as SandboxChanged, accompany each failed attempt.
var progressReasons = []string{"Pulling", "Pulled", "Created", "Started"}

// Warning is a warning Event that may explain why a scheduled Pod does not start.
type Warning struct {
	*corev1.Event
	// IsOutdated is true if the kubelet has made progress since the Event, for example by pulling an image. The kubelet
	// reports a failure to prepare devices, volumes or the sandbox only in an Event, and does not report when that step
	// succeeds.
	IsOutdated bool
}

// Warnings returns a scheduled Pod's warning Events since one of its containers last started or exited, newest first.
// It omits FailedScheduling and BackOff Events.
func Warnings(pod *corev1.Pod, events []*corev1.Event) (warnings []Warning) {
	var progress time.Time
	lastRun := lastContainerRun(pod)
	for _, e := range events {
		switch {
		case !HasNode(pod), !IsAbout(e, pod), e.Reason == "FailedScheduling", e.Reason == reasonBackOff, !LastSeen(e).After(lastRun):
		case e.Type == corev1.EventTypeWarning:
			warnings = append(warnings, Warning{Event: e})
		case slices.Contains(progressReasons, e.Reason) && LastSeen(e).After(progress):
			progress = LastSeen(e)
		}
	}
	for i := range warnings {
		warnings[i].IsOutdated = LastSeen(warnings[i].Event).Before(progress)
	}
	slices.SortStableFunc(warnings, func(a, b Warning) int {
		return cmp.Or(LastSeen(b.Event).Compare(LastSeen(a.Event)), cmp.Compare(b.Name, a.Name))
	})
	return warnings
}

// lastContainerRun returns when a container of a Pod last started or exited.
func lastContainerRun(pod *corev1.Pod) (latest time.Time) {
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		for _, state := range []corev1.ContainerState{c.State, c.LastTerminationState} {
			if running := state.Running; running != nil && running.StartedAt.After(latest) {
				latest = running.StartedAt.Time
			}
			if exit := state.Terminated; exit != nil && exit.FinishedAt.After(latest) {
				latest = exit.FinishedAt.Time
			}
		}
	}
	return latest
}

// EventsByPod groups the Events about Pods by the Pods' names.
func EventsByPod(events []corev1.Event) map[string][]*corev1.Event {
	byPod := map[string][]*corev1.Event{}
	for i := range events {
		if about := events[i].InvolvedObject; about.Kind == "Pod" {
			byPod[about.Name] = append(byPod[about.Name], &events[i])
		}
	}
	return byPod
}
