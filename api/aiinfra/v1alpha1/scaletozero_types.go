package v1alpha1

// ScaleToZero lets a model sleep while it gets no requests.
type ScaleToZero struct {
	// IdleSeconds is the time without open requests after which all Pods are deleted.
	// Default: 900.
	// +optional
	// +kubebuilder:validation:Minimum=1
	IdleSeconds int32 `json:"idleSeconds,omitempty"`

	// YieldSeconds lets models take turns on GPUs: after this time without open requests, the model falls asleep early if that
	// makes room for another model with this field, for which requests wait. It must not exceed idleSeconds.
	// Since: Gangway 0.6.0.
	// +optional
	// +kubebuilder:validation:Minimum=1
	YieldSeconds int32 `json:"yieldSeconds,omitempty"`

	// HoldSeconds is how long a request waits for the model to wake. Then it gets 503, and the model goes on loading.
	// Default: 300.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3600
	HoldSeconds int32 `json:"holdSeconds,omitempty"`

	// MaxHeldRequests is the number of requests that can wait in each data plane. Further ones get 503.
	// Default: 1000.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	MaxHeldRequests int32 `json:"maxHeldRequests,omitempty"`
}
