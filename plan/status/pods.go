package status

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/internal/podproblem"
)

// DiagnosePods returns the first problem of Pods that should all be Ready, with the message of the scheduler
// or the kubelet. It serves the planners of kinds other than ModelServing. transient: the problem is a
// normal step of a start. The reason is empty when there is no problem. Pods that are being deleted are
// ignored.
func DiagnosePods(pods []*corev1.Pod) (reason, message string, transient bool) {
	if found := podproblem.First(pods...); found != nil {
		return found.Reason, found.Message, found.Transient
	}
	return "", "", false
}
