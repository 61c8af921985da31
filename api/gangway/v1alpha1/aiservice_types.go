package v1alpha1

import (
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// AIServiceKind is the kind of AIService in references.
const AIServiceKind = "AIService"

// LabelAIService is the label on a Secret that allows AIServices in the same namespace to use the Secret. The value is
// the host to which the credential can be sent, or "true" for any host.
const LabelAIService = "gangway.dev/ai-service"

// AIService represents a model outside the cluster. HTTPRoutes on Gangway's Gateway can use an AIService as a
// backend. Clients call the model with the OpenAI API. If `format` is `anthropic`, clients can also use the
// Anthropic API.
// Since: Gangway 0.2.0.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:shortName=ais
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:printcolumn:name="Provider",type=string,JSONPath=`.spec.provider`
// +kubebuilder:printcolumn:name="Model",type=string,JSONPath=`.spec.model`
// +kubebuilder:printcolumn:name="Fallback",type=boolean,JSONPath=`.spec.fallback`
// +kubebuilder:printcolumn:name="Accepted",type=string,JSONPath=`.status.ancestors[0].conditions[?(@.type=="Accepted")].status`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Endpoint",type=string,JSONPath=`.spec.endpoint`,priority=1
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.ancestors[0].conditions[?(@.type=="Accepted")].message`,priority=1
type AIService struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec is the desired state.
	Spec AIServiceSpec `json:"spec"`

	// Status reports the `Accepted` and `ResolvedRefs` conditions for each Gateway whose routes use the AIService.
	// +optional
	Status gatewayv1.PolicyStatus `json:"status,omitzero"`
}

// AIServiceList is a list of AIServices.
//
// +kubebuilder:object:root=true
type AIServiceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []AIService `json:"items"`
}

// AIServiceSpec is the desired state of an AIService.
//
// +kubebuilder:validation:XValidation:rule="!has(self.caConfigMap) || self.endpoint.startsWith('https://')",message="needs an endpoint with https: change the endpoint, or remove this field",fieldPath=".caConfigMap"
// +kubebuilder:validation:XValidation:rule="!has(self.defaultMaxTokens) || (has(self.format) ? self.format == 'anthropic' : has(self.provider) && self.provider == 'anthropic')",message="is only for the format anthropic: remove it",fieldPath=".defaultMaxTokens"
type AIServiceSpec struct {
	// Provider identifies the service that hosts the model.
	// +optional
	// +kubebuilder:example=anthropic
	// +kubebuilder:validation:MaxLength=63
	Provider string `json:"provider,omitempty"`

	// Model is the provider's name for the model. This value replaces the model name in each request.
	// +kubebuilder:example=claude-haiku-4-5
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="!self.matches('[[:cntrl:]]')",message="must be one line: remove line breaks and other control characters"
	Model string `json:"model"`

	// Format is the provider's API format. If unset, the `anthropic` and `ollama` providers use their native formats.
	// For other providers, the default is `openai` if the host is `api.openai.com`, and `openai-compat` otherwise.
	// +optional
	// +kubebuilder:validation:Enum=openai;openai-compat;ollama;anthropic
	Format string `json:"format,omitempty"`

	// Endpoint is the base URL that you would pass to the provider's SDK. If the URL has no path, Gangway uses `/v1`.
	// +kubebuilder:example="https://api.anthropic.com"
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule="isURL(self) && self.matches('^https?://[^/?#@]+([/?][^#]*)?$')",message="must be an https or http URL without user, password and fragment, such as https://api.openai.com/v1"
	Endpoint string `json:"endpoint"`

	// CAConfigMap is the name of a ConfigMap in the same namespace. The ConfigMap's `ca.crt` key contains the
	// certificate authority (CA) certificates for the endpoint. If unset, Gangway trusts public CAs.
	// +optional
	// +kubebuilder:example=company-ca
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	CAConfigMap string `json:"caConfigMap,omitempty"`

	// Auth is the credential for the provider. The Gateway never forwards a client's credentials to the provider.
	// +optional
	Auth *AIServiceAuth `json:"auth,omitempty"`

	// Timeout is the maximum time to wait for the provider's response and for each subsequent chunk. Use `0s` to
	// disable the timeout.
	// +optional
	// +kubebuilder:default="10m"
	// +kubebuilder:validation:MaxLength=28
	// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')",message="must be a duration such as 90s or 10m"
	Timeout string `json:"timeout,omitempty"`

	// Retry configures retries after a connection error, a timeout, or a 408, 429, or 5xx response.
	// +optional
	Retry *AIServiceRetry `json:"retry,omitempty"`

	// Fallback makes the AIService the fallback backend in every route rule that references the AIService. The backend's
	// weight is ignored. The AIService receives a request only if the selected backend has no available server, fails, or
	// returns a 429 or 5xx response.
	// +optional
	Fallback bool `json:"fallback,omitempty"`

	// DefaultMaxTokens is the output token limit for requests that do not set one. You can set this field only for the
	// `anthropic` format, which requires such a limit.
	// Default: 4096.
	// +optional
	// +kubebuilder:validation:Minimum=1
	DefaultMaxTokens int32 `json:"defaultMaxTokens,omitempty"`

	// PromptCache is how long Anthropic caches prompts, unless a request sets its own `cache_control` field. Cache writes
	// cost more than regular input tokens, and cache reads cost less. This field applies only to the `anthropic` format.
	// Since: Gangway 0.3.0.
	// +optional
	// +kubebuilder:validation:Enum="5m";"1h"
	PromptCache string `json:"promptCache,omitempty"`

	// Parameters modifies the JSON body of each request.
	// Since: Gangway 0.3.0.
	// +optional
	Parameters *AIServiceParameters `json:"parameters,omitempty"`
}

// AIServiceParameters specifies request fields to drop or set.
type AIServiceParameters struct {
	// Drop lists the fields to remove from each request.
	// +optional
	// +listType=set
	// +kubebuilder:example={temperature,top_p}
	// +kubebuilder:validation:MaxItems=64
	Drop []AIServiceParameterName `json:"drop,omitempty"`

	// Set lists the fields to set in each inference request, overriding the client's values.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	Set []AIServiceParameter `json:"set,omitempty"`
}

// AIServiceParameterName identifies a request field. Use dots for nested fields, as in thinking.type.
//
// +kubebuilder:validation:MaxLength=128
// +kubebuilder:validation:XValidation:rule="self.matches('^[A-Za-z0-9_-]+([.][A-Za-z0-9_-]+){0,3}$')",message="must be up to four names of letters, digits, _ and - with dots between them, such as top_p or thinking.type"
// +kubebuilder:validation:XValidation:rule="!self.matches('^(model|stream|messages|input|prompt)([.]|$)')",message="must not be model, stream, messages, input, prompt or a part of them: remove it; spec.model sets the model"
type AIServiceParameterName string

// AIServiceParameter is a request field and its value.
type AIServiceParameter struct {
	// Name is the field name in the provider's API.
	// +kubebuilder:example=reasoning_effort
	Name AIServiceParameterName `json:"name"`

	// Value is the field's new value, of any type. The new value completely replaces the existing value.
	// +kubebuilder:example=low
	Value apiextensionsv1.JSON `json:"value"`
}

// AIServiceAuth specifies how to send a credential.
//
// +kubebuilder:validation:XValidation:rule="has(self.header) || !has(self.type) || self.type != 'Custom'",message="is required with the type Custom: specify the header",fieldPath=".header"
// +kubebuilder:validation:XValidation:rule="!has(self.header) || has(self.type) && self.type in ['ApiKey', 'Custom']",message="needs the type ApiKey or Custom: set the type, or remove this field",fieldPath=".header"
type AIServiceAuth struct {
	// Type is the authentication scheme. The `Bearer` scheme sends a token in the `Authorization` header, and the `Basic`
	// scheme sends `USER:PASSWORD`. The `ApiKey` and `Custom` schemes send the credential unchanged.
	// Default: `ApiKey` for the `anthropic` format, otherwise `Bearer`.
	// +optional
	// +kubebuilder:validation:Enum=Bearer;Basic;ApiKey;Custom
	Type string `json:"type,omitempty"`

	// Secret is the name of a Secret in the same namespace. The Secret's `gangway.dev/ai-service` label must be set to
	// the endpoint's host or to `"true"`.
	// +kubebuilder:example=anthropic
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Secret string `json:"secret"`

	// Key is the Secret key that contains the credential. Gangway ignores leading and trailing whitespace in the
	// credential.
	// +optional
	// +kubebuilder:default=apiKey
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key,omitempty"`

	// Header is the name of the header that carries the credential. This field is required if `type` is `Custom`. If
	// `type` is `ApiKey`, the default is `X-Api-Key`.
	// +optional
	// +kubebuilder:example=api-key
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule="self.matches('^[A-Za-z0-9_.-]+$') && !self.matches('^(?i)(host|connection|upgrade|te|trailer|transfer-encoding|content-.*)$')",message="must be the name of a header that HTTP itself does not use, such as api-key"
	Header string `json:"header,omitempty"`
}

// AIServiceRetry configures retries.
type AIServiceRetry struct {
	// MaxRetries is the maximum number of retries after the first attempt.
	// +optional
	// +kubebuilder:default=2
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=10
	MaxRetries *int32 `json:"maxRetries,omitempty"`

	// Backoff is the delay before the first retry. The delay doubles with each retry, up to 30 seconds. If the provider's
	// `Retry-After` header specifies a longer delay, the Gateway uses that delay. If `Retry-After` exceeds 30 seconds, the
	// Gateway returns the provider's response instead of retrying.
	// +optional
	// +kubebuilder:default="500ms"
	// +kubebuilder:validation:MaxLength=28
	// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self) <= duration('30s')",message="must be a duration of at most 30s, such as 500ms"
	Backoff string `json:"backoff,omitempty"`
}
