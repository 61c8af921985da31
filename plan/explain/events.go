package explain

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
)

// firstTime returns when an Event was first observed. That can be earlier than its last occurrence, because recorders
// merge equal Events.
func firstTime(e *corev1.Event) time.Time {
	for _, t := range []time.Time{e.EventTime.Time, e.FirstTimestamp.Time} {
		if !t.IsZero() {
			return t
		}
	}
	return e.CreationTimestamp.Time
}

// selectEvents returns the Events for which keep is true, oldest first.
func selectEvents(events []corev1.Event, keep func(*corev1.Event) bool) []*corev1.Event {
	var out []*corev1.Event
	for i := range events {
		if keep(&events[i]) {
			out = append(out, &events[i])
		}
	}
	slices.SortStableFunc(out, func(a, b *corev1.Event) int {
		return cmp.Or(podstate.LastSeen(a).Compare(podstate.LastSeen(b)), cmp.Compare(a.Name, b.Name))
	})
	return out
}

// podEvents returns the Events about all current and past Pods with the given name, oldest first.
func podEvents(events []corev1.Event, name string) []*corev1.Event {
	return selectEvents(events, func(e *corev1.Event) bool { return e.InvolvedObject.Kind == "Pod" && e.InvolvedObject.Name == name })
}

// History returns the Events for which keep is true, oldest first.
func History(events []corev1.Event, keep func(*corev1.Event) bool) []Entry {
	return entries(selectEvents(events, keep))
}

func entries(events []*corev1.Event) []Entry {
	out := make([]Entry, 0, len(events))
	for _, e := range events {
		out = append(out, Entry{
			Time: metav1.NewTime(podstate.LastSeen(e)), Object: e.InvolvedObject.Kind + " " + e.InvolvedObject.Name,
			Type: e.Type, Reason: e.Reason, Message: e.Message, Count: podstate.Occurrences(e),
		})
	}
	return out
}

// probeFailure returns the message of an unready Pod's latest failed probe, or "" if there is none.
func probeFailure(events []corev1.Event, pod *corev1.Pod) string {
	failed := selectEvents(events, func(e *corev1.Event) bool {
		hasRecovered := func(c corev1.ContainerStatus) bool {
			return c.Ready && strings.HasSuffix(e.InvolvedObject.FieldPath, "{"+c.Name+"}")
		}
		return e.Reason == "Unhealthy" && podstate.IsAbout(e, pod) &&
			!slices.ContainsFunc(slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses), hasRecovered)
	})
	if len(failed) == 0 {
		return ""
	}
	return failed[len(failed)-1].Message
}
