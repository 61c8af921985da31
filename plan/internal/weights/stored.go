package weights

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Some facts must outlive the Job or the log that they came from, and are stored only in the message of the
// WeightsReady condition. This file is the only code in the planner that parses that message. An earlier release may
// have written the message.

// These phrases begin the status details of a Job that has no Pod or no node. lackedPodOrNode looks for them in the
// stored condition.
const (
	detailNoPod  = "it has no Pod"
	detailNoNode = "it needs a node"
)

// lackedPodOrNode reports whether the stored condition is about a Job that got no Pod or no node. It checks the
// message, because Jobs that cannot start for other causes have the same reason.
func lackedPodOrNode(last metav1.Condition) bool {
	return last.Reason == ReasonJobCannotStart && (strings.Contains(last.Message, detailNoPod) || strings.Contains(last.Message, detailNoNode))
}

// hasProgress reports whether the stored condition's message contains a percentage for a download. The downloads
// argument is the text that describes the download, with which such a message begins.
func hasProgress(last metav1.Condition, downloads string) bool {
	return strings.HasPrefix(last.Message, downloads+": ")
}

// WithProgress appends the download progress from the WeightsReady condition to the downloads argument, which is a
// message that PodDownloads returned. It returns that message unchanged if weightsReady is nil or has no progress for
// the message's Pod.
func WithProgress(downloads string, weightsReady *metav1.Condition) string {
	if weightsReady == nil {
		return downloads
	}
	if _, progress, found := strings.Cut(weightsReady.Message, downloads+": "); found {
		return downloads + ": " + progress
	}
	return downloads
}

// withStoredWarning returns the message followed by the download script's warning, if the stored condition has such a
// warning after the same message. The warning must outlive the script's Pod.
func withStoredWarning(message string, last metav1.Condition) string {
	if strings.HasPrefix(last.Message, message) {
		return last.Message
	}
	return message
}
