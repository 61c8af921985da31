// Package weights plans the Jobs that download the weights of a ModelServing or VLLMService, and decides which commit
// of the weights its Pods get.
//
// A model has one Job, for the weights in its spec. The first Job that succeeds pins the commit for that Source. A
// failed Job is replaced after a growing delay, without a limit on attempts, so a corrected Secret or a larger volume
// takes effect without a change of the spec.
//
// The finished Job is kept. If it is missing, as after a rollback or a restore from a backup, a new Job runs for the
// pinned commit. That Job does not delay any Pod, and contacts the Hugging Face Hub only if the files are gone.
//
// Without a PersistentVolumeClaim, the model's Job only resolves the commit and checks access to the repository, and it
// is not run again. The init container from package initcontainer then downloads the files. nodes.go describes how
// nodes get the files before a rollout.
package weights

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/backoff"
)

const (
	// reasonAction is the reason that logs and metrics show for all of this package's writes.
	reasonAction = "Weights"
	// minJobInterval is how long a download waits after the creation of its last observed Job before it creates more
	// Jobs. It prevents a hot loop with a client that deletes Jobs.
	minJobInterval = 5 * time.Second
	// maxStartDelay is how long a Job can go without a Pod or a node before it is replaced. Its Pod template and its
	// nodes were chosen for a cluster that may have changed since.
	maxStartDelay = 5 * time.Minute
	// maxRetryAfterSeconds caps the Retry-After delay that the Hugging Face Hub or a mirror can ask for.
	maxRetryAfterSeconds = 3600
)

// Input contains a model's weights spec and the observed state of its download. Decide does not modify the objects that
// it refers to.
type Input struct {
	weightsjob.Observed
	// Owner is the model. OwnerRef is the reference that makes the model the Job's controller.
	Owner    metav1.Object
	OwnerRef metav1.OwnerReference
	// Spec is the model's spec.weights, or nil if the model has none.
	Spec *workloadv1alpha1.WeightsSpec
	// Pod is the template of the engine's Pods, before the weights are mounted.
	Pod *corev1.PodTemplateSpec
	// KnownCommit is the commit that Pods already get for Spec, if any. It is stored outside the status, so it survives
	// the loss of the status, and it overrides the status.
	KnownCommit string
	// KnownBytes is the size of the weights that was recorded with KnownCommit, or 0.
	KnownBytes int64
	// KnownChoice is the choice of files, such as their format, that was recorded with KnownCommit. IsKnownForPod is
	// true if both were recorded for the very template in the Pod field, and not only for another template with the
	// same weights.
	KnownChoice   weightsmount.Choice
	IsKnownForPod bool
	// Pods lists the model's Pods that load weights. They are needed only for a model without a PersistentVolumeClaim.
	Pods []*corev1.Pod
	// Records and Conditions are status.weights and status.conditions from the observed status.
	Records    []workloadv1alpha1.WeightsStatus
	Conditions []metav1.Condition
	// FailedWrites lists the writes that failed in this reconciliation. It is empty until their results are known.
	FailedWrites []action.Fault
	Now          time.Time

	node jobNode
}

// Output is the result of Decide: the commit that Pods get, the writes for the download Jobs, and the status to report.
type Output struct {
	// Commit is the commit of the weights that Pods get. While it is empty, no Pod with these weights may be created.
	Commit string
	// Choice selects which files Pods use along with Commit, such as the weights' format and the commits of additional
	// repositories.
	Choice weightsmount.Choice
	// Bytes is the size of the weights, if Pods or nodes download them rather than reading them from a
	// PersistentVolumeClaim.
	Bytes int64
	// Condition is the WeightsReady condition, or nil for a model without weights.
	Condition *metav1.Condition
	// Failed is true if Condition reports a problem. It is false for a download that is waiting for quota, in progress
	// or complete.
	Failed bool
	// Records is the new status.weights.
	Records []workloadv1alpha1.WeightsStatus
	Actions []action.Action
	// Events contains an Event if the reason of Condition has changed.
	Events []action.Event
	// RequeueAt is when to call Decide again even if no watched object changes. The zero value means never.
	RequeueAt time.Time
}

// Decide returns the writes that a model's weights download needs, the commit that its Pods get, and the status to
// report.
func Decide(in Input) Output {
	if in.Spec == nil {
		return cleanUp(&in)
	}
	record, earlier := splitRecords(&in)
	if in.hasKnownFiles() {
		record.Commit, record.Format, record.Bytes = in.KnownCommit, string(in.KnownChoice.Found), cmp.Or(in.KnownBytes, record.Bytes)
		record.Additional = additionalStatus(Source(in.Spec), in.KnownChoice.Additional)
	}

	var out Output
	reason, message := advance(&in, &record, &out)
	if choice, ok := choiceForPods(&in, &record); ok {
		out.Commit, out.Choice = record.Commit, choice
	}
	out.Bytes = record.Bytes
	out.Records = append([]workloadv1alpha1.WeightsStatus{record}, earlier...)
	for i := range out.Records {
		noteNodes(&out.Records[i], in.Owner.GetNamespace(), in.Pods)
	}
	out.Condition, out.Events = newCondition(&in, reason, message)
	out.Failed = isProblem(reason)
	return out
}

// advance plans the next step toward a commit that Pods can use, and returns the reason and the message of the
// WeightsReady condition.
func advance(in *Input, record *workloadv1alpha1.WeightsStatus, out *Output) (reason, message string) {
	if !isResolved(record) {
		current := runJob(in, record, out)
		if !isResolved(record) {
			out.add(deleteNodeJobs(in, nil), time.Time{})
			return describe(in, record, &current)
		}
	} else if in.Job != nil && (isForOtherFiles(in, record) || mayBlockOtherPods(in)) {
		out.add(deleteJob(in.Job), time.Time{})
	}
	if record.Commit != "" {
		record.PendingCommit = ""
		out.add(deleteNodeJobs(in, nil), time.Time{})
	} else if node := downloadToNodes(in, record, out); node.reason != "" {
		return node.reason, node.message
	}
	return ReasonResolved, describeResolved(in, record, out)
}

// isResolved reports whether the model's Job is no longer needed, because the weights have no PersistentVolumeClaim and
// the Job has resolved their commit. It always returns false for weights with a PersistentVolumeClaim, because files
// can disappear from the volume.
func isResolved(record *workloadv1alpha1.WeightsStatus) bool {
	return record.ClaimName == "" && cmp.Or(record.Commit, record.PendingCommit) != ""
}

// runJob creates, monitors or replaces one download Job. It stores the Job's result in record, and returns the Job's
// current state.
func runJob(in *Input, record *workloadv1alpha1.WeightsStatus, out *Output) (current attempt) {
	switch {
	case in.Forbidden != "":
		out.add(nil, in.Now.Add(time.Minute))
	case in.Job == nil && staysRemoved(in, record):
	case in.Job == nil:
		record.JobRemoved = false
		out.add(createJob(in, record))
	case in.Job.DeletionTimestamp != nil || isForOtherFiles(in, record) || isClaimDeleted(in) || isClaimReplaced(in):
		out.add(deleteJob(in.Job), time.Time{})
	default:
		current = readAttempt(in.Observed, cmp.Or(record.Commit, record.PendingCommit) != "", in.Now)
		if current.report.Complete && len(current.report.Additional) != len(record.Additional) {
			current.phase, current.detail = failed, "its report does not include the commits for weights.additional"
		}
		recordAttempt(record, in.Job, &current)
		out.add(followJob(in, &current, record))
	}
	return current
}

// cleanUp deletes the download Jobs of a model that no longer has spec.weights. The recorded commits are kept for a
// rollback.
func cleanUp(in *Input) Output {
	if in.Job != nil || len(in.NodeJobs) > 0 {
		// Keep all records until the Jobs are gone, because Jobs are looked up only for a model that has weights or
		// records.
		return Output{Records: in.Records, Actions: append(deleteJob(in.Job), deleteNodeJobs(in, nil)...)}
	}
	isIncomplete := func(r workloadv1alpha1.WeightsStatus) bool { return r.Commit == "" }
	return Output{Records: slices.DeleteFunc(slices.Clone(in.Records), isIncomplete)}
}

func recordAttempt(record *workloadv1alpha1.WeightsStatus, job *batchv1.Job, a *attempt) {
	record.LastJobTime = job.CreationTimestamp.DeepCopy()
	if a.phase == succeeded {
		record.Failures = 0
		pinAdditional(record, a.report.Additional)
		if record.Commit == "" {
			record.Format = string(a.report.Format)
		}
		if record.ClaimName != "" {
			record.Commit = cmp.Or(record.Commit, a.report.Commit)
		} else {
			record.PendingCommit, record.Bytes = a.report.Commit, a.report.Total
		}
	}
	if a.phase == failed {
		before, _ := strconv.ParseUint(job.Annotations[annotationFailures], 10, 30) // An annotation that is not a valid number counts as 0.
		record.Failures = int32(before) + 1
	}
}

// createJob returns the write that creates the download Job, or the time to try again if the last Job is too recent. It
// does not wait for the PersistentVolumeClaim to be bound, because most storage classes bind a claim only when its
// first Pod exists.
func createJob(in *Input, record *workloadv1alpha1.WeightsStatus) (actions []action.Action, requeueAt time.Time) {
	if isClaimMissing(in) || isClaimDeleted(in) {
		return nil, time.Time{}
	}
	if last := record.LastJobTime; last != nil && in.Now.Sub(last.Time) < minJobInterval {
		return nil, last.Add(minJobInterval)
	}
	return []action.Action{{Verb: action.Create, Object: newJob(in, record), Reason: reasonAction, Optional: true}}, time.Time{}
}

// followJob monitors an existing download Job. It deletes the Job when another Job should replace it, and otherwise
// returns when to check again, if at all.
func followJob(in *Input, a *attempt, record *workloadv1alpha1.WeightsStatus) (actions []action.Action, requeueAt time.Time) {
	switch {
	case a.phase == succeeded:
		return followFinishedJob(in, record), time.Time{}
	case a.phase == evicted, a.phase != failed && hasOutlivedBinding(in):
		return deleteJob(in.Job), time.Time{}
	case a.phase == running:
		return nil, in.Now.Add(weightsjob.ProgressInterval)
	case in.Job.Annotations[annotationSettings] != settingsHash(in):
		// The user may have corrected the image, the Secret or the nodes. The Job is not running, so replacing it loses
		// no progress.
		return deleteJob(in.Job), time.Time{}
	case a.phase == queued:
		return nil, time.Time{} // A new Job would lose this Job's position in the queue.
	case a.phase == failed:
		retryAfter := time.Duration(min(a.report.RetryAfterSeconds, maxRetryAfterSeconds)) * time.Second
		retryAt := a.endedAt.Add(max(backoff.Delay(record.Failures), retryAfter))
		if in.Now.Before(retryAt) {
			return nil, retryAt
		}
		return deleteJob(in.Job), time.Time{}
	}
	return followStart(in)
}

// followStart schedules a few more checks of a Job that has not started, because Events about the Job do not trigger a
// reconciliation. After maxStartDelay, it deletes the Job if the Job's Pod is rejected, or if that Pod cannot be
// scheduled on the nodes that were chosen for it.
func followStart(in *Input) (actions []action.Action, requeueAt time.Time) {
	for _, age := range []time.Duration{weightsjob.StartGrace, 55 * time.Second, maxStartDelay} {
		if at := startTime(in.Job, in.Now).Add(age); in.Now.Before(at) {
			return nil, at
		}
	}
	isRefused := in.JobPod == nil && in.Warning != ""
	hasChosenNodes := in.Job.Annotations[annotationBinds] != "" || in.Job.Annotations[annotationAvoidsDisks] != ""
	lacksNamedNodes := in.JobPod != nil && hasChosenNodes && schedulingProblem(in.JobPod) != "" && !isAboutVolume(in.JobPod)
	if isRefused || lacksNamedNodes {
		return deleteJob(in.Job), time.Time{}
	}
	return nil, time.Time{}
}

func isForOtherFiles(in *Input, record *workloadv1alpha1.WeightsStatus) bool {
	return in.Job.Annotations[annotationSource] != SourceHash(in.Spec) || isForOtherFormat(in, record)
}

func deleteJob(job *batchv1.Job) []action.Action {
	if job == nil || job.DeletionTimestamp != nil {
		return nil
	}
	return []action.Action{{Verb: action.Delete, Object: job, Reason: reasonAction, Optional: true}}
}

func isClaimMissing(in *Input) bool { return in.Spec.ClaimName != "" && in.Claim == nil }

// isClaimDeleted reports whether the PersistentVolumeClaim is being deleted, and only waits for its Pods to be removed.
// No new Pod can mount it, and even the Job's finished Pod would block its deletion forever.
func isClaimDeleted(in *Input) bool { return in.Claim != nil && in.Claim.DeletionTimestamp != nil }

// isClaimReplaced reports whether the Job wrote to an earlier PersistentVolumeClaim with the same name. It returns
// false for a Job without a creation time, as in a forecast (the preview of a spec change).
func isClaimReplaced(in *Input) bool {
	created := &in.Job.CreationTimestamp
	return in.Claim != nil && !created.IsZero() && created.Before(&in.Claim.CreationTimestamp)
}
