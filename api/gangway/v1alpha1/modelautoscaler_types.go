package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ModelAutoscaler scales a model or one of its roles based on the requests that Gangway's Gateway counts.
// Since: Gangway 0.3.0.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:shortName=mas,categories=all
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:printcolumn:name="Kind",type=string,JSONPath=`.spec.scaleTargetRef.kind`,priority=1
// +kubebuilder:printcolumn:name="Target",type=string,JSONPath=`.spec.scaleTargetRef.name`
// +kubebuilder:printcolumn:name="Min",type=integer,JSONPath=`.spec.minReplicas`
// +kubebuilder:printcolumn:name="Max",type=integer,JSONPath=`.spec.maxReplicas`
// +kubebuilder:printcolumn:name="Requests",type=integer,JSONPath=`.status.requests`,description="Open and waiting requests when the status last changed"
// +kubebuilder:printcolumn:name="Desired",type=integer,JSONPath=`.status.desiredReplicas`
// +kubebuilder:printcolumn:name="Serving",type=integer,JSONPath=`.status.servingReplicas`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].message`
// +kubebuilder:printcolumn:name="Window",type=string,JSONPath=`.status.schedule.window`,priority=1
// +kubebuilder:printcolumn:name="Next-Change",type=string,JSONPath=`.status.schedule.nextChange`,priority=1
type ModelAutoscaler struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec is the desired state.
	Spec ModelAutoscalerSpec `json:"spec"`

	// Status is the observed state. The default status means that the control plane has not processed the object yet.
	// +kubebuilder:default:={"observedGeneration":-1,"conditions":{{"type":"Ready","status":"Unknown","reason":"Pending","message":"waiting for the control plane of Gangway's own Gateway; check that it is installed","lastTransitionTime":"1970-01-01T00:00:00Z"}}}
	// +optional
	Status ModelAutoscalerStatus `json:"status,omitzero"`
}

// ModelAutoscalerList is a list of ModelAutoscalers.
//
// +kubebuilder:object:root=true
type ModelAutoscalerList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ModelAutoscaler `json:"items"`
}

// ModelAutoscalerSpec is the desired state of a ModelAutoscaler.
//
// +kubebuilder:validation:XValidation:rule="self.maxReplicas >= self.minReplicas",fieldPath=".maxReplicas",messageExpression="'%d is less than minReplicas, which is %d: raise maxReplicas or lower minReplicas'.format([self.maxReplicas, self.minReplicas])"
// +kubebuilder:validation:XValidation:rule="!has(self.schedules) || self.schedules.all(w, w.minReplicas <= self.maxReplicas)",fieldPath=".schedules",messageExpression="self.schedules.map(w, w.minReplicas > self.maxReplicas, 'schedule \"%s\" has minReplicas %d, which is more than maxReplicas (%d): raise maxReplicas or lower minReplicas in the schedule'.format([w.name, w.minReplicas, self.maxReplicas]))[0]"
type ModelAutoscalerSpec struct {
	// ScaleTargetRef is the object to scale. This field is immutable.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed: create another ModelAutoscaler"
	ScaleTargetRef ScaleTargetRef `json:"scaleTargetRef"`

	// MinReplicas is the minimum number of replicas and must be at least 1. To scale an idle model to zero, set
	// `gatewayRef.scaleToZero` on the model.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:XValidation:rule="self >= 1",message="must be at least 1: to scale an idle model to zero, set gatewayRef.scaleToZero on the model"
	MinReplicas *int32 `json:"minReplicas,omitempty"`

	// MaxReplicas is the maximum number of replicas.
	// +kubebuilder:example=8
	// +kubebuilder:validation:Minimum=1
	MaxReplicas int32 `json:"maxReplicas"`

	// TargetRequests is the desired number of in-flight and queued sequences per replica. Most requests count as one
	// sequence. A request that has several prompts or sets `n` above 1 counts as one sequence per completion. If unset,
	// the target is 75% of a replica's capacity, which leaves spare capacity while new replicas start.
	// +optional
	// +kubebuilder:example=24
	// +kubebuilder:validation:Minimum=1
	TargetRequests int32 `json:"targetRequests,omitempty"`

	// ScaleDownDelay is how long the autoscaler waits after a sustained drop in load before removing replicas. The
	// autoscaler removes at most half of the replicas within each delay period. If a traffic burst ends while the replicas
	// added for it are still loading, the autoscaler removes those replicas before the delay ends.
	// +optional
	// +kubebuilder:default="5m"
	ScaleDownDelay PositiveDuration `json:"scaleDownDelay,omitempty"`

	// Schedules raises `minReplicas` at certain times, such as working hours. If schedules overlap, the highest
	// `minReplicas` value applies. An active schedule also scales a model up from zero and keeps it running.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	Schedules *[]ScheduleWindow `json:"schedules,omitempty"` // Schedules is a pointer so that the spec can be compared with ==.
}

// ScaleTargetRef references the object to scale. The object must be in the ModelAutoscaler's namespace.
//
// +kubebuilder:validation:XValidation:rule="self.kind != 'ModelServing' || self.apiVersion == 'workload.serving.volcano.sh/v1alpha1'",fieldPath=".apiVersion",message="must be workload.serving.volcano.sh/v1alpha1 for a ModelServing"
// +kubebuilder:validation:XValidation:rule="self.kind != 'VLLMService' || self.apiVersion == 'aiinfra.example.com/v1alpha1'",fieldPath=".apiVersion",message="must be aiinfra.example.com/v1alpha1 for a VLLMService"
// +kubebuilder:validation:XValidation:rule="self.kind != 'RoleScalingAdapter' || self.apiVersion == 'gangway.dev/v1alpha1'",fieldPath=".apiVersion",message="must be gangway.dev/v1alpha1 for a RoleScalingAdapter"
type ScaleTargetRef struct {
	// APIVersion is the API version of the target.
	// +kubebuilder:example="workload.serving.volcano.sh/v1alpha1"
	// +kubebuilder:validation:MaxLength=253
	APIVersion string `json:"apiVersion"`

	// Kind determines what is scaled: a ModelServing's ServingGroups, a VLLMService's Pods, or a RoleScalingAdapter's
	// role replicas.
	// +kubebuilder:example=ModelServing
	// +kubebuilder:validation:Enum=ModelServing;VLLMService;RoleScalingAdapter
	Kind string `json:"kind"`

	// Name is the name of the target.
	// +kubebuilder:example=qwen
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')",message="must be the name of an object in the same namespace: lower-case letters, digits, '-' and '.'"
	Name string `json:"name"`
}

// ModelAutoscalerStatus is the observed state of a ModelAutoscaler. Gangway does not update the status while the load
// is constant.
type ModelAutoscalerStatus struct {
	// ObservedGeneration is the most recent generation that Gangway has processed.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Gangway also updates the status if the actual number of requests differs from Requests by a factor of two for
	// some time.

	// Requests is the number of in-flight and queued requests at the last status update.
	// +optional
	Requests int32 `json:"requests"`

	// TargetRequests is the effective target, in sequences per replica. This field is unset until a replica's capacity
	// is known.
	// Since: Gangway 0.4.0.
	// +optional
	TargetRequests int32 `json:"targetRequests,omitempty"`

	// TargetRequestsSource describes the source of the `targetRequests` value.
	// Since: Gangway 0.4.0.
	// +optional
	TargetRequestsSource string `json:"targetRequestsSource,omitempty"`

	// DesiredReplicas is the number of replicas that the autoscaler requests. This field is unset while the autoscaler
	// is inactive.
	// +optional
	DesiredReplicas int32 `json:"desiredReplicas,omitempty"`

	// ServingReplicas is the number of replicas that can serve requests.
	// +optional
	ServingReplicas int32 `json:"servingReplicas"`

	// LastScaleTime is when the autoscaler last scaled the target.
	// +optional
	LastScaleTime *metav1.Time `json:"lastScaleTime,omitempty"`

	// Schedule reports the active schedule. This field is unset while the autoscaler is inactive.
	// Since: Gangway 0.7.0.
	// +optional
	Schedule *ScheduleStatus `json:"schedule,omitempty"`

	// Conditions contains the `Ready` condition.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}
