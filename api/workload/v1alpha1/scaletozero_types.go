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

// ConditionAsleep is True while a ModelServing or VLLMService is scaled to zero because it is idle or swapped out. The
// condition is present only if `gatewayRef.scaleToZero` is set.
const ConditionAsleep = "Asleep"

// Reasons for ConditionAsleep. While a model is scaled to zero, its other conditions use ReasonScaledToZero.
const (
	// ReasonIdle means that the model is scaled to zero because all of the Gateway's proxy Pods have reported that it
	// has no requests.
	ReasonIdle = "Idle"
	// ReasonGaveWay means that the model was swapped out: it was idle for `yieldSeconds`, and scaled to zero to yield
	// its GPUs to another model.
	ReasonGaveWay = "GaveWay"
	// ReasonWaitingForTurn means that a model with `yieldSeconds` is needed by waiting requests or an active schedule,
	// but stays scaled to zero until GPUs are free or it is swapped in.
	ReasonWaitingForTurn = "WaitingForTurn"
	// ReasonAwake means that the model is not scaled to zero, for example because it has received requests or a proxy
	// Pod has not reported it as idle.
	ReasonAwake = "Awake"
	// ReasonNoDemandReports means that the model cannot scale to zero, because its Gateway does not report requests.
	ReasonNoDemandReports = "NoDemandReports"
)
