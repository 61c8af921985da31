package vllm

import (
	"encoding/json"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

// A Deployment keeps the download's script of an earlier release until the user edits its Pods. This release cannot write that
// script, so an annotation saves it. Otherwise an edit that is taken back would lead to a third template, and each Pod would
// download the weights again.

const (
	// annotationLeftPod has, in JSON, the spec of the Pods with the earlier script.
	annotationLeftPod = "gangway.dev/left-pod"
	// annotationLeftDownload is written by Gangway 0.6.0. It has only the command, for the template of annotationLeftDefaults.
	annotationLeftDownload = "gangway.dev/left-download"
)

// carryLeftDownload saves the earlier script when a Deployment leaves it, and puts it back when the Deployment returns.
func carryLeftDownload(updated *appsv1.Deployment, s Snapshot) {
	before := s.Deployment
	if equality.Semantic.DeepEqual(before.Spec, updated.Spec) {
		return // A write only for an annotation would make the model look outdated for a moment.
	}
	from, to := &before.Spec.Template.Spec, &updated.Spec.Template.Spec
	command := leftCommand(to, s)
	hasNoOldPods := before.Status.ObservedGeneration == before.Generation && isRolledOut(before, s.replicas())
	if command != nil || hasNoOldPods {
		delete(updated.Annotations, annotationLeftPod)
		delete(updated.Annotations, annotationLeftDownload)
	}
	switch {
	case command != nil:
		initcontainer.Of(to).Command = command
	case hasEarlierScript(from) && !hasEarlierScript(to):
		left, _ := json.Marshal(from) // API types always have a JSON form.
		metav1.SetMetaDataAnnotation(&updated.ObjectMeta, annotationLeftPod, string(left))
	}
}

// leftCommand returns the saved command of the download if the Deployment returns to the Pods that had it, and otherwise nil.
func leftCommand(to *corev1.PodSpec, s Snapshot) (command []string) {
	if initcontainer.Of(to) == nil {
		return nil
	}
	var left corev1.PodSpec
	err := json.Unmarshal([]byte(s.Deployment.Annotations[annotationLeftPod]), &left)
	if err == nil && equalPods(left, *to) {
		return initcontainer.Of(&left).Command
	}
	if _, returns := returnsToLeftDefaults(s.Deployment, s.VLLMService); returns {
		_ = json.Unmarshal([]byte(s.Deployment.Annotations[annotationLeftDownload]), &command) // Without the annotation, the command stays nil.
	}
	return command
}

func hasEarlierScript(pod *corev1.PodSpec) bool {
	fetch := initcontainer.Of(pod)
	return fetch != nil && !download.HasCurrentScript(fetch.Command)
}
