package recovery

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// unreachableTimeout is how long a node must be unreachable before its terminating Pods are force deleted.
const unreachableTimeout = 5 * time.Minute

// Stuck reports whether a terminating Pod hangs on a node that is unreachable or no longer exists, and from
// when on it can be force deleted. That is never before the end of its grace period, because the kubelet
// may still run and stop the containers in time. nodes are the nodes of the terminating Pods; a node that
// is not in it does not exist. A Pod with a grace period of 0 was already force deleted, and only a
// finalizer keeps it.
func Stuck(pod *corev1.Pod, nodes map[string]*corev1.Node) (at time.Time, stuck bool) {
	onlyAwaitsFinalizer := ptr.Deref(pod.DeletionGracePeriodSeconds, 1) == 0
	if pod.DeletionTimestamp == nil || pod.Spec.NodeName == "" || onlyAwaitsFinalizer {
		return time.Time{}, false
	}
	graceEnd := pod.DeletionTimestamp.Time
	node, ok := nodes[pod.Spec.NodeName]
	if !ok {
		return graceEnd, true
	}
	since, unreachable := unreachableSince(node)
	if !unreachable {
		return time.Time{}, false
	}
	if at := since.Add(unreachableTimeout); at.After(graceEnd) {
		return at, true
	}
	return graceEnd, true
}

// unreachableSince returns when the node controller tainted a node as unreachable.
func unreachableSince(node *corev1.Node) (time.Time, bool) {
	var ready *corev1.NodeCondition
	for i := range node.Status.Conditions {
		if node.Status.Conditions[i].Type == corev1.NodeReady {
			ready = &node.Status.Conditions[i]
		}
	}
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
