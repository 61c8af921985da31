package weights

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/plan/action"
)

// These are the reasons of the WeightsReady condition. The download script adds its own reasons, such as ModelNotFound.
const (
	ReasonDownloaded     = "Downloaded"
	ReasonResolved       = "Resolved"
	ReasonDownloading    = "Downloading"
	reasonClaimNotFound  = "ClaimNotFound"
	reasonClaimNotBound  = "ClaimNotBound"
	ReasonJobCannotStart = "JobCannotStart"
	reasonJobFailed      = "JobFailed"
)

// maxMessageBytes is the maximum length of an Event's message.
const maxMessageBytes = 1024

func isReady(reason string) bool { return reason == ReasonDownloaded || reason == ReasonResolved }

func isProblem(reason string) bool {
	return !isReady(reason) && reason != ReasonDownloading && reason != workloadv1alpha1.ReasonWaitingForQuota
}

// describe returns the reason and the message of the WeightsReady condition for the state of a download Job.
func describe(in *Input, record *workloadv1alpha1.WeightsStatus, a *attempt) (reason, message string) {
	last := lastCondition(in)
	isRetrying := record.Failures > 0 && (a.phase == starting || a.phase == running) && jobRejection(in.FailedWrites) == ""
	switch {
	case isClaimMissing(in) && in.Forbidden == "":
		return reasonClaimNotFound, fmt.Sprintf("PersistentVolumeClaim %q does not exist in namespace %q; create it, or correct weights.claimName",
			record.ClaimName, in.Owner.GetNamespace())
	case isClaimDeleted(in):
		return reasonClaimNotFound, fmt.Sprintf("PersistentVolumeClaim %q is being deleted, so no new Pod can mount it; "+
			"set weights.claimName to another claim, or scale the model to 0 and recreate the claim", record.ClaimName)
	case waitsForClaim(in, a):
		return reasonClaimNotBound, describeUnboundClaim(in)
	case a.phase == failed && a.report.Reason != "":
		return a.report.Reason, withRetry(in, a.report.Message)
	case a.isFetching():
		return ReasonDownloading, describeDownload(in, record) + ": " + progress(&a.report)
	case isRetrying && IsFailureOfJob(last.Reason):
		return last.Reason, last.Message // Keep the last failure until an attempt gets further, so that alerts do not flap.
	case hasFiles(record, a, last.Status):
		return ReasonDownloaded, describeFiles(record, a, last)
	}
	return describeJob(in, record, a)
}

// IsFailureOfJob reports whether a WeightsReady reason is the failure of a Job that ran, as opposed to a Job that could
// not start.
func IsFailureOfJob(reason string) bool {
	return reason != "" && isProblem(reason) && !slices.Contains([]string{reasonClaimNotFound, reasonClaimNotBound, ReasonJobCannotStart}, reason)
}

// hasFiles reports whether the weights are believed to be on the volume. It trusts a recorded commit, because a later
// Job that cannot start says nothing about the volume. But once files were found missing, they count as present again
// only after a Job has succeeded.
func hasFiles(record *workloadv1alpha1.WeightsStatus, a *attempt, last metav1.ConditionStatus) bool {
	hasSucceeded := a.phase == succeeded || record.Commit == weightsjob.UnknownCommit // A forecast (the preview of a spec change) uses UnknownCommit, and assumes that the download succeeds.
	return record.Commit != "" && (hasSucceeded || last != metav1.ConditionFalse)
}

// describeJob returns the reason and the message of WeightsReady when the weights are missing, and the download script
// has reported neither progress nor an error.
func describeJob(in *Input, record *workloadv1alpha1.WeightsStatus, a *attempt) (reason, message string) {
	job, last := in.jobName(), lastCondition(in)
	downloads, rejection := describeDownload(in, record), jobRejection(in.FailedWrites)
	switch {
	case in.ByUser && in.Job == nil && (in.Forbidden != "" || last.Reason == ReasonJobCannotStart):
		// The kubectl plugin repeats the stored condition, because only the manager can see the Job or knows that it
		// was rejected.
		return cmp.Or(last.Reason, ReasonDownloading), cmp.Or(last.Message, downloads)
	case in.Forbidden != "":
		return ReasonJobCannotStart, in.Forbidden + "; apply the RBAC roles for this Gangway release"
	case rejection != "":
		return ReasonJobCannotStart, fmt.Sprintf("Job %q cannot be created: %s", job, rejection)
	case a.phase == failed:
		return reasonJobFailed, withRetry(in, fmt.Sprintf("Job %q failed: %s", job, a.detail))
	case a.phase == queued, a.phase == evicted:
		return workloadv1alpha1.ReasonWaitingForQuota, fmt.Sprintf("Job %q is waiting: %s", job, a.detail)
	case a.phase == blocked:
		return ReasonJobCannotStart, fmt.Sprintf("Job %q cannot start: %s", job, a.detail)
	case a.phase == running && hasProgress(last, downloads):
		return ReasonDownloading, last.Message // Keep the last reported percentage while the log cannot be read.
	case a.detail != "":
		return ReasonDownloading, downloads + "; " + a.detail
	case isStillUnscheduled(in, a, last):
		return last.Reason, last.Message
	}
	return ReasonDownloading, downloads
}

// isStillUnscheduled reports whether a scheduling problem persists after the download Job was replaced. This is the
// case if the last condition reports a Job that got no Pod or no node, and the current Job's Pod has no node yet
// either.
func isStillUnscheduled(in *Input, a *attempt, last metav1.Condition) bool {
	return lackedPodOrNode(last) && a.phase == starting && (in.JobPod == nil || in.JobPod.Spec.NodeName == "")
}

func describeDownload(in *Input, record *workloadv1alpha1.WeightsStatus) string {
	switch node := in.node; {
	case in.onlyResolves():
		return fmt.Sprintf("Job %q resolves the commit of %s and checks the access", in.jobName(), describeRepositories(record))
	case node.total == 1:
		return fmt.Sprintf("the model's node does not have the files yet; Job %q downloads %s to node %q", in.jobName(), describeRepositories(record), node.name)
	case node.name != "":
		return fmt.Sprintf("%d of the model's %d nodes have the files; Job %q downloads %s to node %q", node.done, node.total, in.jobName(), describeRepositories(record), node.name)
	}
	return fmt.Sprintf("Job %q downloads %s to claim %q", in.jobName(), describeRepositories(record), record.ClaimName)
}

func withRetry(in *Input, cause string) string {
	if in.node.name != "" {
		cause = fmt.Sprintf("on node %q: %s", in.node.name, cause)
	}
	return fmt.Sprintf("%s. Gangway retries automatically; to retry now, run kubectl delete job -n %s %s",
		strings.TrimRight(cause, ". "), in.Owner.GetNamespace(), in.jobName())
}

func describeFiles(record *workloadv1alpha1.WeightsStatus, a *attempt, last metav1.Condition) string {
	message := fmt.Sprintf("claim %q has %s at commit %s", record.ClaimName, describeRepositories(record), record.Commit)
	if choiceOf(record).Found == download.Mistral {
		message += ", in Mistral's format"
	}
	if a.report.Complete && a.report.Message != "" {
		return message + "; " + a.report.Message
	}
	return withStoredWarning(message, last)
}

func progress(r *download.Report) string {
	unit, size := "GB", 1e9
	if float64(r.Total) < size {
		unit, size = "MB", 1e6
	}
	percent := int(100 * float64(r.Bytes) / float64(r.Total))
	text := fmt.Sprintf("%d%% of %.1f %s", percent, float64(r.Total)/size, unit)
	if r.Message != "" {
		return text + "; " + r.Message
	}
	return text
}

func jobRejection(failedWrites []action.Fault) string {
	for _, f := range failedWrites {
		_, isJob := f.Action.Object.(*batchv1.Job)
		if isJob && f.Action.Verb == action.Create && f.Kind != action.Transient {
			return f.Message
		}
	}
	return ""
}

// lastCondition returns the observed WeightsReady condition. It returns the zero value if there is none, or if the
// condition is about other weights than the spec's.
func lastCondition(in *Input) metav1.Condition {
	c := meta.FindStatusCondition(in.Conditions, workloadv1alpha1.ConditionWeightsReady)
	if c == nil || len(in.Records) == 0 || !in.matchesSpec(&in.Records[0]) {
		return metav1.Condition{}
	}
	return *c
}

// newCondition returns the new WeightsReady condition, and an Event if its reason has changed.
func newCondition(in *Input, reason, message string) (*metav1.Condition, []action.Event) {
	c := &metav1.Condition{
		Type: workloadv1alpha1.ConditionWeightsReady, Status: metav1.ConditionFalse, Reason: reason, Message: shorten(message),
		ObservedGeneration: in.Owner.GetGeneration(), LastTransitionTime: metav1.NewTime(in.Now).Rfc3339Copy(),
	}
	if isReady(reason) {
		c.Status = metav1.ConditionTrue
	}
	if old := meta.FindStatusCondition(in.Conditions, c.Type); old != nil && old.Status == c.Status {
		c.LastTransitionTime = old.LastTransitionTime
	}
	if lastCondition(in).Reason == reason {
		return c, nil
	}
	event := action.Event{Type: corev1.EventTypeNormal, Reason: reason, Message: c.Message, Field: "spec.weights"}
	if isProblem(reason) {
		event.Type = corev1.EventTypeWarning
	}
	return c, []action.Event{event}
}

// shorten limits a message to maxMessageBytes. It removes the middle, because a message begins with the cause and ends
// with the fix.
func shorten(message string) string {
	const gap = " ... "
	if len(message) <= maxMessageBytes {
		return message
	}
	half := (maxMessageBytes - len(gap)) / 2
	return strings.ToValidUTF8(message[:half]+gap+message[len(message)-half:], "")
}
