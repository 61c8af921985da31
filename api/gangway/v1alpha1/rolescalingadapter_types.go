package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// RoleScalingAdapter lets you scale one role of a ModelServing with a HorizontalPodAutoscaler, KEDA, or `kubectl`.
// Since: Gangway 0.1.0.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:shortName=rsa,categories=all
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:subresource:scale:specpath=.spec.replicas,statuspath=.status.replicas,selectorpath=.status.selector
// +kubebuilder:printcolumn:name="ModelServing",type=string,JSONPath=`.spec.modelServing`
// +kubebuilder:printcolumn:name="Role",type=string,JSONPath=`.spec.role`
// +kubebuilder:printcolumn:name="Desired",type=integer,JSONPath=`.spec.replicas`,description="Desired role replicas in all ServingGroups"
// +kubebuilder:printcolumn:name="Current",type=integer,JSONPath=`.status.replicas`,description="Role replicas that exist in all ServingGroups"
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].message`
type RoleScalingAdapter struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec is the desired state.
	Spec RoleScalingAdapterSpec `json:"spec"`

	// Status is the observed state. The default status tells tools such as Flux that Gangway has not processed the
	// object yet.
	// +kubebuilder:default:={"observedGeneration":-1}
	// +optional
	Status RoleScalingAdapterStatus `json:"status,omitempty"`
}

// RoleScalingAdapterList is a list of RoleScalingAdapters.
//
// +kubebuilder:object:root=true
type RoleScalingAdapterList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []RoleScalingAdapter `json:"items"`
}

// RoleScalingAdapterSpec is the desired state of a RoleScalingAdapter.
type RoleScalingAdapterSpec struct {
	// ModelServing is the name of a ModelServing in the same namespace. This field is immutable.
	// +kubebuilder:example=sample
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed: create another RoleScalingAdapter"
	ModelServing string `json:"modelServing"`

	// Role is the name of the role. This field is immutable.
	// +kubebuilder:example=decode
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=12
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed: create another RoleScalingAdapter"
	Role string `json:"role"`

	// Replicas is the desired total number of role replicas across all ServingGroups. Gangway rounds the value up so
	// that every ServingGroup has the same number of replicas. If unset, Gangway sets this field to the current number
	// of role replicas.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Replicas *int32 `json:"replicas,omitempty"`
}

// RoleScalingAdapterStatus is the observed state of a RoleScalingAdapter.
type RoleScalingAdapterStatus struct {
	// ObservedGeneration is the most recent generation that Gangway has processed.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Replicas is the number of role replicas whose Pods all exist, across all ServingGroups.
	// +optional
	Replicas int32 `json:"replicas"`

	// Selector selects the entry Pod of each role replica in all ServingGroups. The scale subresource reports this selector.
	// +optional
	Selector string `json:"selector,omitempty"`

	// Conditions contains the `Ready` condition.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}
