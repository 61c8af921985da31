package initcontainer

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pod/exitlog"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// minRetryDuration is how long a restarted download must run before it counts as being in progress. An attempt that
// finds the disk still full exits within seconds, and must not keep extending the Pod's deadline.
const minRetryDuration = time.Minute

// Status returns the status of the init container that downloads the Pod's weights, or nil.
func Status(pod *corev1.Pod) *corev1.ContainerStatus {
	for i := range pod.Status.InitContainerStatuses {
		if c := &pod.Status.InitContainerStatuses[i]; c.Name == Container {
			return c
		}
	}
	return nil
}

// IsRunning reports whether a Pod is downloading its weights, in a first attempt or a retry. It returns false for a Pod
// that is being deleted.
func IsRunning(pod *corev1.Pod) bool {
	c := Status(pod)
	return c != nil && c.State.Running != nil && pod.DeletionTimestamp == nil
}

// NeedsUser reports whether a Pod's download has failed with an error that the user must fix, so that retrying will not
// help.
func NeedsUser(pod *corev1.Pod) bool {
	c := Status(pod)
	if c == nil || pod.DeletionTimestamp != nil {
		return false
	}
	exit := exitlog.Last(c)
	return exit != nil && exit.ExitCode == download.ExitNeedsUser
}

// FirstRunning returns the downloading Pod with the lowest name, or nil. That Pod's progress is shown on behalf of all
// Pods, because progress is only available in the log, and reading a log costs a request to a kubelet.
func FirstRunning(pods []*corev1.Pod) (first *corev1.Pod) {
	for _, pod := range pods {
		if IsRunning(pod) && (first == nil || pod.Name < first.Name) {
			first = pod
		}
	}
	return first
}

// HasFiles reports whether the init container that downloads the Pod's weights has succeeded.
func HasFiles(pod *corev1.Pod) bool {
	c := Status(pod)
	return c != nil && c.State.Terminated != nil && c.State.Terminated.ExitCode == 0
}

// AfterDownload returns the time from which a Pod's deadline counts: the later of start and the end of the weights
// download. A running download counts as ending now, unless it is a retry that has run for less than minRetryDuration.
//
// A download can take longer than any deadline for loading a model, and a new Pod would have to download again. The
// download itself needs no deadline, because the script exits when it stops receiving data.
func AfterDownload(pod *corev1.Pod, start, now time.Time) time.Time {
	var end time.Time
	switch c := Status(pod); {
	case HasFiles(pod):
		end = c.State.Terminated.FinishedAt.Time
	case IsRunning(pod) && (c.RestartCount == 0 || now.Sub(c.State.Running.StartedAt.Time) >= minRetryDuration):
		end = now
	}
	if end.After(start) {
		return end
	}
	return start
}
