// Package owner finds the model that an object belongs to.
package owner

import (
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Model returns the ModelServing or VLLMService that a Service or HTTPRoute belongs to, or nothing.
func Model(object metav1.Object) (kind, name string) {
	if owner := metav1.GetControllerOfNoCopy(object); owner != nil {
		switch schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind).GroupKind() {
		case schema.GroupKind{Group: workloadv1alpha1.GroupName, Kind: workloadv1alpha1.ModelServingKind},
			schema.GroupKind{Group: aiinfrav1alpha1.GroupName, Kind: aiinfrav1alpha1.VLLMServiceKind}:
			return owner.Kind, owner.Name
		}
	}
	return "", ""
}

// IsPodOf reports whether an object is controlled by a ReplicaSet of the Deployment with this name. The name of a ReplicaSet
// shows that, so it need not be read.
func IsPodOf(o metav1.Object, deployment string) bool {
	controller := metav1.GetControllerOfNoCopy(o)
	return controller != nil && controller.Kind == "ReplicaSet" && controller.Name == deployment+"-"+o.GetLabels()[appsv1.DefaultDeploymentUniqueLabelKey]
}
