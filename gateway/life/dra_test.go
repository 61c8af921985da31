package life_test

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// This file simulates a broken GPU under DRA. The kubelet cannot prepare the GPU for a new Pod, does not start any container, and
// reports the failure only in an Event. The simulated nodes still list their GPUs as device plugin resources, because the capacity
// package has its own tests for DRA.

const (
	// withDRA is a script line that enables DRA for the whole script, wherever the line appears.
	withDRA = "with-dra"
	// prepareInterval is the kubelet's syncFrequency.
	prepareInterval = time.Minute
)

func (script life) breaksGPUs() bool {
	return slices.ContainsFunc(script, func(line string) bool { return strings.Contains(line, "break-gpu") })
}

func (w *world) cannotPrepareGPU(p *corev1.Pod) bool {
	return w.usesDRA && len(p.Status.ContainerStatuses) == 0 && w.machineOf(p).hasBrokenGPU
}

func (w *world) failToPrepareGPU(p *corev1.Pod) {
	event := &corev1.Event{
		Namespace: p.Namespace, Name: string(p.UID),
		InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: p.Namespace, Name: p.Name, UID: p.UID},
		Type:           corev1.EventTypeWarning, Reason: "FailedPrepareDynamicResources", Source: corev1.EventSource{Component: "kubelet"},
		Message: "Failed to prepare dynamic resources: GPU is lost",
	}
	switch earlier := named[*corev1.Event](w.store, event.Name); {
	case earlier == nil:
		w.changePod(p, func(p *gangwaytesting.PodWrapper) {
			p.Status.ExtendedResourceClaimStatus = &corev1.PodExtendedResourceClaimStatus{ResourceClaimName: p.Name}
		})
	case w.Since(earlier.LastTimestamp.Time) < prepareInterval:
		return
	default:
		event = clone(earlier)
	}
	event.Count, event.LastTimestamp = event.Count+1, metav1.NewTime(w.now)
	w.put(event)
	w.noteFailedStart(p, !w.now.Before(w.crashesSince))
}
