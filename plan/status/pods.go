package status

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/state"
)

// podChecks start with the most specific problem of a Pod.
var podChecks = []func(*state.Pod) *problem{
	gated, topologyGated, unschedulable, imagePull, configError, downloadFailed, initFailed, crashLooping, podFailed, downloading, notReady,
}

// DiagnosePods returns the first problem of Pods that should all be Ready, with the message of the scheduler
// or the kubelet. It serves the planners of kinds other than ModelServing. transient: the problem is a
// normal step of a start. The reason is empty when there is no problem. Pods that are being deleted are
// ignored.
func DiagnosePods(pods []*corev1.Pod) (reason, message string, transient bool) {
	pods = slices.Clone(pods)
	slices.SortFunc(pods, func(a, b *corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	for _, check := range podChecks {
		for _, pod := range pods {
			if pod.DeletionTimestamp != nil || state.IsReady(pod) {
				continue
			}
			if found := check(&state.Pod{Pod: pod}); found != nil {
				return found.reason, found.message, found.transient
			}
		}
	}
	return "", "", false
}
