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

// A Deployment keeps an earlier release's download script until the user edits its Pod template. This release cannot
// generate that script, so an annotation saves it. Otherwise, reverting the edit would produce a third template, and
// every Pod would download the weights again.

const (
	// annotationPreviousPod holds, as JSON, the Pod spec that had the earlier release's download script.
	annotationPreviousPod = "gangway.dev/left-pod"
	// annotationPreviousDownload is the older form of annotationPreviousPod, written by Gangway 0.6.0. It holds only
	// the download command of the template that annotationPreviousDefaults records.
	annotationPreviousDownload = "gangway.dev/left-download"
)

// preservePreviousDownload saves an earlier release's download script when an edit removes it from the Deployment, and
// restores the script when the edit is reverted.
func preservePreviousDownload(updated *appsv1.Deployment, s Snapshot) {
	before := s.Deployment
	if equality.Semantic.DeepEqual(before.Spec, updated.Spec) {
		return // A write that only changes an annotation would make the model look outdated for a moment.
	}
	from, to := &before.Spec.Template.Spec, &updated.Spec.Template.Spec
	command := previousCommand(to, s)
	hasNoOldPods := before.Status.ObservedGeneration == before.Generation && isRolledOut(before, s.replicas())
	if command != nil || hasNoOldPods {
		delete(updated.Annotations, annotationPreviousPod)
		delete(updated.Annotations, annotationPreviousDownload)
	}
	switch {
	case command != nil:
		initcontainer.Of(to).Command = command
	case hasEarlierScript(from) && !hasEarlierScript(to):
		previous, _ := json.Marshal(from) // Encoding an API type cannot fail.
		metav1.SetMetaDataAnnotation(&updated.ObjectMeta, annotationPreviousPod, string(previous))
	}
}

// previousCommand returns the saved download command if the Deployment is returning to the Pod spec that used it, and
// nil otherwise.
func previousCommand(to *corev1.PodSpec, s Snapshot) (command []string) {
	if initcontainer.Of(to) == nil {
		return nil
	}
	var previous corev1.PodSpec
	err := json.Unmarshal([]byte(s.Deployment.Annotations[annotationPreviousPod]), &previous)
	if err == nil && equalPods(previous, *to) {
		return initcontainer.Of(&previous).Command
	}
	if _, returns := returnsToPreviousDefaults(s.Deployment, s.VLLMService); returns {
		_ = json.Unmarshal([]byte(s.Deployment.Annotations[annotationPreviousDownload]), &command) // Without the annotation, the command stays nil.
	}
	return command
}

func hasEarlierScript(pod *corev1.PodSpec) bool {
	fetch := initcontainer.Of(pod)
	return fetch != nil && !download.HasCurrentScript(fetch.Command)
}
