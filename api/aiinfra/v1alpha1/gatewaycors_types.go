package v1alpha1

// GatewayCORS corresponds to the Gateway API CORS filter but has defaults for LLM clients.
// Since: Gangway 0.3.0.
type GatewayCORS struct {
	// AllowOrigins lists the allowed origins. Use `*` to allow all origins. The hostname in an origin can start with
	// the wildcard prefix `*.`. Required.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"https://chat.example.com"}
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	AllowOrigins []string `json:"allowOrigins,omitempty"`

	// AllowCredentials lets web pages send cookies. API keys work without this setting.
	// +optional
	AllowCredentials bool `json:"allowCredentials,omitempty"`

	// AllowMethods lists the allowed HTTP methods.
	// Default: all methods.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"GET","POST"}
	// +kubebuilder:validation:MaxItems=9
	// +kubebuilder:validation:items:MaxLength=16
	AllowMethods []string `json:"allowMethods,omitempty"`

	// AllowHeaders lists the allowed request headers.
	// Default: all headers, because SDKs send many custom ones.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"Authorization","Content-Type"}
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=256
	AllowHeaders []string `json:"allowHeaders,omitempty"`

	// ExposeHeaders lists the response headers that web pages can read.
	// Default: all headers, or only `X-Request-Id` and the retry and rate limit headers if `allowCredentials` is
	// `true`.
	// +optional
	// +listType=atomic
	// +kubebuilder:example={"Retry-After"}
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=256
	ExposeHeaders []string `json:"exposeHeaders,omitempty"`

	// MaxAge is the number of seconds that a browser can cache a preflight response.
	// Default: 5.
	// +optional
	// +kubebuilder:example=600
	MaxAge int32 `json:"maxAge,omitempty"`
}
