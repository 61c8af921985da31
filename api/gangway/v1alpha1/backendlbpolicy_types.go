package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// BackendLBPolicyKind is the kind of BackendLBPolicy in references.
const BackendLBPolicyKind = "BackendLBPolicy"

// LabelHealthCheck is the label on a Secret that allows BackendLBPolicies in the same namespace to send the Secret's
// API key to their servers in health checks. The value must be "true".
const LabelHealthCheck = "gangway.dev/health-check"

// BackendLBPolicy configures load balancing and health checks for a backend of Gangway's Gateway.
// Since: Gangway 0.2.0.
//
// +kubebuilder:object:root=true
// +kubebuilder:metadata:labels="gateway.networking.k8s.io/policy=Direct"
// +kubebuilder:resource:categories=gateway-api
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:printcolumn:name="Target",type=string,JSONPath=`.spec.targetRefs[0].name`
// +kubebuilder:printcolumn:name="Type",type=string,JSONPath=`.spec.loadBalancing.type`
// +kubebuilder:printcolumn:name="Sessions",type=string,JSONPath=`.spec.sessionPersistence.type`
// +kubebuilder:printcolumn:name="Accepted",type=string,JSONPath=`.status.ancestors[0].conditions[?(@.type=="Accepted")].status`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.ancestors[0].conditions[?(@.type=="Accepted")].message`,priority=1
type BackendLBPolicy struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec is the desired state.
	Spec BackendLBPolicySpec `json:"spec"`

	// Status reports the `Accepted` and `ResolvedRefs` conditions for each Gateway whose routes use a target.
	// +optional
	Status gatewayv1.PolicyStatus `json:"status,omitzero"`
}

// BackendLBPolicyList is a list of BackendLBPolicies.
//
// +kubebuilder:object:root=true
type BackendLBPolicyList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []BackendLBPolicy `json:"items"`
}

// BackendLBPolicySpec is the desired state of a BackendLBPolicy.
type BackendLBPolicySpec struct {
	// TargetRefs lists the Services, ServiceImports, ModelServings, or VLLMServices that the policy applies to. Targets
	// must be in the same namespace as the policy. Use `sectionName` to select a Service port.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(t, t.group + '/' + t.kind in ['/Service', 'multicluster.x-k8s.io/ServiceImport', 'workload.serving.volcano.sh/ModelServing', 'aiinfra.example.com/VLLMService'])",message="must have the kind Service (empty group), ServiceImport (group multicluster.x-k8s.io), ModelServing (workload.serving.volcano.sh) or VLLMService (aiinfra.example.com)"
	// +kubebuilder:validation:XValidation:rule="self.all(t, t.kind == 'Service' || !has(t.sectionName))",message="sectionName is only for the ports of a Service: remove it"
	TargetRefs []gatewayv1.LocalPolicyTargetReferenceWithSectionName `json:"targetRefs"`

	// LoadBalancing configures how the Gateway selects a server for each request.
	// +optional
	LoadBalancing *LoadBalancing `json:"loadBalancing,omitempty"`

	// SessionPersistence sends all requests in a session to the same server. The `sessionPersistence` field of a route
	// rule takes precedence.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!has(self.sessionName) || self.sessionName.matches('^[-A-Za-z0-9_.]+$')",message="must be the name of a cookie or header: use letters, digits, '-', '_' and '.'",fieldPath=".sessionName"
	SessionPersistence *SessionPersistence `json:"sessionPersistence,omitempty"`

	// CircuitBreaker limits the number of in-flight requests.
	// +optional
	CircuitBreaker *CircuitBreaker `json:"circuitBreaker,omitempty"`

	// HealthCheck configures active HTTP health checks, which each proxy Pod runs against each server.
	// +optional
	HealthCheck *BackendHealthCheck `json:"healthCheck,omitempty"`

	// OutlierDetection controls when a failing server is ejected.
	// +optional
	OutlierDetection *OutlierDetection `json:"outlierDetection,omitempty"`

	// Connection configures connection timeouts.
	// +optional
	Connection *BackendConnection `json:"connection,omitempty"`

	// Timeouts limits how long a stream waits for tokens.
	// Since: Gangway 0.3.0.
	// +optional
	Timeouts *TokenTimeouts `json:"timeouts,omitempty"`

	// Queue makes requests wait in the proxy Pods while the servers are at capacity. The proxy Pods order queued
	// requests by priority and client. If unset, requests wait in the engine in order of arrival.
	// Since: Gangway 0.3.0.
	// +optional
	Queue *BackendQueue `json:"queue,omitempty"`

	// KeepAlive sends empty events on idle streams so that load balancers do not close the connection. The first
	// keep-alive event sets the response status to 200, so the client receives any later rejection as an error event.
	// Non-streaming requests do not receive keep-alive events.
	// Since: Gangway 0.5.0.
	// +optional
	KeepAlive *StreamKeepAlive `json:"keepAlive,omitempty"`

	// Quarantine controls whether the Gateway rejects a request with status 422 after several servers have crashed while
	// processing it. If unset, the quarantine is enabled. Envoy does not quarantine requests.
	// Since: Gangway 0.9.0.
	// +optional
	Quarantine *RequestQuarantine `json:"quarantine,omitempty"`
}

// RequestQuarantine configures how the Gateway handles requests that might crash engines.
type RequestQuarantine struct {
	// Enabled turns the quarantine on or off. If you set this field to false, the proxy Pods forget the requests that
	// crashed the backend's servers, and a single request can crash all of these servers. To clear the quarantine, set
	// this field to false and then back to true.
	// Since: Gangway 0.9.0.
	// +optional
	// +kubebuilder:default=true
	// +kubebuilder:example=false
	Enabled *bool `json:"enabled,omitempty"`
}

// StreamKeepAlive configures keep-alive events, which clients ignore.
type StreamKeepAlive struct {
	// Interval is how long a stream can be idle before the Gateway sends a keep-alive event. Set this value to at most
	// half of the shortest idle timeout between clients and the Gateway.
	// +optional
	// +kubebuilder:default="30s"
	// +kubebuilder:validation:XValidation:rule="!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) >= duration('100ms')",message="must be at least 100ms: use half of your load balancer's idle timeout, such as 30s, or remove keepAlive to send none"
	Interval PositiveDuration `json:"interval,omitempty"`
}

// BackendQueue limits the number of concurrent inference requests per server and queues additional requests.
//
// +kubebuilder:validation:XValidation:rule="!has(self.reservedForPriority) || has(self.reservedPercent) && self.reservedPercent > 0",message="needs reservedPercent: set it, or remove this field",fieldPath=".reservedForPriority"
type BackendQueue struct {
	// RequestsPerServer sets a fixed number of slots (concurrent requests) per server. The proxy Pods share these slots.
	// If unset, Gangway uses the container's `--max-num-seqs`, `--max-running-requests`, or `--parallel` flag. If none of
	// these flags is set, Gangway uses the engine's reported or default concurrency. Gangway lowers an automatically
	// detected value while the KV cache is full. The `gangway.dev/Slots` condition reports the detected value.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100000
	// +kubebuilder:example=32
	RequestsPerServer int32 `json:"requestsPerServer,omitempty"`

	// MaxWaiting is the maximum number of requests that each proxy Pod can queue. When the queue is full, the proxy Pod
	// rejects one of the lowest-priority requests with a 429 response. The proxy Pod finds the client with the most queued
	// requests at that priority and rejects that client's newest request.
	// +optional
	// +kubebuilder:default=2000
	// +kubebuilder:validation:Minimum=1
	MaxWaiting int32 `json:"maxWaiting,omitempty"`

	// Timeout is the maximum time that a request can wait in the queue. After this time, the request receives a 429
	// response.
	// +optional
	// +kubebuilder:default="5m"
	Timeout PositiveDuration `json:"timeout,omitempty"`

	// ReservedPercent is the percentage of slots reserved for high-priority requests. Requests with a priority below
	// `reservedForPriority` cannot use these slots, even when the slots are free. At least one slot always remains
	// unreserved.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=99
	// +kubebuilder:example=25
	ReservedPercent int32 `json:"reservedPercent,omitempty"`

	// ReservedForPriority is the lowest priority that can use the reserved slots. Clients have priority 0 unless a
	// TokenPolicy assigns a different priority.
	// Default: 1.
	// +optional
	// +kubebuilder:validation:Minimum=-1000
	// +kubebuilder:validation:Maximum=1000
	ReservedForPriority *int32 `json:"reservedForPriority,omitempty"`
}

// TokenTimeouts limits how long a stream waits for tokens. A timeout counts as a server failure. These timeouts are
// disabled by default and apply only to streamed responses.
type TokenTimeouts struct {
	// FirstToken limits the time to first token (TTFT), including time in the engine's queue. If a request times out, the
	// Gateway retries it on another server. If a retry is not possible, the Gateway returns a 504 response.
	// +optional
	// +kubebuilder:example="60s"
	FirstToken PositiveDuration `json:"firstToken,omitempty"`

	// BetweenTokens limits the time between tokens. A stream that times out ends with an error event.
	// +optional
	// +kubebuilder:example="30s"
	BetweenTokens PositiveDuration `json:"betweenTokens,omitempty"`
}

// PositiveDuration is a duration such as 500ms, 10s or 1h30m.
//
// +kubebuilder:validation:MaxLength=28
// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self) > duration('0s')",message="must be a positive duration such as 500ms, 10s or 1h30m"
type PositiveDuration string

// LoadBalancing configures how the Gateway selects a server for each request.
//
// +kubebuilder:validation:XValidation:rule="has(self.consistentHash) == (has(self.type) && self.type == 'ConsistentHash')",message="is required for the type ConsistentHash, and only for it: set both or neither",fieldPath=".consistentHash"
// +kubebuilder:validation:XValidation:rule="!has(self.slowStart) || !has(self.consistentHash)",message="would move keys between servers: remove it, or use a type other than ConsistentHash",fieldPath=".slowStart"
// +kubebuilder:validation:XValidation:rule="!has(self.shortPromptsFirst) || !self.shortPromptsFirst || !has(self.type) || self.type == 'PrefixAware'",message="requires the type PrefixAware, which measures the uncached part of each prompt: set the type to PrefixAware, or remove this field",fieldPath=".shortPromptsFirst"
type LoadBalancing struct {
	// Type is the load balancing algorithm. If unset, the backend's default algorithm applies.
	// +optional
	// +kubebuilder:validation:Enum=RoundRobin;LeastRequest;Random;ConsistentHash;PrefixAware
	Type string `json:"type,omitempty"`

	// ConsistentHash sends requests with the same key to the same server.
	// +optional
	ConsistentHash *ConsistentHash `json:"consistentHash,omitempty"`

	// SlowStart gradually increases traffic to new servers.
	// +optional
	SlowStart *SlowStart `json:"slowStart,omitempty"`

	// ShortPromptsFirst lets short prompts overtake long prompts while every server is busy with prefill, which lowers the
	// mean time to first token (TTFT). Long prompts then wait in the proxy Pods instead of in the engines. If `type` is
	// unset, this field selects `PrefixAware`.
	// Since: Gangway 0.8.0.
	// +optional
	ShortPromptsFirst bool `json:"shortPromptsFirst,omitempty"`
}

// ConsistentHash sends requests with the same key to the same server.
//
// +kubebuilder:validation:XValidation:rule="has(self.headerName) == (self.keyType == 'Header')",message="is required for the keyType Header, and only for it: set both or neither",fieldPath=".headerName"
type ConsistentHash struct {
	// KeyType selects the source of the hash key: the client's IP address, a header, or the request's hostname.
	// +kubebuilder:validation:Enum=SourceIP;Header;Hostname
	KeyType string `json:"keyType"`

	// HeaderName is the header that contains the key. The Gateway distributes requests without this header across all
	// servers.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:Pattern=`^[-A-Za-z0-9_.]+$`
	// +kubebuilder:example="X-User"
	HeaderName string `json:"headerName,omitempty"`
}

// SlowStart gradually increases traffic to new servers.
type SlowStart struct {
	// Window is the period over which a new server's weight increases from 10% to 100%.
	// +kubebuilder:example="2m"
	Window PositiveDuration `json:"window"`
}

// CircuitBreaker limits the number of in-flight requests.
type CircuitBreaker struct {
	// MaxInflightRequests is the maximum number of in-flight requests that each proxy Pod allows across all servers
	// behind a port. Additional requests receive a 503 response.
	// +kubebuilder:validation:Minimum=1
	MaxInflightRequests int32 `json:"maxInflightRequests"`
}

// BackendHealthCheck checks servers with an HTTP GET request, a request for one token, or both.
//
// +kubebuilder:validation:XValidation:rule="has(self.path) || has(self.generate) && self.generate",message="is required unless generate is true: set one of them",fieldPath=".path"
// +kubebuilder:validation:XValidation:rule="has(self.generate) && self.generate || !has(self.replaceAfter) && !has(self.model) && !has(self.apiKeySecret)",message="must be true for replaceAfter, model and apiKeySecret: set it, or remove them",fieldPath=".generate"
type BackendHealthCheck struct {
	// Path is the path to check with a GET request, optionally with a query string. Any 2xx response passes the check.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self.matches('^/([-A-Za-z0-9/._~!$&()*+,;=:@?]|%[0-9a-fA-F]{2})*$')",message="must be a path such as /health: encode other characters with %"
	// +kubebuilder:example="/health"
	Path string `json:"path,omitempty"`

	// Generate enables hang detection. The Gateway requests one token from any engine that produced no output during
	// the last interval. After two failed checks, the Gateway stops sending requests to the server until the engine
	// produces output.
	// Since: Gangway 0.3.0.
	// +optional
	Generate bool `json:"generate,omitempty"`

	// Model is the model name to use in the `generate` check. If unset, Gangway uses the first model in the server's
	// `/v1/models` response.
	// Since: Gangway 0.3.0.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:example="qwen"
	Model string `json:"model,omitempty"`

	// APIKeySecret is the name of a Secret in the same namespace. The Secret's `apiKey` entry contains the engine's API
	// key. The Secret must have the `gangway.dev/health-check=true` label.
	// Since: Gangway 0.3.0.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:example="qwen-key"
	APIKeySecret string `json:"apiKeySecret,omitempty"`

	// ReplaceAfter is how long Gangway waits before replacing a hung server. A server is hung if it accepts connections
	// but fails the `generate` check from every proxy Pod. This field applies to a ModelServing or VLLMService that
	// sets `gatewayRef`. If unset, Gangway does not replace hung servers.
	// Since: Gangway 0.3.0.
	// +optional
	// +kubebuilder:example="5m"
	ReplaceAfter PositiveDuration `json:"replaceAfter,omitempty"`

	// Interval is the time between checks.
	// +optional
	// +kubebuilder:default="10s"
	// +kubebuilder:validation:XValidation:rule="!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) >= duration('100ms')",message="must be at least 100ms"
	Interval PositiveDuration `json:"interval,omitempty"`

	// Timeout is the maximum duration of a check.
	// +optional
	// +kubebuilder:default="5s"
	Timeout PositiveDuration `json:"timeout,omitempty"`

	// UnhealthyThreshold is the number of consecutive failed `path` checks after which the Gateway stops sending
	// requests to a server.
	// +optional
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=1
	UnhealthyThreshold int32 `json:"unhealthyThreshold,omitempty"`

	// HealthyThreshold is the number of consecutive successful `path` checks after which the Gateway resumes sending
	// requests to a server.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=1
	HealthyThreshold int32 `json:"healthyThreshold,omitempty"`
}

// OutlierDetection controls when a failing server is ejected.
type OutlierDetection struct {
	// Consecutive5xx is the number of consecutive failed requests after which the Gateway ejects a server.
	// +optional
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=1
	Consecutive5xx int32 `json:"consecutive5xx,omitempty"`

	// Interval is how long the Gateway waits for an ejected server to respond to a probe before sending another probe.
	// With Envoy, this field sets how often Envoy reevaluates ejected servers.
	// +optional
	// +kubebuilder:default="6s"
	Interval PositiveDuration `json:"interval,omitempty"`

	// BaseEjectionTime is the duration of the first ejection. Later ejections last longer, up to 15 times this value.
	// +optional
	// +kubebuilder:default="2s"
	BaseEjectionTime PositiveDuration `json:"baseEjectionTime,omitempty"`

	// MaxEjectionPercent is the maximum percentage of servers that can be ejected. Use 0 to disable ejection after failed
	// requests.
	// +optional
	// +kubebuilder:default=50
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	MaxEjectionPercent *int32 `json:"maxEjectionPercent,omitempty"`
}

// BackendConnection configures timeouts for connections to servers.
type BackendConnection struct {
	// ConnectTimeout is the maximum time to establish a connection.
	// Default: 5s.
	// +optional
	ConnectTimeout PositiveDuration `json:"connectTimeout,omitempty"`

	// IdleTimeout is how long an idle HTTP connection stays open. Set this value lower than the servers' idle timeout.
	// Default: the Gateway's `upstreamIdleTimeout` parameter.
	// +optional
	IdleTimeout PositiveDuration `json:"idleTimeout,omitempty"`
}
