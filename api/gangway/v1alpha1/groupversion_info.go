// Package v1alpha1 defines the APIs of the gangway.dev group, which configure Gangway's Gateway and autoscaling. These
// APIs have no counterpart in other projects.
//
// +kubebuilder:object:generate=true
// +groupName=gangway.dev
package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// GroupName is the API group of the types in this package.
const GroupName = "gangway.dev"

// RoleScalingAdapterKind is the kind of RoleScalingAdapter in references.
const RoleScalingAdapterKind = "RoleScalingAdapter"

var (
	// GroupVersion is the group and version of the types in this package.
	GroupVersion = schema.GroupVersion{Group: GroupName, Version: "v1alpha1"}

	// SchemeBuilder registers the types of this package with a scheme.
	SchemeBuilder = runtime.NewSchemeBuilder(addKnownTypes)

	// AddToScheme adds the types of this package to a scheme.
	AddToScheme = SchemeBuilder.AddToScheme
)

func addKnownTypes(scheme *runtime.Scheme) error {
	scheme.AddKnownTypes(GroupVersion, &WasmPlugin{}, &WasmPluginList{})
	scheme.AddKnownTypes(GroupVersion, &AIService{}, &AIServiceList{})
	scheme.AddKnownTypes(GroupVersion, &RoleScalingAdapter{}, &RoleScalingAdapterList{})
	scheme.AddKnownTypes(GroupVersion, &ModelAutoscaler{}, &ModelAutoscalerList{})
	scheme.AddKnownTypes(GroupVersion, &TokenPolicy{}, &TokenPolicyList{})
	scheme.AddKnownTypes(GroupVersion, &BackendLBPolicy{}, &BackendLBPolicyList{})
	metav1.AddToGroupVersion(scheme, GroupVersion)
	return nil
}
