package node

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

// addInitContainers prepares the init containers of the Pod. Those that cannot run here have no image.
func (c *container) addInitContainers() error {
	for _, spec := range c.pod.Spec.InitContainers {
		output, err := openContainerLog(c.options.StateDir, logName(c.pod)+"."+spec.Name)
		if err != nil {
			return err
		}
		next := &container{
			pods: c.pods, pod: withOnly(c.pod, spec), output: output, isInit: true,
			deleted: c.deleted, expired: c.expired, killed: c.killed,
			status: corev1.ContainerStatus{Name: spec.Name, Image: spec.Image, ImageID: spec.Image},
		}
		next.finished, next.finish = context.WithCancel(c.killed)
		next.imageName.Store(&spec.Image)
		switch engine := engineForCommands(next.pod); {
		case lacksProgram(next.pod):
			next.image = missingProgram
		case engine != nil && !isSidecar(spec):
			next.image = realEngine(engine)
		}
		c.initContainers = append(c.initContainers, next)
	}
	return nil
}

func (c *container) withInitContainers() []*container {
	return append(slices.Clone(c.initContainers), c)
}

func isSidecar(spec corev1.Container) bool {
	return ptr.Deref(spec.RestartPolicy, "") == corev1.ContainerRestartPolicyAlways
}

// initialize runs the init containers one after the other, and reports whether all have succeeded.
func (c *container) initialize() bool {
	for _, next := range c.initContainers {
		now := metav1.Now()
		switch {
		case next.image != nil:
			next.runWithRestarts()
		case isSidecar(next.pod.Spec.Containers[0]):
			next.report(corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: now}}, true, true)
		default:
			end := &corev1.ContainerStateTerminated{Reason: "Completed", StartedAt: now, FinishedAt: now}
			next.report(corev1.ContainerState{Terminated: end}, false, true)
		}
		if !next.status.Ready {
			return false
		}
	}
	return true
}

// setInitStatus sets the status of an init container. The Pod is initialized when the last one has succeeded.
func setInitStatus(pod *corev1.Pod, status corev1.ContainerStatus) {
	initialized := true
	for i := range pod.Status.InitContainerStatuses {
		s := &pod.Status.InitContainerStatuses[i]
		if s.Name == status.Name {
			*s = status
		}
		initialized = initialized && s.Ready
	}
	for i, c := range pod.Status.Conditions {
		if initialized && c.Type == corev1.PodInitialized {
			pod.Status.Conditions[i] = corev1.PodCondition{Type: c.Type, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}
		}
	}
}
