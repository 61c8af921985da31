package podstate

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
)

// ReasonDevicesNotPrepared is the reason of the kubelet's Event when a DRA driver cannot prepare a Pod's devices. The kubelet then
// tries again about once a minute, and the Pod's status does not change.
const ReasonDevicesNotPrepared = "FailedPrepareDynamicResources"

// DeviceCheckInterval is how often the manager reads the Events of a Pod for which MayAwaitDevices is true. The manager does not watch
// Events, because that would add load to every cluster's API server to detect a rare failure.
const DeviceCheckInterval = 15 * time.Second

// DeviceFailure describes the kubelet's failed attempts to prepare the DRA devices of a Pod.
type DeviceFailure struct {
	// Message and Time describe the last attempt.
	Message  string
	Time     time.Time
	Attempts int32

	podUID types.UID
}

// DeviceFailures holds the device failures of the Pods in one namespace, by Pod name.
type DeviceFailures map[string]*DeviceFailure

// Of returns the failure that keeps a Pod from starting, or nil. It ignores the failure of an earlier Pod with the same name.
func (all DeviceFailures) Of(pod *corev1.Pod) *DeviceFailure {
	if failure := all[pod.Name]; failure != nil && failure.podUID == pod.UID && MayAwaitDevices(pod) {
		return failure
	}
	return nil
}

// UsesClaims reports whether a Pod names a ResourceClaim, or has received one for an extended resource.
func UsesClaims(pod *corev1.Pod) bool {
	return len(pod.Spec.ResourceClaims) > 0 || pod.Status.ExtendedResourceClaimStatus != nil
}

// MayAwaitDevices reports whether the kubelet may still have to prepare a Pod's DRA devices. It does so before it starts the first
// container, and again after the node has restarted.
func MayAwaitDevices(pod *corev1.Pod) bool {
	if !UsesClaims(pod) || !HasNode(pod) || pod.DeletionTimestamp != nil || IsReady(pod) {
		return false
	}
	isRunning := func(c corev1.ContainerStatus) bool { return c.State.Running != nil }
	status := &pod.Status
	return status.Phase != corev1.PodSucceeded && status.Phase != corev1.PodFailed &&
		!slices.ContainsFunc(status.InitContainerStatuses, isRunning) && !slices.ContainsFunc(status.ContainerStatuses, isRunning)
}

// FindDeviceFailures checks the Events of a namespace for failures to prepare the DRA devices of the given Pods.
func FindDeviceFailures(pods []*corev1.Pod, events []corev1.Event) DeviceFailures {
	found, byPod := DeviceFailures{}, EventsByPod(events)
	for _, pod := range pods {
		if !MayAwaitDevices(pod) {
			continue
		}
		failure := DeviceFailure{podUID: pod.UID}
		// Each distinct message has an Event of its own.
		for _, e := range slices.Backward(Warnings(pod, byPod[pod.Name])) {
			if e.Reason == ReasonDevicesNotPrepared && !e.IsOutdated {
				failure.Message, failure.Time = e.Message, LastSeen(e.Event)
				failure.Attempts += Occurrences(e.Event)
			}
		}
		if failure.Attempts > 0 {
			found[pod.Name] = &failure
		}
	}
	return found
}
