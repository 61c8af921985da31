package podproblem

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/pod/exitlog"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/internal/exitedcontainers"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/podstoschedule"
	"github.com/gangway-serving/gangway/plan/internal/weights"
	"github.com/gangway-serving/gangway/plan/state"
)

// checks lists the functions that each detect one kind of Pod problem, starting with the most specific kind.
var checks = []func(*state.Pod) *Problem{
	gated, TopologyGated, Unschedulable, ImagePull, ConfigError, DownloadFailed, InitFailed, CrashLooping, PodFailed, Downloading, NotReady,
}

// First returns the most specific problem among Pods that should all be Ready, or nil if there is none. It ignores Pods
// that are being deleted.
func First(blockers state.Blockers, pods ...*corev1.Pod) *Problem {
	pods = slices.Clone(pods)
	slices.SortFunc(pods, func(a, b *corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	for _, check := range checks {
		for _, pod := range pods {
			if pod.DeletionTimestamp != nil || podstate.IsReady(pod) {
				continue
			}
			found := check(blockers.Pod(pod))
			if found == nil {
				continue
			}
			if obstacles := blockers.Queue[pod.Name]; found.Reason == workloadv1alpha1.ReasonUnschedulable {
				found.Message, found.Obstacle = obstacles.AppendTo(found.Message), obstacles.MostSpecific()
			}
			return found
		}
	}
	return nil
}

// gated reports a Pod that is waiting for its queue to grant quota. This check exists for callers that cannot inspect
// the Pod's gang.
func gated(p *state.Pod) *Problem {
	if !facts.AwaitsQuota(p) {
		return nil
	}
	return &Problem{Reason: workloadv1alpha1.ReasonWaitingForQuota, Message: fmt.Sprintf("Pod %q: its queue has not admitted it yet", p.Name)}
}

// TopologyGated reports a Pod that Kueue has admitted but not yet assigned to a node. It returns nil if the Pod also
// has a user's scheduling gates, because those are reported first.
func TopologyGated(p *state.Pod) *Problem {
	why := kueuepod.WhyTopologyGated(p.Pod)
	if why == "" || len(podstoschedule.Gates(p.Pod)) > 0 {
		return nil
	}
	cause := KueueTopologyGate
	if p.Annotations[kueuepod.AnnotationPodSetGroup] != "" {
		cause = KueuePodSetGroupGate
	}
	return &Problem{Reason: workloadv1alpha1.ReasonWaitingForQuota, Message: why, Cause: cause}
}

// Unschedulable reports a Pod that its scheduler has tried and failed to place.
func Unschedulable(p *state.Pod) *Problem {
	c := p.Condition(corev1.PodScheduled)
	if c == nil || c.Status != corev1.ConditionFalse || c.Reason != corev1.PodReasonUnschedulable {
		return nil
	}
	message := PrependNeed(volcano.Reason(c.Message), capacity.Requests(p.Pod).String(), p.Pod)
	return &Problem{Reason: workloadv1alpha1.ReasonUnschedulable, Message: fmt.Sprintf("Pod %q: %s", p.Name, message)}
}

// PrependNeed prefixes a scheduling failure reason with what the Pods need. requests is the formatted list of their
// resource requests. DRA devices are mentioned without a count, because the status is computed without reading
// ResourceClaims.
func PrependNeed(reason, requests string, pods ...*corev1.Pod) string {
	var needs []string
	if slices.ContainsFunc(pods, capacity.HasRequests) {
		needs = append(needs, requests)
	}
	if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return len(pod.Spec.ResourceClaims) > 0 }) {
		needs = append(needs, "the devices in resourceClaims")
	}
	if len(needs) == 0 {
		return reason
	}
	return fmt.Sprintf("it needs %s; %s", strings.Join(needs, ", plus "), reason)
}

// ImagePull reports a container whose image cannot be pulled.
func ImagePull(p *state.Pod) *Problem {
	return waitingFor(p, exitedcontainers.PullReasons, workloadv1alpha1.ReasonImagePullFailed)
}

// ConfigError reports a container that the kubelet cannot create, or whose devices it cannot prepare.
func ConfigError(p *state.Pod) *Problem {
	if failure := p.DeviceFailure; failure != nil {
		return &Problem{Reason: workloadv1alpha1.ReasonContainerConfigError, Message: fmt.Sprintf("Pod %q: %.1000s", p.Name, words.Printable(failure.Message))}
	}
	return waitingFor(p, exitedcontainers.ConfigReasons, workloadv1alpha1.ReasonContainerConfigError)
}

func waitingFor(p *state.Pod, reasons []string, reason string) *Problem {
	for _, list := range [...][]corev1.ContainerStatus{p.Status.InitContainerStatuses, p.Status.ContainerStatuses} {
		for i := range list {
			w := list[i].State.Waiting
			if w == nil || !slices.Contains(reasons, w.Reason) {
				continue
			}
			return &Problem{Reason: reason, Message: fmt.Sprintf("Pod %q, container %q: %s", p.Name, list[i].Name, joinReason(w.Reason, w.Message))}
		}
	}
	return nil
}

// DownloadFailed reports a Pod whose init container has failed to download the weights.
func DownloadFailed(p *state.Pod) *Problem {
	failure := weights.PodFailure(p.Pod)
	if failure == "" {
		return nil
	}
	return &Problem{Reason: workloadv1alpha1.ReasonWeightsFailed, Message: failure}
}

// Downloading reports a Pod whose init container is downloading the weights.
func Downloading(p *state.Pod) *Problem {
	if !initcontainer.IsRunning(p.Pod) {
		return nil
	}
	return &Problem{Reason: workloadv1alpha1.ReasonWeightsPending, Message: weights.PodDownloads(p.Pod), Transient: true}
}

const crashLoopBackOff = "CrashLoopBackOff"

// InitFailed reports an init container that has crashed.
func InitFailed(p *state.Pod) *Problem {
	if initcontainer.IsRunning(p.Pod) {
		return nil // The download is being retried, and no other init container has run yet.
	}
	return crashed(p, p.Status.InitContainerStatuses, "init container", workloadv1alpha1.ReasonInitContainerFailed)
}

// CrashLooping reports a container that has crashed.
func CrashLooping(p *state.Pod) *Problem {
	return crashed(p, p.Status.ContainerStatuses, "container", workloadv1alpha1.ReasonCrashLooping)
}

func crashed(p *state.Pod, list []corev1.ContainerStatus, what, reason string) *Problem {
	if p.IsFinished() {
		return nil // PodFailed reports the cause instead, because an eviction also kills the containers.
	}
	for i := range list {
		c := &list[i]
		last := exitlog.Last(c)
		waiting := c.State.Waiting != nil && c.State.Waiting.Reason == crashLoopBackOff
		if !waiting && !isCrash(p, c, last) {
			continue
		}
		var details []string
		if last != nil {
			details = append(details, exitlog.Describe(last))
		}
		if waiting {
			details = append(details, joinReason(c.State.Waiting.Reason, c.State.Waiting.Message))
		}
		return &Problem{
			Reason: reason, Message: fmt.Sprintf("Pod %q, %s %q: %s", p.Name, what, c.Name, strings.Join(details, "; ")),
			Pod: p.Name, Container: c.Name,
		}
	}
	return nil
}

// isCrash reports whether a container is not Ready because it crashed. last is the container's most recent termination,
// or nil.
func isCrash(p *state.Pod, c *corev1.ContainerStatus, last *corev1.ContainerStateTerminated) bool {
	// vLLM exits with code 0 when its engine has crashed, so an error in the termination message counts too.
	hasCrashed := last != nil && (last.ExitCode != 0 || exitlog.Cause(last.Message) != "")
	// A crash that happened before the Pod was last Ready does not explain why it is not Ready now.
	again := c.RestartCount > 0 && !c.Ready && hasCrashed && !last.FinishedAt.Time.Before(p.ReadySince().Add(-state.ReadinessLag))
	failing := c.State.Terminated != nil && c.State.Terminated.ExitCode != 0
	return (again || failing) && !p.IsPlannedRestart(c)
}

// PodFailed reports a finished Pod, or a container that will not restart. The Pod's own reason, for
// example Evicted, comes before the exit codes of its containers.
func PodFailed(p *state.Pod) *Problem {
	if !p.IsFinished() {
		if c := exitedcontainers.Container(p.Pod); c != nil {
			return &Problem{Reason: workloadv1alpha1.ReasonPodFailed, Message: fmt.Sprintf(
				"Pod %q, container %q terminated and will not be restarted: %s", p.Name, c.Name, exitlog.Describe(c.State.Terminated))}
		}
		return nil
	}
	var message strings.Builder
	fmt.Fprintf(&message, "Pod %q is in phase %s", p.Name, p.Status.Phase)
	if details := joinReason(p.Status.Reason, p.Status.Message); details != "" {
		message.WriteString(": " + details)
	}
	for i := range p.Status.ContainerStatuses {
		c := &p.Status.ContainerStatuses[i]
		if t := c.State.Terminated; t != nil && t.ExitCode != 0 {
			fmt.Fprintf(&message, "; container %q: %s", c.Name, exitlog.Describe(t))
			break
		}
	}
	return &Problem{Reason: workloadv1alpha1.ReasonPodFailed, Message: message.String()}
}

// NotReady returns a generic problem for any Pod that is not Ready. It never returns nil, so it must be the last check.
func NotReady(p *state.Pod) *Problem {
	message, cause := "its containers have not started yet", Unspecified
	if c := p.Condition(corev1.PodScheduled); p.Spec.NodeName == "" && c != nil && c.Reason == corev1.PodReasonSchedulerError {
		message = "the scheduler reports an error: " + c.Message
	} else if gates := podstoschedule.Gates(p.Pod); len(gates) > 0 {
		cause = SchedulingGate
		message = "it cannot be scheduled while it has the scheduling " + words.Plural(len(gates), "gate ", "gates ") + strings.Join(gates, ", ")
	} else if p.Spec.NodeName == "" {
		message = "it is not scheduled yet"
	} else if p.Updating {
		message = "its role replica is being updated in place"
	} else if c := p.Condition(corev1.PodReady); c != nil && c.Message != "" {
		message = c.Message
	} else if containers := p.Condition(corev1.ContainersReady); containers != nil && containers.Status == corev1.ConditionTrue {
		message = fmt.Sprintf("its containers are Ready, but the Pod is not: a readiness gate is not met, or node %q was not Ready", p.Spec.NodeName)
	} else if c != nil {
		message = "its containers are not Ready yet"
	}
	return &Problem{
		Reason: workloadv1alpha1.ReasonPodsNotReady, Transient: true, Message: fmt.Sprintf("Pod %q: %s", p.Name, message),
		Cause: cause,
	}
}

// joinReason joins the kubelet's reason and message. Either can be empty.
func joinReason(reason, message string) string {
	switch {
	case message == "":
		return reason
	case reason == "":
		return message
	default:
		return reason + ": " + message
	}
}
