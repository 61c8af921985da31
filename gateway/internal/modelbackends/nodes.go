package modelbackends

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pod/nodestate"
)

// NodeHealth is a state of a node that concerns the requests of its Pods.
type NodeHealth int

// The values of NodeHealth.
const (
	NodeIsHealthy NodeHealth = iota
	NodeShutsDown
	NodeIsUnreachable
)

// NodeHealthOf reads only the taints and the conditions of a node.
func NodeHealthOf(node *corev1.Node) NodeHealth {
	if nodestate.IsShuttingDown(node) {
		return NodeShutsDown
	}
	if _, isUnreachable := nodestate.UnreachableSince(node); isUnreachable {
		return NodeIsUnreachable
	}
	return NodeIsHealthy
}
