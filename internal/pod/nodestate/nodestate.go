// Package nodestate detects whether a node is about to be terminated or has become unreachable, and can keep new Pods
// off specific nodes.
package nodestate

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// shutdownMessage is the only sign of a graceful shutdown on a Node object. The kubelet lists it among other errors in
// the Ready condition's message.
const shutdownMessage = "node is shutting down"

// IsShuttingDown reports whether the kubelet is terminating its Pods because the machine is shutting down. Meanwhile
// the Pods stay Ready and do not get a deletionTimestamp.
func IsShuttingDown(node *corev1.Node) bool {
	ready := ReadyCondition(node)
	return ready != nil && ready.Status == corev1.ConditionFalse && strings.Contains(ready.Message, shutdownMessage)
}

// UnreachableSince returns when the node controller tainted a node as unreachable. It returns false if the node is
// Ready or lacks the taint.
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

// ReadyCondition returns a node's Ready condition, or nil if it has none.
func ReadyCondition(node *corev1.Node) *corev1.NodeCondition {
	for i := range node.Status.Conditions {
		if node.Status.Conditions[i].Type == corev1.NodeReady {
			return &node.Status.Conditions[i]
		}
	}
	return nil
}
