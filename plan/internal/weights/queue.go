package weights

import (
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

// A download Job does not join its model's Kueue queue, because a queue for GPUs may have no quota for CPU and memory. Kueue still
// suspends the Job if the namespace has a default LocalQueue, if it manages all jobs, or if weights.jobPod names a queue. Gangway
// never resumes such a Job itself. It waits for as long as Kueue does, and counts neither the wait nor a preemption as a failure.

// readQueue returns the state of a download Job that is suspended, or whose Pod Kueue has gated or evicted. found is
// false for any other Job.
func readQueue(o weightsjob.Observed) (_ attempt, found bool) {
	job, pod := o.Job, o.JobPod
	isSuspended := ptr.Deref(job.Spec.Suspend, false) && endOf(job).Type == ""
	switch {
	case isSuspended && job.Labels[kueuepod.LabelQueue] == "":
		return attempt{phase: queued, detail: "it is suspended and has no queue; if Kueue manages the namespace, " + adviceQueue +
			"; otherwise, set the Job's spec.suspend to false"}, true
	case isSuspended:
		return waitInQueue(job.Labels[kueuepod.LabelQueue], job.Namespace, string(job.UID)), true
	case pod == nil:
		return attempt{}, false
	case kueuepod.Eviction(pod) != "":
		return attempt{phase: evicted, detail: kueuepod.Eviction(pod)}, true
	case kueuepod.IsManaged(pod) && slices.ContainsFunc(pod.Status.Conditions, isGated): // Check the conditions, because the manager does not cache the Pod's spec.
		return waitInQueue(pod.Labels[kueuepod.LabelQueue], job.Namespace, string(pod.UID)), true
	}
	return attempt{}, false
}

const adviceQueue = "set the label " + kueuepod.LabelQueue + " in weights.jobPod.labels to a queue with quota for CPU and memory"

func waitInQueue(queue, namespace, ownerUID string) attempt {
	return attempt{phase: queued, detail: fmt.Sprintf("Kueue's queue %q has not admitted it; for Kueue's reason, run kubectl describe workloads -n %s -l %s=%s; "+
		"wait for quota, or %s", queue, namespace, kueuepod.LabelOwnerUID, ownerUID, adviceQueue)}
}

func isGated(c corev1.PodCondition) bool {
	return c.Type == corev1.PodScheduled && c.Reason == corev1.PodReasonSchedulingGated
}

// withoutSuspendedPod ignores a Pod that was deleted because its Job was suspended. Its exit says nothing about the resumed Job.
func withoutSuspendedPod(o weightsjob.Observed) weightsjob.Observed {
	if c := suspension(o.Job); c != nil && o.JobPod != nil && o.JobPod.DeletionTimestamp != nil {
		if c.Status == corev1.ConditionTrue || !c.LastTransitionTime.Before(&o.JobPod.CreationTimestamp) {
			o.JobPod = nil
		}
	}
	return o
}

// startTime returns when a Job was created or last resumed, so that time in the queue does not count as a slow startup.
func startTime(job *batchv1.Job, now time.Time) time.Time {
	switch c := suspension(job); {
	case c == nil:
		return job.CreationTimestamp.Time
	case c.Status == corev1.ConditionTrue:
		return now // The Job controller has not noticed yet that the Job is resumed.
	default:
		return c.LastTransitionTime.Time
	}
}

func suspension(job *batchv1.Job) *batchv1.JobCondition {
	if i := slices.IndexFunc(job.Status.Conditions, func(c batchv1.JobCondition) bool { return c.Type == batchv1.JobSuspended }); i >= 0 {
		return &job.Status.Conditions[i]
	}
	return nil
}

// isForKueue reports whether a label or annotation key tells Kueue how to group or place the engine's Pods. Copying
// such a key would keep Kueue from admitting the download Job. The queue and priority class labels do not count,
// because a policy may require them on every Pod.
func isForKueue(key string) bool {
	return strings.HasPrefix(key, kueuepod.Prefix) && key != kueuepod.LabelQueue && key != kueuepod.LabelPriorityClass
}
