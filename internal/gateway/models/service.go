// Package models decides which backends are model servers, and which Pods of a ModelServing get requests.
package models

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// AnnotationModelServer is "true" on a Service of model servers that Gangway does not run.
const AnnotationModelServer = "gangway.dev/model-server"

// IsModelService reports whether the endpoints of a Service are model servers.
func IsModelService(service *corev1.Service) bool {
	kind, _ := Owner(service)
	return kind != "" || service.Annotations[AnnotationModelServer] == "true"
}

// Owner returns the ModelServing or VLLMService that a Service or HTTPRoute belongs to, or nothing.
func Owner(object metav1.Object) (kind, name string) {
	if owner := metav1.GetControllerOfNoCopy(object); owner != nil {
		switch schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind).GroupKind() {
		case schema.GroupKind{Group: workloadv1alpha1.GroupName, Kind: workloadv1alpha1.ModelServingKind},
			schema.GroupKind{Group: aiinfrav1alpha1.GroupName, Kind: aiinfrav1alpha1.VLLMServiceKind}:
			return owner.Kind, owner.Name
		}
	}
	return "", ""
}
