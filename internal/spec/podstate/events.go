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

// CurrentWarnings returns the warnings that may explain why a Pod on a node does not start, beginning with the latest.
//
// The kubelet reports a failure to prepare devices, volumes or the sandbox only in an Event, and does not report when it succeeds.
// A warning is therefore current until the kubelet makes progress, for example by pulling an image or starting a container.
func CurrentWarnings(pod *corev1.Pod, events []*corev1.Event) (warnings []*corev1.Event) {
	var progress time.Time
	for _, e := range events {
		switch {
		case !HasNode(pod), !IsAbout(e, pod), e.Reason == "FailedScheduling", e.Reason == reasonBackOff:
		case e.Type == corev1.EventTypeWarning:
			warnings = append(warnings, e)
		case slices.Contains(progressReasons, e.Reason) && LastSeen(e).After(progress):
			progress = LastSeen(e)
		}
	}
	slices.SortStableFunc(warnings, func(a, b *corev1.Event) int {
		return cmp.Or(LastSeen(b).Compare(LastSeen(a)), cmp.Compare(b.Name, a.Name))
	})
	// Times have a resolution of one second. A warning about a pull secret comes just before the pull, and still applies to it.
	lastRun := lastContainerRun(pod)
	return slices.DeleteFunc(warnings, func(e *corev1.Event) bool { return LastSeen(e).Before(progress) || !LastSeen(e).After(lastRun) })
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
