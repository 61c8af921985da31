package life_test

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// This file simulates how a broken GPU shows under DRA. The kubelet cannot prepare it for a new Pod, starts no container, and reports
// that only in an Event. The GPUs are still counted on the nodes, because package capacity compares both mechanisms itself.

const (
	// withDRA is a line that can be anywhere in a script, and applies to all of it.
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
		ObjectMeta:     metav1.ObjectMeta{Namespace: p.Namespace, Name: string(p.UID)},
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
