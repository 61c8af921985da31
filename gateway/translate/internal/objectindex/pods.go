package objectindex

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/names"
)

// Selector selects the Pods in a namespace that have all of the given labels. A Selector without labels selects no
// Pods.
type Selector struct {
	Namespace string
	Labels    map[string]string
}

func (s Selector) matches(pod *corev1.Pod) bool {
	for key, value := range s.Labels {
		if actual, exists := pod.Labels[key]; !exists || actual != value {
			return false
		}
	}
	return true
}

// podLabel is the key of the Pod index: a label with its value, within a namespace.
type podLabel struct {
	namespace, key, value string
}

func labelsOf(pod *corev1.Pod, put func(podLabel)) {
	for key, value := range pod.Labels {
		put(podLabel{pod.Namespace, key, value})
	}
}

// Pods returns a new list of the selected Pods, sorted by name.
func (c *Cluster) Pods(s Selector) []*corev1.Pod {
	// The Pods with any one of the labels are a superset of the selected Pods. Use the rarest label, whose list is the
	// shortest and changes least often.
	var rarest podLabel
	fewest := -1
	for key, value := range s.Labels {
		label := podLabel{s.Namespace, key, value}
		if count := len(c.pods.Peek(label)); fewest < 0 || count < fewest {
			rarest, fewest = label, count
		}
	}
	var selected []*corev1.Pod
	for _, pod := range c.pods.Get(rarest) {
		if s.matches(pod) {
			selected = append(selected, pod)
		}
	}
	return selected
}

// PodsOfModel returns all Pods of a ModelServing or VLLMService, sorted by name. The caller must not modify the list.
func (c *Cluster) PodsOfModel(model Ref) []*corev1.Pod {
	key := names.LabelVLLMService
	if model.Kind == ModelServing {
		key = names.LabelModelServing
	}
	return c.pods.Get(podLabel{model.Namespace, key, model.Name})
}
