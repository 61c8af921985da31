package nodestate

import (
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	corehelper "k8s.io/component-helpers/scheduling/corev1"
)

// notices are the keys of the taints that announce a node's termination.
var notices = []string{
	"karpenter.sh/disrupted",
	"karpenter.sh/disruption", // Before Karpenter 1.0.
	"ToBeDeletedByClusterAutoscaler",
	"aws-node-termination-handler/spot-itn",
	"aws-node-termination-handler/asg-lifecycle-termination",
	"aws-node-termination-handler/scheduled-maintenance",
	"aws-node-termination-handler/rebalance-recommendation",
	"cloud.google.com/impending-node-termination",
	"remediator.kubernetes.azure.com/unschedulable",
	"node.cloudprovider.kubernetes.io/shutdown",
}

// Notice returns the taint with which a cloud provider or a node autoscaler announces the node's termination, or nil if
// there is none.
func Notice(node *corev1.Node) *corev1.Taint {
	for i := range node.Spec.Taints {
		if slices.Contains(notices, node.Spec.Taints[i].Key) {
			return &node.Spec.Taints[i]
		}
	}
	return nil
}

// IsCordoned reports whether a node is cordoned, or tainted for removal.
func IsCordoned(node *corev1.Node) bool { return node.Spec.Unschedulable || Notice(node) != nil }

// IsUnreachable reports whether the node controller has lost contact with a node.
func IsUnreachable(node *corev1.Node) bool {
	_, isUnreachable := UnreachableSince(node)
	return isUnreachable
}

// IsDisrupted reports whether a node has a termination notice, is shutting down or is unreachable. A plain cordon does
// not count.
func IsDisrupted(node *corev1.Node) bool {
	return Notice(node) != nil || IsShuttingDown(node) || IsUnreachable(node)
}

// AreMostUnreachable reports whether more than half of the nodes, and at least three, are unreachable. That suggests a
// network failure rather than node failures.
func AreMostUnreachable(all map[string]*corev1.Node) bool {
	unreachable := 0
	for _, node := range all {
		if IsUnreachable(node) {
			unreachable++
		}
	}
	return unreachable >= 3 && 2*unreachable > len(all)
}

// IsTolerated reports whether any of the tolerations matches the taint.
func IsTolerated(taint *corev1.Taint, tolerations ...corev1.Toleration) bool {
	return corehelper.TolerationsTolerateTaint(logr.Discard(), tolerations, taint, true)
}
