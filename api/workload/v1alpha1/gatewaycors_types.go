package v1alpha1

// GatewayCORS has the fields of the Gateway API's CORS filter, with defaults that suit the clients of models.
// Since: Gangway 0.3.0.
type GatewayCORS struct {
	// AllowOrigins are the origins of the pages, or "*" for all. A host may start with "*.". Required.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"https://chat.example.com"}
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	AllowOrigins []string `json:"allowOrigins,omitempty"`

	// AllowCredentials lets pages send cookies. An API key does not need it.
	// +optional
	AllowCredentials bool `json:"allowCredentials,omitempty"`

	// AllowMethods are the methods that pages can use. Default: all.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"GET","POST"}
	// +kubebuilder:validation:MaxItems=9
	// +kubebuilder:validation:items:MaxLength=16
	AllowMethods []string `json:"allowMethods,omitempty"`

	// AllowHeaders are the headers that pages can send. Default: all, because SDKs send many of their own.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"Authorization","Content-Type"}
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=256
	AllowHeaders []string `json:"allowHeaders,omitempty"`

	// ExposeHeaders are the headers of a response that pages can read.
	// Default: all; with allowCredentials, X-Request-Id and those of rate limits.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"Retry-After"}
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=256
	ExposeHeaders []string `json:"exposeHeaders,omitempty"`

	// MaxAge is the number of seconds for which a browser can keep the answer to a preflight. Default: 5.
	// +optional
	// +kubebuilder:example=600
	MaxAge int32 `json:"maxAge,omitempty"`
}
