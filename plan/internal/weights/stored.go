package weights

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Some facts outlive the Job or the log that they came from, and only the message of the stored WeightsReady condition keeps them.
// This file is the only place in the planner that parses that message. An earlier release may have written it.

// These begin the details of a Job that has got no Pod or no node.
const (
	detailNoPod  = "it has no Pod"
	detailNoNode = "it needs a node"
)

// lackedPodOrNode reports whether the stored condition is about a Job that got no Pod or no node. Jobs that cannot start for other
// causes have the same reason.
func lackedPodOrNode(last metav1.Condition) bool {
	return last.Reason == ReasonJobCannotStart && (strings.Contains(last.Message, detailNoPod) || strings.Contains(last.Message, detailNoNode))
}

// hasProgress reports whether the stored condition has a percentage for the download that downloads describes.
func hasProgress(last metav1.Condition, downloads string) bool {
	return strings.HasPrefix(last.Message, downloads+": ")
}

// WithProgress adds the progress to the result of PodDownloads, if WeightsReady, which may be nil, has it.
func WithProgress(downloads string, weightsReady *metav1.Condition) string {
	if weightsReady == nil {
		return downloads
	}
	if _, progress, found := strings.Cut(weightsReady.Message, downloads+": "); found {
		return downloads + ": " + progress
	}
	return downloads
}

// withStoredWarning adds the download script's warning to a message, because the warning must outlive the script's Pod.
func withStoredWarning(message string, last metav1.Condition) string {
	if strings.HasPrefix(last.Message, message) {
		return last.Message
	}
	return message
}
