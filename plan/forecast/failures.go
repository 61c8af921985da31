package forecast

import (
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// failures holds the problems that new Pods are predicted to have, because all existing Pods with the same image or
// template have them.
type failures struct {
	// images maps each image that cannot be pulled to the state of a container that is waiting for it.
	images map[string]corev1.ContainerState
	// templates maps each failing template to one of its failing Pods.
	templates map[template]*corev1.Pod
}

// template identifies a Pod template of a revision.
type template struct {
	roleHash string
	entry    bool
}

func templateOf(p *corev1.Pod) template {
	return template{p.Labels[names.LabelRoleTemplateHash], p.Labels[names.LabelEntry] == names.EntryValue}
}

func findFailures(pods []*corev1.Pod, blockers state.Blockers) failures {
	f := failures{images: map[string]corev1.ContainerState{}, templates: map[template]*corev1.Pod{}}
	for _, p := range pods {
		if p.DeletionTimestamp != nil || podstate.IsReady(p) {
			continue
		}
		switch reason, _, _ := status.DiagnosePods(blockers, p); reason {
		case workloadv1alpha1.ReasonImagePullFailed:
			eachContainer(p, func(image string, c *corev1.ContainerStatus) {
				if w := c.State.Waiting; w != nil && w.Reason != "ContainerCreating" && w.Reason != "PodInitializing" {
					f.images[image] = c.State
				}
			})
		case workloadv1alpha1.ReasonCrashLooping, workloadv1alpha1.ReasonInitContainerFailed, workloadv1alpha1.ReasonContainerConfigError:
			f.templates[templateOf(p)] = p
		}
	}
	if len(f.images)+len(f.templates) == 0 {
		return f
	}
	for _, p := range pods {
		if podstate.IsReady(p) {
			delete(f.templates, templateOf(p))
		}
		eachContainer(p, func(image string, c *corev1.ContainerStatus) {
			if c.State.Waiting == nil || c.RestartCount > 0 {
				delete(f.images, image)
			}
		})
	}
	return f
}

// of returns the container statuses of a new Pod that is predicted to fail. ok is false if the Pod will become Ready.
func (f failures) of(p *corev1.Pod) (status corev1.PodStatus, ok bool) {
	if like := f.templates[templateOf(p)]; like != nil {
		return corev1.PodStatus{InitContainerStatuses: like.Status.InitContainerStatuses, ContainerStatuses: like.Status.ContainerStatuses}, true
	}
	failing := func(containers []corev1.Container) (out []corev1.ContainerStatus) {
		for i := range containers {
			if s, failed := f.images[containers[i].Image]; failed {
				out = append(out, corev1.ContainerStatus{Name: containers[i].Name, Image: containers[i].Image, State: s})
			}
		}
		return out
	}
	status = corev1.PodStatus{InitContainerStatuses: failing(p.Spec.InitContainers), ContainerStatuses: failing(p.Spec.Containers)}
	return status, len(status.InitContainerStatuses)+len(status.ContainerStatuses) > 0
}

// eachContainer calls f for each container that has a status, passing the image from the container's spec.
func eachContainer(p *corev1.Pod, f func(image string, c *corev1.ContainerStatus)) {
	visit := func(containers []corev1.Container, statuses []corev1.ContainerStatus) {
		for i := range statuses {
			for j := range containers {
				if containers[j].Name == statuses[i].Name {
					f(containers[j].Image, &statuses[i])
				}
			}
		}
	}
	visit(p.Spec.InitContainers, p.Status.InitContainerStatuses)
	visit(p.Spec.Containers, p.Status.ContainerStatuses)
}
