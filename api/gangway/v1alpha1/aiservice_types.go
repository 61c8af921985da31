package v1alpha1

import (
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// AIServiceKind is the kind of AIService in references.
const AIServiceKind = "AIService"

// LabelAIService allows the AIServices of a namespace to use a Secret. Its value is the host that may get the
// credential, or "true" for any host.
const LabelAIService = "gangway.dev/ai-service"

// AIService is a model outside the cluster. HTTPRoutes of Gangway's own Gateway use it as a backend, and clients call
// it with OpenAI's API, or with Anthropic's if it has that format.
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

	// Status has the conditions Accepted and ResolvedRefs for each Gateway whose routes use the AIService.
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
	// Provider names who runs the model.
	// +optional
	// +kubebuilder:example=anthropic
	// +kubebuilder:validation:MaxLength=63
	Provider string `json:"provider,omitempty"`

	// Model is the provider's name of the model. It replaces the name in each request.
	// +kubebuilder:example=claude-haiku-4-5
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="!self.matches('[[:cntrl:]]')",message="must be one line: remove line breaks and other control characters"
	Model string `json:"model"`

	// Format is the API of the provider. Without it, the providers anthropic and ollama have their own, the host
	// api.openai.com has openai, and all others openai-compat.
	// +optional
	// +kubebuilder:validation:Enum=openai;openai-compat;ollama;anthropic
	Format string `json:"format,omitempty"`

	// Endpoint is the base URL of the API, as in the provider's own client. Without a path, it has the path /v1.
	// +kubebuilder:example="https://api.anthropic.com"
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule="isURL(self) && self.matches('^https?://[^/?#@]+([/?][^#]*)?$')",message="must be an https or http URL without user, password and fragment, such as https://api.openai.com/v1"
	Endpoint string `json:"endpoint"`

	// CAConfigMap names a ConfigMap in the same namespace whose key ca.crt has the certificate authorities of the
	// endpoint. Without it, the public ones are trusted.
	// +optional
	// +kubebuilder:example=company-ca
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	CAConfigMap string `json:"caConfigMap,omitempty"`

	// Auth is the credential for the provider. Those of clients are never sent.
	// +optional
	Auth *AIServiceAuth `json:"auth,omitempty"`

	// Timeout is how long the provider may be silent: before its response, and between the parts of it. 0s is no limit.
	// +optional
	// +kubebuilder:default="10m"
	// +kubebuilder:validation:MaxLength=28
	// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$')",message="must be a duration such as 90s or 10m"
	Timeout string `json:"timeout,omitempty"`

	// Retry repeats a request after an error of the connection, the timeout, or status 408, 429 or 5xx.
	// +optional
	Retry *AIServiceRetry `json:"retry,omitempty"`

	// Fallback makes the AIService the reserve of each rule that has it as a backend, whatever its weight. It gets a
	// request only if the selected backend has no server, fails, or responds with status 429 or 5xx.
	// +optional
	Fallback bool `json:"fallback,omitempty"`

	// DefaultMaxTokens limits the answer to a request that has no limit, which the format anthropic requires. Without
	// it, the limit is 4096.
	// +optional
	// +kubebuilder:validation:Minimum=1
	DefaultMaxTokens int32 `json:"defaultMaxTokens,omitempty"`

	// PromptCache makes Anthropic keep prompts in its cache for this time, unless a request has its own cache_control.
	// Writing to the cache costs more than other input, and reading from it much less. It is only for the format anthropic.
	// Since: Gangway 0.3.0.
	// +optional
	// +kubebuilder:validation:Enum="5m";"1h"
	PromptCache string `json:"promptCache,omitempty"`

	// Parameters changes the JSON of each request.
	// Since: Gangway 0.3.0.
	// +optional
	Parameters *AIServiceParameters `json:"parameters,omitempty"`
}

// AIServiceParameters says which members of a request are dropped or set.
type AIServiceParameters struct {
	// Drop has members that the provider does not get.
	// +optional
	// +listType=set
	// +kubebuilder:example={temperature,top_p}
	// +kubebuilder:validation:MaxItems=64
	Drop []AIServiceParameterName `json:"drop,omitempty"`

	// Set has members that the provider gets with each request that runs the model, whatever the client has sent.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	Set []AIServiceParameter `json:"set,omitempty"`
}

// AIServiceParameterName names a member of a request. Dots lead into objects, as in thinking.type.
//
// +kubebuilder:validation:MaxLength=128
// +kubebuilder:validation:XValidation:rule="self.matches('^[A-Za-z0-9_-]+([.][A-Za-z0-9_-]+){0,3}$')",message="must be up to four names of letters, digits, _ and - with dots between them, such as top_p or thinking.type"
// +kubebuilder:validation:XValidation:rule="!self.matches('^(model|stream|messages|input|prompt)([.]|$)')",message="must not be model, stream, messages, input, prompt or a part of them: remove it; spec.model sets the model"
type AIServiceParameterName string

// AIServiceParameter is a member of a request with its value.
type AIServiceParameter struct {
	// Name is that of the member in the API of the provider.
	// +kubebuilder:example=reasoning_effort
	Name AIServiceParameterName `json:"name"`

	// Value replaces the whole member. It can have any type.
	// +kubebuilder:example=low
	Value apiextensionsv1.JSON `json:"value"`
}

// AIServiceAuth says how a credential is sent.
//
// +kubebuilder:validation:XValidation:rule="has(self.header) || !has(self.type) || self.type != 'Custom'",message="is required with the type Custom: name the header",fieldPath=".header"
// +kubebuilder:validation:XValidation:rule="!has(self.header) || has(self.type) && self.type in ['ApiKey', 'Custom']",message="needs the type ApiKey or Custom: set the type, or remove this field",fieldPath=".header"
type AIServiceAuth struct {
	// Type is Bearer for a token or Basic for USER:PASSWORD, both in the header Authorization. ApiKey and Custom send the
	// credential as it is. Without a type, the format anthropic has ApiKey, and the others Bearer.
	// +optional
	// +kubebuilder:validation:Enum=Bearer;Basic;ApiKey;Custom
	Type string `json:"type,omitempty"`

	// Secret names a Secret in the same namespace. It needs the label gangway.dev/ai-service, with the host of the
	// endpoint or with "true".
	// +kubebuilder:example=anthropic
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Secret string `json:"secret"`

	// Key is that of the credential in the Secret. White space around the credential is ignored.
	// +optional
	// +kubebuilder:default=apiKey
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key,omitempty"`

	// Header gets the credential. Custom requires it, and ApiKey has X-Api-Key without it.
	// +optional
	// +kubebuilder:example=api-key
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule="self.matches('^[A-Za-z0-9_.-]+$') && !self.matches('^(?i)(host|connection|upgrade|te|trailer|transfer-encoding|content-.*)$')",message="must be the name of a header that HTTP itself does not use, such as api-key"
	Header string `json:"header,omitempty"`
}

// AIServiceRetry says how requests are repeated.
type AIServiceRetry struct {
	// MaxRetries is the number of attempts after the first one.
	// +optional
	// +kubebuilder:default=2
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=10
	MaxRetries *int32 `json:"maxRetries,omitempty"`

	// Backoff is the time before the first retry. It doubles up to 30 s. A longer Retry-After of the provider replaces
	// it; with more than 30 s, the client gets that response.
	// +optional
	// +kubebuilder:default="500ms"
	// +kubebuilder:validation:MaxLength=28
	// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self) <= duration('30s')",message="must be a duration of at most 30s, such as 500ms"
	Backoff string `json:"backoff,omitempty"`
}
