package recovery

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/pod/nodestate"
)

// unreachableTimeout is how long a node must be unreachable before its terminating Pods are force deleted.
const unreachableTimeout = 5 * time.Minute

// Stuck reports whether a terminating Pod is stuck on a node that is unreachable or no longer exists, and returns the
// time from which it can be force deleted. That time is never before the end of the Pod's grace period, because the
// kubelet may still be running and stop the containers in time. A Pod with a grace period of 0 does not count, because
// it was already force deleted and only a finalizer keeps it.
//
// The nodes map holds the nodes of the terminating Pods. A node that is missing from the map does not exist.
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
	since, unreachable := nodestate.UnreachableSince(node)
	if !unreachable {
		return time.Time{}, false
	}
	if at := since.Add(unreachableTimeout); at.After(graceEnd) {
		return at, true
	}
	return graceEnd, true
}
