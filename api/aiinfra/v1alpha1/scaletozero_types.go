package v1alpha1

// ScaleToZero scales an idle model to zero.
type ScaleToZero struct {
	// IdleSeconds is how long the model must have no in-flight requests before Gangway deletes its Pods.
	// Default: 900.
	// +optional
	// +kubebuilder:validation:Minimum=1
	IdleSeconds int32 `json:"idleSeconds,omitempty"`

	// YieldSeconds is how long the model must be idle before it can be swapped out. Setting this field enables model
	// swapping. The model yields its GPUs only to another model that also sets this field and has requests waiting. The
	// value must not exceed `idleSeconds`.
	// Since: Gangway 0.6.0.
	// +optional
	// +kubebuilder:validation:Minimum=1
	YieldSeconds int32 `json:"yieldSeconds,omitempty"`

	// HoldSeconds is the maximum time that a request is buffered during a cold start. After this time, the request
	// receives a 503 response, but the model continues loading.
	// Default: 300.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3600
	HoldSeconds int32 `json:"holdSeconds,omitempty"`

	// MaxHeldRequests is the maximum number of requests that each proxy Pod buffers during a cold start. Additional
	// requests receive a 503 response.
	// Default: 1000.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	MaxHeldRequests int32 `json:"maxHeldRequests,omitempty"`
}
