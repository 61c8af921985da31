package podlog

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/pod/exitlog"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

// maxPods limits the Pods whose logs the user can choose from. The Pods with the most informative logs are kept.
const maxPods = 200

// Request is the log that the user has selected. Empty fields are chosen automatically and follow the model's progress:
// from the download to the engine, and to a failing Pod.
type Request struct {
	Pod, Container string
	IsPrevious     bool
}

// Choice describes the log that the page shows, and the other logs that the user can select.
type Choice struct {
	Run
	// HasStarted is true once the container has started and therefore has a log.
	HasStarted bool
	// Notes are sentences for the user about the container's state, and about a Request that could not be satisfied.
	Notes []string
	// Pods and Containers list what the user can select, including the current selection. Pods is empty if the model
	// has no Pods.
	Pods       []string
	Containers []Container

	spec *corev1.PodSpec
}

// Container describes a container of the selected Pod.
type Container struct {
	Name                string
	IsInit, HasPrevious bool
}

// Choose selects the log to show for a request. It selects only among the given Pods, which belong to one model, so a
// Request cannot expose the log of any other Pod.
func Choose(pods []*corev1.Pod, request Request) (c Choice) {
	if len(pods) == 0 {
		return c
	}
	pods = slices.Clone(pods)
	slices.SortFunc(pods, func(a, b *corev1.Pod) int {
		return cmp.Or(cmp.Compare(rankOf(a), rankOf(b)), cmp.Compare(a.Name, b.Name))
	})
	pod := pods[max(0, slices.IndexFunc(pods, func(p *corev1.Pod) bool { return p.Name == request.Pod }))]
	if request.Pod != "" && request.Pod != pod.Name {
		c.Notes = append(c.Notes, fmt.Sprintf("The model no longer has a Pod named %.253q, so this log is from another of its Pods.", request.Pod))
	}
	c.Pods = []string{pod.Name}
	for _, other := range pods[:min(len(pods), maxPods)] {
		c.Pods = append(c.Pods, other.Name)
	}
	slices.Sort(c.Pods)
	c.Pods, c.Containers, c.spec = slices.Compact(c.Pods), containersOf(pod), &pod.Spec

	if !slices.ContainsFunc(c.Containers, func(other Container) bool { return other.Name == request.Container }) {
		request.Container, request.IsPrevious = activeContainer(pod), false
	}
	status := statusOf(pod, request.Container)
	hasPrevious := status.LastTerminationState.Terminated != nil
	c.Run = Run{Namespace: pod.Namespace, Pod: pod.Name, UID: pod.UID, Container: request.Container, Restarts: status.RestartCount}
	c.IsPrevious = request.IsPrevious && hasPrevious
	c.HasStarted = status.State.Running != nil || exitlog.Last(&status) != nil
	c.HasEnded = c.IsPrevious || status.State.Running == nil
	if note := noteOn(pod, &status, c.IsPrevious); note != "" {
		c.Notes = append(c.Notes, note)
	}
	return c
}

// rankOf returns a sort key that is lowest for the Pod whose log is most useful to a user who is waiting for the model.
func rankOf(pod *corev1.Pod) int {
	hasFailed := func(c corev1.ContainerStatus) bool {
		exit := exitlog.Last(&c)
		return !c.Ready && exit != nil && exit.ExitCode != 0
	}
	switch {
	case pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodSucceeded:
		return 5
	case pod.Labels[weightsjob.Label] != "":
		return 0
	case pod.Spec.NodeName == "" || pod.Status.Phase == corev1.PodFailed:
		return 4
	case podstate.IsReady(pod):
		return 3
	case slices.ContainsFunc(statusesOf(pod), hasFailed):
		return 1
	default:
		return 2
	}
}

func containersOf(pod *corev1.Pod) (all []Container) {
	for i, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		all = append(all, Container{c.Name, i < len(pod.Spec.InitContainers), statusOf(pod, c.Name).LastTerminationState.Terminated != nil})
	}
	return all
}

// activeContainer returns the name of the init container that the Pod is waiting for or, if there is none, of the
// engine's container.
func activeContainer(pod *corev1.Pod) string {
	for _, c := range pod.Spec.InitContainers {
		status := statusOf(pod, c.Name)
		isSidecar := ptr.Deref(c.RestartPolicy, "") == corev1.ContainerRestartPolicyAlways
		isDone := status.State.Terminated != nil && status.State.Terminated.ExitCode == 0
		if !isDone && (!isSidecar || !ptr.Deref(status.Started, false)) {
			return c.Name
		}
	}
	return engine.Read(&pod.Spec).Container().Name
}

func statusesOf(pod *corev1.Pod) []corev1.ContainerStatus {
	return slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
}

// statusOf returns the status of the named container, or an empty status if the kubelet has not reported one.
func statusOf(pod *corev1.Pod, container string) corev1.ContainerStatus {
	for _, status := range statusesOf(pod) {
		if status.Name == container {
			return status
		}
	}
	return corev1.ContainerStatus{}
}

// noteOn returns a sentence about the container's state to show with its log, or "" if none is needed. It does not say
// why a container is waiting or has failed, because the page's findings explain that.
func noteOn(pod *corev1.Pod, c *corev1.ContainerStatus, isPrevious bool) string {
	last := c.LastTerminationState.Terminated
	switch {
	case isPrevious:
		return fmt.Sprintf("This is the previous run, which exited with code %d.", last.ExitCode)
	case c.State.Running != nil && last != nil:
		return "The container restarted. You can select its previous run from the list."
	case c.State.Running != nil:
		return ""
	case c.State.Terminated != nil:
		return fmt.Sprintf("This run exited with code %d.", c.State.Terminated.ExitCode)
	case last != nil:
		return fmt.Sprintf("This run exited with code %d, and the container is waiting to restart.", last.ExitCode)
	case pod.Status.Phase == corev1.PodFailed:
		return "The Pod terminated before this container started."
	case pod.Spec.NodeName == "":
		return "The Pod is not scheduled yet. Its log will appear here when it starts."
	default:
		return "The container has not started yet. Its log will appear here when it starts."
	}
}
