package state

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
)

// Blockers holds the causes that keep Pods from starting, but that the status of those Pods does not show.
type Blockers struct {
	// Devices holds the kubelet's failures to prepare DRA devices, which only Events show.
	Devices podstate.DeviceFailures
	// Queue holds, by Pod name, why Volcano does not admit a VLLMService's Pods to their queue. For a ModelServing, the
	// planner derives these obstacles from the gangs.
	Queue map[string]gang.Obstacles
}

// Pod returns a Pod that is not part of a View, together with its device failure.
func (b Blockers) Pod(pod *corev1.Pod) *Pod {
	return &Pod{Pod: pod, DeviceFailure: b.Devices.Of(pod)}
}
