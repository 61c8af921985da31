package weights

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/pod/exitlog"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

type phase int

const (
	starting phase = iota
	// blocked means that the Job cannot start now, and Kubernetes keeps trying.
	blocked
	// queued means that the Job is waiting for Kueue. evicted means that Kueue has deleted the Job's Pod without
	// suspending the Job.
	queued
	evicted
	running
	succeeded
	failed
)

// attempt is the observed state or result of one download Job.
type attempt struct {
	phase phase
	// report is the download script's last report, or the zero value if there is none.
	report download.Report
	// detail explains what the script cannot report itself: why it is not running, or how it was terminated.
	detail string
	// endedAt is when the attempt ended. It is set for a failed attempt.
	endedAt time.Time
}

// isFetching reports whether the download script has found that files are missing, and is downloading them.
func (a *attempt) isFetching() bool {
	return a.phase == running && a.report.Reason == "" && a.report.Bytes < a.report.Total
}

// readAttempt returns the state of a download Job. It trusts the container's status more than the Job's status. The
// Job's status catches up a second later, or never if a sidecar was injected.
func readAttempt(o weightsjob.Observed, hasCommit bool, now time.Time) attempt {
	if !hasCompleted(o.JobPod) {
		if inQueue, found := readQueue(o); found {
			return inQueue
		}
		o = withoutSuspendedPod(o)
	}
	end, state := endOf(o.Job), containerState(o.JobPod)
	hasPod := o.JobPod != nil && o.JobPod.DeletionTimestamp == nil
	initFailure, hasInitFailed := readInitFailure(o)
	switch {
	case state.Terminated != nil:
		a := readExit(o.JobPod, state.Terminated)
		a.endedAt = cmp.Or(state.Terminated.FinishedAt.Time, end.LastTransitionTime.Time, o.Job.CreationTimestamp.Time)
		return a
	case end.Type == batchv1.JobComplete && hasCommit:
		return attempt{phase: succeeded}
	case hasInitFailed:
		return initFailure
	case end.Type != "" && !hasPod:
		return attempt{phase: failed, detail: "its Pod was deleted", endedAt: end.LastTransitionTime.Time}
	case end.Type != "" && o.JobPod.Status.Phase == corev1.PodFailed:
		return attempt{phase: failed, detail: o.JobPod.Status.Reason + ": " + o.JobPod.Status.Message, endedAt: end.LastTransitionTime.Time}
	case state.Running != nil:
		report, _ := download.LastReport(o.Log)
		return attempt{phase: running, report: report}
	}
	return readStart(o, now)
}

// hasCompleted reports whether the script in a Job's Pod has finished the download successfully. pod can be nil.
func hasCompleted(pod *corev1.Pod) bool {
	exit := containerState(pod).Terminated
	return exit != nil && readExit(pod, exit).phase == succeeded
}

func readExit(pod *corev1.Pod, exit *corev1.ContainerStateTerminated) attempt {
	report, _ := download.LastReport(exit.Message)
	a := attempt{phase: failed, report: report}
	switch {
	case report.Complete:
		a.phase = succeeded
	case pod.Status.Reason != "":
		a.detail = pod.Status.Reason + ": " + pod.Status.Message
	case exit.Reason == "OOMKilled":
		a.detail = "it ran out of memory; raise the memory limit in weights.jobPod.resources, or add HF_HUB_DISABLE_XET=1 to the Secret in weights.secretName"
	case exit.Reason == "StartError" || exit.Reason == "ContainerCannotRun":
		a.detail = exitlog.Describe(exit) + "; " + adviceImage
	default:
		a.detail = fmt.Sprintf("exit code %d; see kubectl logs -n %s %s", exit.ExitCode, pod.Namespace, pod.Name)
	}
	return a
}

const adviceImage = "if the image does not include python3 with huggingface_hub, set weights.image"

func readStart(o weightsjob.Observed, now time.Time) attempt {
	if detail := kubeletProblem(o); detail != "" {
		return attempt{phase: blocked, detail: detail}
	}
	switch {
	case now.Before(startTime(o.Job, now).Add(weightsjob.StartGrace)):
		return attempt{phase: starting}
	case o.JobPod == nil && o.Warning != "":
		// The Job controller uses a new Pod name for each attempt. The name's suffix is removed, because each new name
		// would cause a status update.
		rejection := regexp.MustCompile(regexp.QuoteMeta(o.Job.Name)+`-\w{5}`).ReplaceAllLiteralString(o.Warning, o.Job.Name)
		return attempt{phase: blocked, detail: detailNoPod + ": " + rejection + "; add the required settings in weights.jobPod, or change the rule"}
	case o.JobPod == nil:
		return attempt{phase: blocked, detail: fmt.Sprintf(
			detailNoPod+", possibly because of a quota, a policy or a missing ServiceAccount; see kubectl describe job -n %s %s", o.Job.Namespace, o.Job.Name)}
	case schedulingProblem(o.JobPod) != "" && o.Job.Annotations[annotationAvoidsDisks] != "" && !isAboutVolume(o.JobPod):
		return attempt{phase: blocked, detail: detailNoNode + " with enough disk space for its image: " + schedulingProblem(o.JobPod) +
			"; add a node for the engine unless an autoscaler adds one, or set weights.image to a small image with huggingface_hub"}
	case schedulingProblem(o.JobPod) != "":
		return attempt{phase: blocked, detail: detailNoNode + " that suits both the engine's Pods and the claim: " + schedulingProblem(o.JobPod)}
	}
	describe := fmt.Sprintf("see kubectl describe pod -n %s %s", o.JobPod.Namespace, o.JobPod.Name)
	if o.Warning != "" {
		return attempt{phase: blocked, detail: o.Warning + "; " + describe}
	}
	return attempt{phase: starting, detail: "its Pod is waiting for the image or the volume; " + describe}
}

// kubeletProblem returns why the kubelet cannot start one of the download Job's containers, or "".
func kubeletProblem(o weightsjob.Observed) string {
	if o.JobPod == nil {
		return ""
	}
	for _, c := range slices.Concat(o.JobPod.Status.InitContainerStatuses, o.JobPod.Status.ContainerStatuses) {
		switch waiting := ptr.Deref(c.State.Waiting, corev1.ContainerStateWaiting{}); waiting.Reason {
		case "ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull":
			// The kubelet alternates between two messages, and each change would cause a status update, so a fixed
			// message is used.
			image := cmp.Or(c.Image, o.Job.Spec.Template.Spec.Containers[0].Image)
			return fmt.Sprintf("image %q cannot be pulled; correct its name or imagePullSecrets", image)
		case "CreateContainerConfigError":
			return waiting.Message + "; create what is missing, or correct weights.secretName or the engine's container"
		case "CreateContainerError", "RunContainerError":
			return waiting.Message + "; " + adviceImage
		}
	}
	return ""
}

// schedulingProblem returns why the scheduler has found no node for a Pod, or "".
func schedulingProblem(pod *corev1.Pod) string {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			return cmp.Or(c.Message, c.Reason)
		}
	}
	return ""
}

// readInitFailure returns a failed attempt if one of the Job's init containers has failed. A sidecar does not count,
// because it is restarted.
func readInitFailure(o weightsjob.Observed) (_ attempt, found bool) {
	if o.JobPod == nil || o.JobPod.Status.Phase == corev1.PodRunning {
		return attempt{}, false
	}
	for _, c := range o.JobPod.Status.InitContainerStatuses {
		if exit := c.State.Terminated; exit != nil && exit.ExitCode != 0 && c.RestartCount == 0 {
			detail := fmt.Sprintf("init container %q: %s; see kubectl logs -n %s %s -c %s, and correct weights.jobPod",
				c.Name, exitlog.Describe(exit), o.JobPod.Namespace, o.JobPod.Name, c.Name)
			return attempt{phase: failed, detail: detail, endedAt: cmp.Or(exit.FinishedAt.Time, o.Job.CreationTimestamp.Time)}, true
		}
	}
	return attempt{}, false
}

// endOf returns the condition that marks a Job as complete or failed, or the zero value if the Job has not ended.
func endOf(job *batchv1.Job) batchv1.JobCondition {
	for _, c := range job.Status.Conditions {
		isEnd := c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed || c.Type == batchv1.JobFailureTarget
		if isEnd && c.Status == corev1.ConditionTrue {
			return c
		}
	}
	return batchv1.JobCondition{}
}

func containerState(pod *corev1.Pod) corev1.ContainerState {
	if pod == nil {
		return corev1.ContainerState{}
	}
	for i := range pod.Status.ContainerStatuses {
		if c := &pod.Status.ContainerStatuses[i]; c.Name == weightsjob.Container {
			return c.State
		}
	}
	return corev1.ContainerState{}
}
