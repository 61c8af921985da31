package v1alpha1

// GatewayTimeouts limits the total duration of a response, including a streamed response. Use `0s` to disable a
// timeout.
// Since: Gangway 0.2.0.
type GatewayTimeouts struct {
	// Request is the maximum total time for a client request, including retries.
	// +optional
	// +kubebuilder:example="10m"
	// +kubebuilder:validation:MaxLength=32
	Request string `json:"request,omitempty"`

	// BackendRequest is the maximum time for a single request to a backend. The value must not exceed `request`.
	// +optional
	// +kubebuilder:example="5m"
	// +kubebuilder:validation:MaxLength=32
	BackendRequest string `json:"backendRequest,omitempty"`
}
