package status

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/state"
)

// DiagnosePods returns the first problem among Pods that should all be Ready, with the message from the scheduler or
// the kubelet. It is meant for the planners of kinds other than ModelServing. transient is true if the problem is a
// normal step of startup. reason is empty if there is no problem. Pods that are being deleted are ignored.
func DiagnosePods(blockers state.Blockers, pods ...*corev1.Pod) (reason, message string, transient bool) {
	if found := podproblem.First(blockers, pods...); found != nil {
		return found.Reason, found.Message, found.Transient
	}
	return "", "", false
}
