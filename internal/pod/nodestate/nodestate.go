// Package nodestate reads from a Node whether its Pods are about to lose it, and can keep new Pods off specific nodes.
package nodestate

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// shutdownMessage is the only sign of a graceful shutdown on a Node. The kubelet lists it among its other errors.
const shutdownMessage = "node is shutting down"

// IsShuttingDown reports whether the kubelet is ending its Pods because the machine shuts down. The Pods stay Ready meanwhile,
// and get no deletionTimestamp.
func IsShuttingDown(node *corev1.Node) bool {
	ready := ReadyCondition(node)
	return ready != nil && ready.Status == corev1.ConditionFalse && strings.Contains(ready.Message, shutdownMessage)
}

// UnreachableSince returns when the node controller tainted a node as unreachable.
func UnreachableSince(node *corev1.Node) (time.Time, bool) {
	ready := ReadyCondition(node)
	if ready == nil || ready.Status == corev1.ConditionTrue {
		return time.Time{}, false
	}
	for _, t := range node.Spec.Taints {
		if t.Key != corev1.TaintNodeUnreachable {
			continue
		}
		if t.TimeAdded != nil {
			return t.TimeAdded.Time, true
		}
		return ready.LastTransitionTime.Time, true
	}
	return time.Time{}, false
}

// ReadyCondition returns nil for a node that has none.
func ReadyCondition(node *corev1.Node) *corev1.NodeCondition {
	for i := range node.Status.Conditions {
		if node.Status.Conditions[i].Type == corev1.NodeReady {
			return &node.Status.Conditions[i]
		}
	}
	return nil
}
