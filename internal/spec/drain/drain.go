// Package drain recognizes the nodes that are being drained, and reads how long the drain of a Pod takes.
package drain

import (
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/nodestate"
)

// IsCordoned reports whether a node is cordoned, or tainted for removal.
func IsCordoned(node *corev1.Node) bool {
	return node.Spec.Unschedulable || nodestate.Notice(node) != nil
}

// Nodes returns the nodes whose drains a ModelServing follows.
func Nodes(st *workloadv1alpha1.ModelServingStatus) (nodes []string) {
	for i := range st.Drains {
		nodes = append(nodes, st.Drains[i].Node)
	}
	for _, s := range st.StandIns {
		if s.Node != "" {
			nodes = append(nodes, s.Node)
		}
	}
	return nodes
}
