package initcontainer

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pod/exitlog"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// retryProvesItself is how long a further attempt must run until it counts as a download that is under way. An attempt that
// finds the disk still full ends within seconds, and must not hold off a deadline again and again.
const retryProvesItself = time.Minute

// Status returns the status of the download's init container, or nil.
func Status(pod *corev1.Pod) *corev1.ContainerStatus {
	for i := range pod.Status.InitContainerStatuses {
		if c := &pod.Status.InitContainerStatuses[i]; c.Name == Container {
			return c
		}
	}
	return nil
}

// IsRunning reports whether a Pod downloads its weights, or tries again to.
func IsRunning(pod *corev1.Pod) bool {
	c := Status(pod)
	return c != nil && c.State.Running != nil && pod.DeletionTimestamp == nil
}

// NeedsUser reports whether the download of a Pod has failed in a way that no further attempt mends.
func NeedsUser(pod *corev1.Pod) bool {
	c := Status(pod)
	if c == nil || pod.DeletionTimestamp != nil {
		return false
	}
	exit := exitlog.Last(c)
	return exit != nil && exit.ExitCode == download.ExitNeedsUser
}

// FirstRunning returns the Pod whose progress is shown for all Pods, or nil. Only one Pod is shown, because the progress is in
// its log, and reading a log costs a request to a kubelet.
func FirstRunning(pods []*corev1.Pod) (first *corev1.Pod) {
	for _, pod := range pods {
		if IsRunning(pod) && (first == nil || pod.Name < first.Name) {
			first = pod
		}
	}
	return first
}

// HasFiles reports whether the init container of a Pod has succeeded.
func HasFiles(pod *corev1.Pod) bool {
	c := Status(pod)
	return c != nil && c.State.Terminated != nil && c.State.Terminated.ExitCode == 0
}

// AfterDownload moves the start of a Pod's deadline to the end of its download. A download can take longer than any deadline for
// loading, and a new Pod would download again. The download itself needs no deadline, since the script ends when nothing arrives.
func AfterDownload(pod *corev1.Pod, start, now time.Time) time.Time {
	var end time.Time
	switch c := Status(pod); {
	case HasFiles(pod):
		end = c.State.Terminated.FinishedAt.Time
	case IsRunning(pod) && (c.RestartCount == 0 || now.Sub(c.State.Running.StartedAt.Time) >= retryProvesItself):
		end = now
	}
	if end.After(start) {
		return end
	}
	return start
}
