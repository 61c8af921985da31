package podstate

import (
	"encoding/json"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// ReasonDevicesNotPrepared is the reason of the kubelet's Event when a DRA driver cannot prepare a Pod's devices. The kubelet then
// tries again about once a minute, and the Pod's status does not change.
const ReasonDevicesNotPrepared = "FailedPrepareDynamicResources"

// DeviceCheckInterval is how often the manager reads the Events of a Pod for which MayAwaitDevices is true. The manager does not watch
// Events, because that would add load to every cluster's API server to detect a rare failure.
const DeviceCheckInterval = 15 * time.Second

// conditionDeviceFailure is a synthetic Pod condition that carries a DeviceFailure to the planners, whose snapshots do
// not contain Events. It is never stored, because Gangway does not write the status of Pods.
const conditionDeviceFailure corev1.PodConditionType = "gangway.dev/DeviceFailure"

// DeviceFailure describes the kubelet's failed attempts to prepare the DRA devices of a Pod.
type DeviceFailure struct {
	// Message and Time describe the last attempt.
	Message  string
	Time     time.Time
	Attempts int32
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

// WithDeviceFailure checks a Pod's Events for a failure to prepare its DRA devices. If there is one, it returns a copy of the Pod from
// which DeviceFailureOf can read the failure. Otherwise it returns the Pod itself.
func WithDeviceFailure(pod *corev1.Pod, events []*corev1.Event) *corev1.Pod {
	if !MayAwaitDevices(pod) {
		return pod
	}
	var failure DeviceFailure
	// Each distinct message has an Event of its own.
	for _, e := range slices.Backward(Warnings(pod, events)) {
		if e.Reason == ReasonDevicesNotPrepared && !e.IsOutdated {
			failure = DeviceFailure{Message: e.Message, Time: LastSeen(e.Event), Attempts: failure.Attempts + Occurrences(e.Event)}
		}
	}
	if failure.Attempts == 0 {
		return pod
	}
	encoded, _ := json.Marshal(failure) // The time was decoded from JSON, so it is valid.
	marked := *pod
	marked.Status.Conditions = append(slices.Clip(pod.Status.Conditions), corev1.PodCondition{Type: conditionDeviceFailure, Message: string(encoded)})
	return &marked
}

// DeviceFailureOf returns the failure that WithDeviceFailure attached to a Pod, or nil.
func DeviceFailureOf(pod *corev1.Pod) *DeviceFailure {
	for i := range pod.Status.Conditions {
		if c := &pod.Status.Conditions[i]; c.Type == conditionDeviceFailure {
			if failure := new(DeviceFailure); json.Unmarshal([]byte(c.Message), failure) == nil {
				return failure
			}
		}
	}
	return nil
}
