package scaletozero

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/internal/swapping"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

const (
	// eventPaused is the reason of the Event on a paused model.
	eventPaused = "PausedForSwap"
	// pausedMessage explains why a model is paused for a swap. It does not name the waiting model, which can be in
	// another namespace.
	pausedMessage = "its GPUs are reserved for a waiting model, so its new requests are buffered until it is swapped out and back in, or the reservation ends"
	// longPause is how long a pause must last before it is reported in an Event. A shorter pause is normal, because
	// every swap pauses the models that it swaps out for a second or two, until the proxy Pods have confirmed the
	// pause.
	longPause = 5 * time.Second
)

// pauseEvents emits one Event each time a model stays paused for a swap for longer than longPause. A new leader reports
// a pause again if it is still in progress.
type pauseEvents struct {
	recorder events.EventRecorder
	// reported contains the start time of each ongoing pause that has already been reported, by model.
	reported map[string]time.Time
}

// emit emits the Events that are due, and returns the time until the next one, or 0 if no other Event is pending.
func (e *pauseEvents) emit(stored []swapping.Model, routes map[string]*gatewayv1.HTTPRoute, now time.Time) (recheck time.Duration) {
	reported := map[string]time.Time{}
	for i := range stored {
		swap := &stored[i].Swap
		if swap.Phase != swapstate.Asked {
			continue
		}
		if wait := swap.Began.Add(longPause).Sub(now); wait > 0 {
			recheck = soonest(recheck, wait)
			continue
		}
		key := stored[i].Key()
		if !e.reported[key].Equal(swap.Began) {
			e.recorder.Eventf(modelOf(routes[key]), nil, corev1.EventTypeNormal, eventPaused, "Pause", pausedMessage)
		}
		reported[key] = swap.Began
	}
	e.reported = reported
	return recheck
}

// modelOf returns a reference to the model that controls a route. It includes the UID, by which kubectl describe finds Events.
func modelOf(route *gatewayv1.HTTPRoute) *corev1.ObjectReference {
	owner := metav1.GetControllerOfNoCopy(route)
	return &corev1.ObjectReference{APIVersion: owner.APIVersion, Kind: owner.Kind, Namespace: route.Namespace, Name: owner.Name, UID: owner.UID}
}
