package vllm

import (
	"encoding/json"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/download/weightsfetch"
)

// annotationLeftDownload has, in JSON, the download's command in the template of annotationLeftDefaults. That command has the
// script of an earlier release, which this one cannot write. With another script, an edit that is taken back would lead to
// a third template, and each Pod would download the weights again.
const annotationLeftDownload = "gangway.dev/left-download"

// carryLeftDownload saves that command when a Deployment leaves its defaults, and puts it back when the Deployment returns.
func carryLeftDownload(updated *appsv1.Deployment, s Snapshot) {
	before := s.Deployment
	hasNoOldPods := before.Status.ObservedGeneration == before.Generation && isRolledOut(before, s.replicas())
	switch from, to := annotatedDefaults(before), annotatedDefaults(updated); {
	case to > from:
		delete(updated.Annotations, annotationLeftDownload)
		if fetch := weightsfetch.Of(&before.Spec.Template.Spec); fetch != nil {
			command, _ := json.Marshal(fetch.Command) // Strings always have a JSON form.
			metav1.SetMetaDataAnnotation(&updated.ObjectMeta, annotationLeftDownload, string(command))
		}
	case to < from:
		var command []string
		fetch := weightsfetch.Of(&updated.Spec.Template.Spec)
		_, returns := returnsToLeftDefaults(before, s.VLLMService)
		if returns && fetch != nil && json.Unmarshal([]byte(before.Annotations[annotationLeftDownload]), &command) == nil {
			fetch.Command = command
		}
		delete(updated.Annotations, annotationLeftDownload)
	case hasNoOldPods && !equality.Semantic.DeepEqual(before.Spec, updated.Spec):
		// The annotation goes with the next change, because a write only for it would make the model look outdated for a moment.
		delete(updated.Annotations, annotationLeftDownload)
	}
}
