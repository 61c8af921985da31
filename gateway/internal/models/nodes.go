package models

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/spec/nodestate"
)

// NodeTrouble is a state of a node that concerns the requests of its Pods.
type NodeTrouble int

// The values of NodeTrouble.
const (
	NodeIsWell NodeTrouble = iota
	NodeShutsDown
	NodeIsUnreachable
)

// TroubleOf reads only the taints and the conditions of a node.
func TroubleOf(node *corev1.Node) NodeTrouble {
	if nodestate.IsShuttingDown(node) {
		return NodeShutsDown
	}
	if _, isUnreachable := nodestate.UnreachableSince(node); isUnreachable {
		return NodeIsUnreachable
	}
	return NodeIsWell
}
