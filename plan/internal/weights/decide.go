// Package weights decides how the weights of a ModelServing or VLLMService get onto their volume, and gives them to Pods.
//
// A model has one Job, for the weights of its spec. The first Job that succeeds pins the commit of that Source. A Job that
// fails is replaced after a growing delay, for ever, so a corrected Secret or a larger volume needs no change of the spec.
//
// The finished Job stays. If it is missing, as after a rollback or a restore from a backup, a new one runs for the pinned
// commit. That Job holds no Pod back, and calls the hub only if the files are gone.
//
// Without a claim, that Job only resolves the commit and checks the access, and none follows it. The init container of
// package initcontainer downloads the files. nodes.go says how nodes get them before a rollout.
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
	// reasonAction is the reason of all writes, in logs and metrics.
	reasonAction = "Weights"
	// minJobInterval prevents a hot loop with a client that deletes Jobs.
	minJobInterval = 5 * time.Second
	// maxStartDelay is when a Job that has got no Pod or no node is replaced. Its form and its nodes were chosen for a
	// cluster that may have changed since.
	maxStartDelay = 5 * time.Minute
	// maxRetryAfterSeconds limits the wait that a hub can ask for.
	maxRetryAfterSeconds = 3600
)

// Input is read-only.
type Input struct {
	weightsjob.Observed
	// Owner is the model, and OwnerRef makes it the controller of the Job.
	Owner    metav1.Object
	OwnerRef metav1.OwnerReference
	// Spec is nil for a model without weights.
	Spec *workloadv1alpha1.WeightsSpec
	// Pod is the template of the engine's Pods, before Mount.
	Pod *corev1.PodTemplateSpec
	// KnownCommit is the commit that Pods already get for Spec, if any. It outlives the status, and overrides it.
	KnownCommit string
	// KnownBytes is the size that was recorded with KnownCommit, if any.
	KnownBytes int64
	// KnownChoice is the one that was recorded with KnownCommit. IsKnownForPod is true if both were recorded for Pod itself,
	// and not only for another template with the same weights.
	KnownChoice   weightsmount.Choice
	IsKnownForPod bool
	// Pods are those of the model that load weights. Only a model without a claim needs them.
	Pods []*corev1.Pod
	// Records and Conditions are those of the observed status.
	Records    []workloadv1alpha1.WeightsStatus
	Conditions []metav1.Condition
	// FailedWrites are the writes of this pass that have failed, once they are known.
	FailedWrites []action.Fault
	Now          time.Time

	node jobNode
}

// Output is the decision.
type Output struct {
	// Commit is the one that Pods get. While it is empty, no Pod with these weights may be created.
	Commit string
	// Choice goes with Commit.
	Choice weightsmount.Choice
	// Bytes is the size of the files, if Pods or nodes download them.
	Bytes int64
	// Condition is WeightsReady; nil for a model without weights.
	Condition *metav1.Condition
	// Failed is true if Condition reports a problem, and not a download on its way.
	Failed bool
	// Records is status.weights.
	Records []workloadv1alpha1.WeightsStatus
	Actions []action.Action
	// Events report a transition of Condition.
	Events []action.Event
	// RequeueAt is when to decide again without an event; zero for never.
	RequeueAt time.Time
}

// Decide returns what to do about the weights of a model, and what to report.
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

// advance takes the next step towards a commit that Pods can get, and returns the reason and the message of WeightsReady.
func advance(in *Input, record *workloadv1alpha1.WeightsStatus, out *Output) (reason, message string) {
	if !isResolved(record) {
		current := runJob(in, record, out)
		if !isResolved(record) {
			out.add(deleteNodeJobs(in, nil), time.Time{})
			return describe(in, record, &current)
		}
	} else if in.Job != nil && (isForOtherFiles(in, record) || isInTheWay(in)) {
		out.add(deleteJob(in.Job), time.Time{})
	}
	if record.Commit != "" {
		record.PendingCommit = ""
		out.add(deleteNodeJobs(in, nil), time.Time{})
	} else if node := fillNodes(in, record, out); node.reason != "" {
		return node.reason, node.message
	}
	return ReasonResolved, describeResolved(in, record, out)
}

// isResolved reports whether the model's Job has done its part for weights without a claim. With a claim it never has,
// because files can vanish from there.
func isResolved(record *workloadv1alpha1.WeightsStatus) bool {
	return record.ClaimName == "" && cmp.Or(record.Commit, record.PendingCommit) != ""
}

// runJob creates, follows or replaces one Job, and notes in the record what that has come to.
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

// cleanUp deletes the Job of a model that no longer has weights. The commits stay, for a rollback.
func cleanUp(in *Input) Output {
	if in.Job != nil || len(in.NodeJobs()) > 0 {
		// Only a model with weights or records is searched for a Job.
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
		before, _ := strconv.ParseUint(job.Annotations[annotationFailures], 10, 30) // An edited annotation counts as 0.
		record.Failures = int32(before) + 1
	}
}

// createJob does not wait for the claim to be bound: most storage classes bind a claim only for its first Pod.
func createJob(in *Input, record *workloadv1alpha1.WeightsStatus) (actions []action.Action, requeueAt time.Time) {
	if isClaimMissing(in) || isClaimDeleted(in) {
		return nil, time.Time{}
	}
	if last := record.LastJobTime; last != nil && in.Now.Sub(last.Time) < minJobInterval {
		return nil, last.Add(minJobInterval)
	}
	return []action.Action{{Verb: action.Create, Object: newJob(in, record), Reason: reasonAction, Optional: true}}, time.Time{}
}

// followJob deletes the Job when it is time for another one.
func followJob(in *Input, a *attempt, record *workloadv1alpha1.WeightsStatus) (actions []action.Action, requeueAt time.Time) {
	switch {
	case a.phase == succeeded:
		return followFinishedJob(in, record), time.Time{}
	case a.phase == evicted, a.phase != failed && hasOutlivedBinding(in):
		return deleteJob(in.Job), time.Time{}
	case a.phase == running:
		return nil, in.Now.Add(weightsjob.ProgressInterval)
	case in.Job.Annotations[annotationSettings] != settingsHash(in):
		// The user may have corrected the image, the Secret or the nodes, and no download is lost.
		return deleteJob(in.Job), time.Time{}
	case a.phase == queued:
		return nil, time.Time{} // Another Job would lose this one's place in the queue.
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

// followStart looks at a Job that has not started a few more times, because Events about it start no pass.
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

// isClaimDeleted reports whether the claim only waits for its Pods to go. No new Pod can mount it, and even the finished Pod
// of the Job would keep it for ever.
func isClaimDeleted(in *Input) bool { return in.Claim != nil && in.Claim.DeletionTimestamp != nil }

// isClaimReplaced reports whether the Job wrote to an earlier claim of the same name. The Job of a forecast has no age.
func isClaimReplaced(in *Input) bool {
	created := &in.Job.CreationTimestamp
	return in.Claim != nil && !created.IsZero() && created.Before(&in.Claim.CreationTimestamp)
}
