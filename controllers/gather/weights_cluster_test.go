package gather

import (
	"context"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// listedEvents responds to every List with the same Events.
type listedEvents struct {
	client.Reader
	events []corev1.Event
}

func (c listedEvents) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	list.(*corev1.EventList).Items = slices.Clone(c.events)
	return nil
}

func TestLastWarning(t *testing.T) {
	event := func(reason string, second int64) corev1.Event {
		return corev1.Event{Reason: reason, Message: reason, EventTime: metav1.NewMicroTime(time.Unix(second, 0))}
	}
	for name, tc := range map[string]struct {
		events []corev1.Event
		want   string
	}{
		"a past scheduling failure":    {events: []corev1.Event{event("FailedScheduling", 1)}},
		"Events without lastTimestamp": {events: []corev1.Event{event("FailedAttachVolume", 1), event("FailedMount", 2)}, want: "FailedMount"},
	} {
		t.Run(name, func(t *testing.T) {
			r := weightsReader{live: listedEvents{events: tc.events}}
			if got := r.lastWarning(t.Context(), &corev1.Pod{Spec: corev1.PodSpec{NodeName: "a"}}); got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}
