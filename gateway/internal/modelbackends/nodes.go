package modelbackends

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pod/nodestate"
)

// NodeHealth is the state of a node, as far as it affects sending requests to the node's Pods.
type NodeHealth int

// A node is healthy, shutting down or unreachable.
const (
	NodeIsHealthy NodeHealth = iota
	NodeShutsDown
	NodeIsUnreachable
)

// NodeHealthOf returns a node's health. It reads only the node's taints and conditions.
func NodeHealthOf(node *corev1.Node) NodeHealth {
	if nodestate.IsShuttingDown(node) {
		return NodeShutsDown
	}
	if _, isUnreachable := nodestate.UnreachableSince(node); isUnreachable {
		return NodeIsUnreachable
	}
	return NodeIsHealthy
}
