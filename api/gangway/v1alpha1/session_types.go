package v1alpha1

import gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

// SessionPersistence configures the token that keeps a client on one server.
//
// +kubebuilder:validation:XValidation:message="AbsoluteTimeout must be specified when cookie lifetimeType is Permanent",rule="!has(self.cookieConfig) || !has(self.cookieConfig.lifetimeType) || self.cookieConfig.lifetimeType != 'Permanent' || has(self.absoluteTimeout)"
// +kubebuilder:validation:XValidation:message="cookieConfig can only be set with type Cookie",rule="!has(self.cookieConfig) || self.type == 'Cookie'"
type SessionPersistence struct {
	// SessionName is the name of the cookie or header that carries the token. By default, each backend gets its own
	// cookie name, and the header is `x-gangway-session`.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:example=chat-session
	SessionName *string `json:"sessionName,omitempty"`

	// AbsoluteTimeout is how long a session lasts after its first request, such as `1h`. If it is not set, sessions do
	// not expire.
	// +optional
	// +kubebuilder:example="1h"
	AbsoluteTimeout *gatewayv1.Duration `json:"absoluteTimeout,omitempty"`

	// Type selects whether a cookie or a header carries the token.
	// +optional
	// +kubebuilder:validation:Enum=Cookie;Header
	// +kubebuilder:default=Cookie
	Type *gatewayv1.SessionPersistenceType `json:"type,omitempty"`

	// CookieConfig configures the cookie. It requires the type `Cookie`.
	// +optional
	CookieConfig *CookieConfig `json:"cookieConfig,omitempty"`
}

// CookieConfig configures a session cookie.
type CookieConfig struct {
	// LifetimeType controls how long a browser keeps the cookie. A `Session` cookie is deleted when the browser closes.
	// A `Permanent` cookie is kept for `absoluteTimeout`, which is then required.
	// +optional
	// +kubebuilder:validation:Enum=Permanent;Session
	// +kubebuilder:default=Session
	LifetimeType *gatewayv1.CookieLifetimeType `json:"lifetimeType,omitempty"`
}
