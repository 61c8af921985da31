package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// TokenPolicyKind is the kind of TokenPolicy in references.
const TokenPolicyKind = "TokenPolicy"

// TokenPolicy requires API keys on Gangway's own Gateway, and limits the tokens and requests of its clients.
// Since: Gangway 0.2.0.
//
// +kubebuilder:object:root=true
// +kubebuilder:metadata:labels="gateway.networking.k8s.io/policy=Inherited"
// +kubebuilder:resource:categories=gateway-api
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:printcolumn:name="Target",type=string,JSONPath=`.spec.targetRefs[0].name`
// +kubebuilder:printcolumn:name="Keys",type=string,JSONPath=`.spec.apiKeys.secret`
// +kubebuilder:printcolumn:name="Tokens/min",type=integer,JSONPath=`.spec.tokensPerMinute`
// +kubebuilder:printcolumn:name="Tokens/h",type=integer,JSONPath=`.spec.tokensPerHour`
// +kubebuilder:printcolumn:name="Requests/min",type=integer,JSONPath=`.spec.requestsPerMinute`
// +kubebuilder:printcolumn:name="Accepted",type=string,JSONPath=`.status.ancestors[0].conditions[?(@.type=="Accepted")].status`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.ancestors[0].conditions[?(@.type=="Accepted")].message`,priority=1
type TokenPolicy struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec is the desired state.
	Spec TokenPolicySpec `json:"spec"`

	// Status has the conditions Accepted and ResolvedRefs for each Gateway of the targets.
	// +optional
	Status gatewayv1.PolicyStatus `json:"status,omitzero"`
}

// TokenPolicyList is a list of TokenPolicies.
//
// +kubebuilder:object:root=true
type TokenPolicyList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []TokenPolicy `json:"items"`
}

// TokenPolicySpec is the desired state of a TokenPolicy.
//
// +kubebuilder:validation:XValidation:rule="has(self.apiKeys) || has(self.tokensPerMinute) || has(self.tokensPerHour) || has(self.requestsPerMinute) || has(self.priority) || has(self.maxOpenRequests) || has(self.clients)",message="has no effect: set apiKeys, tokensPerMinute, tokensPerHour, requestsPerMinute, priority, maxOpenRequests or clients"
// +kubebuilder:validation:XValidation:rule="!has(self.clients) || self.scope != 'model' || self.clients.all(c, !has(c.maxOpenRequests))",message="cannot have maxOpenRequests with scope: model, where all clients share a counter: remove it, or use another scope",fieldPath=".clients"
// +kubebuilder:validation:XValidation:rule="!has(self.burst) || has(self.tokensPerMinute) || has(self.requestsPerMinute) || has(self.clients) && self.clients.exists(c, has(c.tokensPerMinute) || has(c.requestsPerMinute))",message="needs tokensPerMinute or requestsPerMinute: set one, or remove this field",fieldPath=".burst"
// +kubebuilder:validation:XValidation:rule="!has(self.queue) || self.onLimit == 'queue'",message="needs onLimit: queue: set that, or remove this field",fieldPath=".queue"
type TokenPolicySpec struct {
	// TargetRefs are Gateways, ListenerSets, HTTPRoutes or GRPCRoutes in the same namespace. A sectionName selects a
	// listener or a rule. All targets share the counters.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(t, t.group == 'gateway.networking.k8s.io' && t.kind in ['Gateway', 'ListenerSet', 'HTTPRoute', 'GRPCRoute'])",message="must have the group gateway.networking.k8s.io and the kind Gateway, ListenerSet, HTTPRoute or GRPCRoute: for a model, name its HTTPRoute"
	TargetRefs []gatewayv1.LocalPolicyTargetReferenceWithSectionName `json:"targetRefs"`

	// APIKeys are those that clients can use. Requests without one of them get status 401.
	// +optional
	APIKeys *TokenPolicyKeys `json:"apiKeys,omitempty"`

	// TokensPerMinute limits the sum of input and output tokens.
	// +optional
	// +kubebuilder:validation:Minimum=1
	TokensPerMinute int64 `json:"tokensPerMinute,omitempty"`

	// TokensPerHour limits the sum of input and output tokens.
	// +optional
	// +kubebuilder:validation:Minimum=1
	TokensPerHour int64 `json:"tokensPerHour,omitempty"`

	// RequestsPerMinute limits requests of all methods.
	// +optional
	// +kubebuilder:validation:Minimum=1
	RequestsPerMinute int64 `json:"requestsPerMinute,omitempty"`

	// Burst is a factor from 0.01 to 60 for the limits per minute. With 1.5, a client that was idle can use the
	// allowance of a minute and a half at once. Default: 1.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self >= 0.01 && self <= 60.0",message="must be a factor from 0.01 to 60, such as 1.5, not a number of tokens"
	Burst float64 `json:"burst,omitempty"`

	// Scope says who has a counter: each client with API keys, each model, or each user that the requests of a client
	// name. If no policy of a route has apiKeys, all its requests are those of one client.
	// +optional
	// +kubebuilder:default=apiKey
	// +kubebuilder:validation:Enum=apiKey;model;user
	Scope string `json:"scope,omitempty"`

	// OnLimit says what happens to a request past a limit: it gets status 429, it waits, or it is only reported.
	// +optional
	// +kubebuilder:default=reject
	// +kubebuilder:validation:Enum=reject;queue;warn
	OnLimit string `json:"onLimit,omitempty"`

	// Queue limits the requests that wait. The others get status 429.
	// +optional
	Queue *TokenPolicyQueue `json:"queue,omitempty"`

	// ReservedOutputTokens is what a request reserves for each answer, unless its own maximum is lower. Default: 4096.
	// +optional
	// +kubebuilder:validation:Minimum=1
	ReservedOutputTokens int32 `json:"reservedOutputTokens,omitempty"`

	// Priority orders the requests that wait for a model: a greater one goes first. If several policies of a route give a
	// client one, the lowest applies. Without any it is 0. Since: Gangway 0.3.0.
	// +optional
	// +kubebuilder:validation:Minimum=-1000
	// +kubebuilder:validation:Maximum=1000
	Priority *int32 `json:"priority,omitempty"`

	// MaxOpenRequests limits the requests that run a model or wait for it, for each counter of the scope and in each data
	// plane. OnLimit says what happens to further ones. Since: Gangway 0.3.0.
	// +optional
	// +kubebuilder:validation:Minimum=1
	MaxOpenRequests int32 `json:"maxOpenRequests,omitempty"`

	// Clients have other limits or another priority than the rest. Since: Gangway 0.3.0.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=1000
	Clients []TokenPolicyClient `json:"clients,omitempty"`
}

// TokenPolicyClient replaces settings of its policy for one client.
//
// +kubebuilder:validation:XValidation:rule="has(self.priority) || has(self.maxOpenRequests) || has(self.tokensPerMinute) || has(self.tokensPerHour) || has(self.requestsPerMinute)",message="has no effect: set priority or maxOpenRequests, or one of the limits tokensPerMinute, tokensPerHour and requestsPerMinute"
type TokenPolicyClient struct {
	// Name is that of an entry in the Secret of apiKeys, or without apiKeys in that of the nearest policy above this one.
	// +kubebuilder:example=batch
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[-._a-zA-Z0-9]+$`
	Name string `json:"name"`

	// Priority replaces that of the policy.
	// +optional
	// +kubebuilder:validation:Minimum=-1000
	// +kubebuilder:validation:Maximum=1000
	Priority *int32 `json:"priority,omitempty"`

	// MaxOpenRequests replaces that of the policy.
	// +optional
	// +kubebuilder:validation:Minimum=1
	MaxOpenRequests int32 `json:"maxOpenRequests,omitempty"`

	// TokensPerMinute replaces that of the policy, unless the scope is model. Since: Gangway 0.4.0.
	// +optional
	// +kubebuilder:validation:Minimum=1
	TokensPerMinute int64 `json:"tokensPerMinute,omitempty"`

	// TokensPerHour replaces that of the policy, unless the scope is model. Since: Gangway 0.4.0.
	// +optional
	// +kubebuilder:validation:Minimum=1
	TokensPerHour int64 `json:"tokensPerHour,omitempty"`

	// RequestsPerMinute replaces that of the policy, unless the scope is model. Since: Gangway 0.4.0.
	// +optional
	// +kubebuilder:validation:Minimum=1
	RequestsPerMinute int64 `json:"requestsPerMinute,omitempty"`
}

// TokenPolicyKeys says where the API keys are.
type TokenPolicyKeys struct {
	// Secret names a Secret in the same namespace. Each entry has the name of a client, and its keys, one on each line.
	// +kubebuilder:example=api-keys
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Secret string `json:"secret"`
}

// TokenPolicyQueue limits the requests that wait for one counter in one data plane.
type TokenPolicyQueue struct {
	// MaxRequests is the number of requests that can wait. Default: 100.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	MaxRequests int32 `json:"maxRequests,omitempty"`

	// TimeoutSeconds is how long a request can wait. Default: 60.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=600
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`
}
