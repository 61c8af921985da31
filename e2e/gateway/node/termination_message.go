package node

import (
	"os"

	corev1 "k8s.io/api/core/v1"
)

// The kubelet's limits of a termination message: of the file, and of the log in its place.
const (
	maxMessageBytes = 4096
	maxLogLines     = 80
	maxLogBytes     = 2048
)

// terminationMessage returns the message of the process that has just exited.
func (c *container) terminationMessage(exitCode int) string {
	spec := c.pod.Spec.Containers[0]
	message, _ := os.ReadFile(c.path(spec.TerminationMessagePath)) // Few containers have the file.
	useLog := len(message) == 0 && exitCode != 0 && spec.TerminationMessagePolicy == corev1.TerminationMessageFallbackToLogsOnError
	if !useLog {
		return string(last(message, maxMessageBytes))
	}
	log, err := c.output.previous()
	c.logError(c.pod, err)
	return string(last(lastLines(log, maxLogLines), maxLogBytes))
}
