// Package v1alpha1 defines the VLLMService API, which serves one model with a vLLM Deployment. Its API group is
// aiinfra.example.com, and existing manifests for that group apply unchanged.
//
// +kubebuilder:object:generate=true
// +groupName=aiinfra.example.com
package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// GroupName is the API group of VLLMService.
const GroupName = "aiinfra.example.com"

// VLLMServiceKind is the kind of VLLMService in owner references.
const VLLMServiceKind = "VLLMService"

var (
	// GroupVersion is the group and version of the types in this package.
	GroupVersion = schema.GroupVersion{Group: GroupName, Version: "v1alpha1"}

	// SchemeBuilder registers the types of this package with a scheme.
	SchemeBuilder = runtime.NewSchemeBuilder(addKnownTypes)

	// AddToScheme adds the types of this package to a scheme.
	AddToScheme = SchemeBuilder.AddToScheme
)

func addKnownTypes(scheme *runtime.Scheme) error {
	scheme.AddKnownTypes(GroupVersion, &VLLMService{}, &VLLMServiceList{})
	metav1.AddToGroupVersion(scheme, GroupVersion)
	return nil
}
