package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// BackendLBPolicyKind is the kind of BackendLBPolicy in references.
const BackendLBPolicyKind = "BackendLBPolicy"

// LabelHealthCheck, with the value "true", allows the BackendLBPolicies of a namespace to send a Secret to their servers.
const LabelHealthCheck = "gangway.dev/health-check"

// BackendLBPolicy says how Gangway's own Gateway selects the servers of a backend, and when it avoids one.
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

	// Status has the conditions Accepted and ResolvedRefs for each Gateway whose routes use a target.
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
	// TargetRefs are Services, ServiceImports, ModelServings or VLLMServices in the same namespace. A sectionName selects a
	// port of a Service.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(t, t.group + '/' + t.kind in ['/Service', 'multicluster.x-k8s.io/ServiceImport', 'workload.serving.volcano.sh/ModelServing', 'aiinfra.example.com/VLLMService'])",message="must have the kind Service (empty group), ServiceImport (group multicluster.x-k8s.io), ModelServing (workload.serving.volcano.sh) or VLLMService (aiinfra.example.com)"
	// +kubebuilder:validation:XValidation:rule="self.all(t, t.kind == 'Service' || !has(t.sectionName))",message="sectionName is only for the ports of a Service: remove it"
	TargetRefs []gatewayv1.LocalPolicyTargetReferenceWithSectionName `json:"targetRefs"`

	// LoadBalancing selects the server of a request.
	// +optional
	LoadBalancing *LoadBalancing `json:"loadBalancing,omitempty"`

	// SessionPersistence sends the requests of a session to one server, as the field of a route's rule does. That one has
	// precedence.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!has(self.sessionName) || self.sessionName.matches('^[-A-Za-z0-9_.]+$')",message="must be the name of a cookie or header: use letters, digits, '-', '_' and '.'",fieldPath=".sessionName"
	SessionPersistence *gatewayv1.SessionPersistence `json:"sessionPersistence,omitempty"`

	// CircuitBreaker limits the open requests.
	// +optional
	CircuitBreaker *CircuitBreaker `json:"circuitBreaker,omitempty"`

	// HealthCheck makes each data plane send HTTP requests to each server.
	// +optional
	HealthCheck *BackendHealthCheck `json:"healthCheck,omitempty"`

	// OutlierDetection tunes when a server that fails requests is ejected.
	// +optional
	OutlierDetection *OutlierDetection `json:"outlierDetection,omitempty"`

	// Connection has the time limits of connections to the servers.
	// +optional
	Connection *BackendConnection `json:"connection,omitempty"`

	// Timeouts limit how long a stream of a model waits for its server. Since: Gangway 0.3.0.
	// +optional
	Timeouts *TokenTimeouts `json:"timeouts,omitempty"`

	// Queue lets requests wait in the data plane while the servers are full, where they are ordered by priority and client.
	// Without it, they wait in the engine in the order of arrival. Since: Gangway 0.3.0.
	// +optional
	Queue *BackendQueue `json:"queue,omitempty"`

	// KeepAlive sends an event without content to a client whose stream is silent, so that no load balancer ends the
	// connection while the request waits. The first one commits the status 200, so a later refusal arrives as an error event.
	// A request without a stream gets none. Since: Gangway 0.5.0.
	// +optional
	KeepAlive *StreamKeepAlive `json:"keepAlive,omitempty"`
}

// StreamKeepAlive says how often a silent stream of a model gets an event that clients ignore.
type StreamKeepAlive struct {
	// Interval is the silence after which a keep-alive is sent. Choose at most half of the shortest idle timeout between the
	// clients and the Gateway.
	// +optional
	// +kubebuilder:default="30s"
	// +kubebuilder:validation:XValidation:rule="!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) >= duration('100ms')",message="must be at least 100ms: use half of your load balancer's idle timeout, such as 30s, or remove keepAlive to send none"
	Interval PositiveDuration `json:"interval,omitempty"`
}

// BackendQueue limits the requests that run a model on each server, and lets the others wait.
//
// +kubebuilder:validation:XValidation:rule="!has(self.reservedForPriority) || has(self.reservedPercent) && self.reservedPercent > 0",message="needs reservedPercent: set that, or remove this field",fieldPath=".reservedForPriority"
type BackendQueue struct {
	// RequestsPerServer gives each server a fixed number of slots, which the data planes divide. Without it, a server has as
	// many as its engine runs at once: --max-num-seqs, --max-running-requests or --parallel of its container, or else what the
	// engine reports or is known to use, and fewer when its cache is full. The condition gangway.dev/Slots then has the number.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100000
	// +kubebuilder:example=32
	RequestsPerServer int32 `json:"requestsPerServer,omitempty"`

	// MaxWaiting is the number of requests that can wait in each data plane. Past it, the client with the most waiting
	// requests in the lowest priority gets status 429 for its newest one.
	// +optional
	// +kubebuilder:default=2000
	// +kubebuilder:validation:Minimum=1
	MaxWaiting int32 `json:"maxWaiting,omitempty"`

	// Timeout is the time after which a request that still waits gets status 429.
	// +optional
	// +kubebuilder:default="5m"
	Timeout PositiveDuration `json:"timeout,omitempty"`

	// ReservedPercent is the share of the slots that requests below reservedForPriority cannot use, even while they are free.
	// At least one slot is always outside the reserve.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=99
	// +kubebuilder:example=25
	ReservedPercent int32 `json:"reservedPercent,omitempty"`

	// ReservedForPriority is the lowest priority that can use the reserved slots. Clients have the priority 0 unless a
	// TokenPolicy gives them another. Default: 1.
	// +optional
	// +kubebuilder:validation:Minimum=-1000
	// +kubebuilder:validation:Maximum=1000
	ReservedForPriority *int32 `json:"reservedForPriority,omitempty"`
}

// TokenTimeouts limit how long a stream of a model waits for its server. They count against the server, and are off by
// default. Answers that are not streamed have no such limits.
type TokenTimeouts struct {
	// FirstToken is the time after which a request without a token goes to another server, or else gets status 504. It
	// includes the wait in the queue of the engine.
	// +optional
	// +kubebuilder:example="60s"
	FirstToken PositiveDuration `json:"firstToken,omitempty"`

	// BetweenTokens is the time without a further token after which a stream ends with an error event.
	// +optional
	// +kubebuilder:example="30s"
	BetweenTokens PositiveDuration `json:"betweenTokens,omitempty"`
}

// PositiveDuration is a time such as 500ms, 10s or 1h30m.
//
// +kubebuilder:validation:MaxLength=28
// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') && duration(self) > duration('0s')",message="must be a positive duration such as 500ms, 10s or 1h30m"
type PositiveDuration string

// LoadBalancing selects the server of a request.
//
// +kubebuilder:validation:XValidation:rule="has(self.consistentHash) == (has(self.type) && self.type == 'ConsistentHash')",message="is required for the type ConsistentHash, and only for it: set both or neither",fieldPath=".consistentHash"
// +kubebuilder:validation:XValidation:rule="!has(self.slowStart) || !has(self.consistentHash)",message="would move keys between servers: remove it, or use another type than ConsistentHash",fieldPath=".slowStart"
type LoadBalancing struct {
	// Type is the algorithm. Without it, the backend keeps its default.
	// +optional
	// +kubebuilder:validation:Enum=RoundRobin;LeastRequest;Random;ConsistentHash;PrefixAware
	Type string `json:"type,omitempty"`

	// ConsistentHash says what requests for the same server have in common.
	// +optional
	ConsistentHash *ConsistentHash `json:"consistentHash,omitempty"`

	// SlowStart gives new servers fewer requests at first.
	// +optional
	SlowStart *SlowStart `json:"slowStart,omitempty"`
}

// ConsistentHash says what requests for the same server have in common.
//
// +kubebuilder:validation:XValidation:rule="has(self.headerName) == (self.keyType == 'Header')",message="is required for the keyType Header, and only for it: set both or neither",fieldPath=".headerName"
type ConsistentHash struct {
	// KeyType is the address of the client, a header, or the host of the request.
	// +kubebuilder:validation:Enum=SourceIP;Header;Hostname
	KeyType string `json:"keyType"`

	// HeaderName is the header with the key. Requests without it are spread over all servers.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:Pattern=`^[-A-Za-z0-9_.]+$`
	// +kubebuilder:example="X-User"
	HeaderName string `json:"headerName,omitempty"`
}

// SlowStart gives new servers fewer requests at first.
type SlowStart struct {
	// Window is the time in which the weight of a new server grows from a tenth to that of the others.
	// +kubebuilder:example="2m"
	Window PositiveDuration `json:"window"`
}

// CircuitBreaker limits the open requests.
type CircuitBreaker struct {
	// MaxInflightRequests is for all servers of a port together, in each data plane. Further requests get status 503.
	// +kubebuilder:validation:Minimum=1
	MaxInflightRequests int32 `json:"maxInflightRequests"`
}

// BackendHealthCheck is an HTTP GET, a request for one token, or both.
//
// +kubebuilder:validation:XValidation:rule="has(self.path) || has(self.generate) && self.generate",message="is required unless generate is true: set one of them",fieldPath=".path"
// +kubebuilder:validation:XValidation:rule="has(self.generate) && self.generate || !has(self.replaceAfter) && !has(self.model) && !has(self.apiKeySecret)",message="must be true for replaceAfter, model and apiKeySecret: set it, or remove them",fieldPath=".generate"
type BackendHealthCheck struct {
	// Path is that of a GET that passes with a status of 2xx. It can have a query.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self.matches('^/([-A-Za-z0-9/._~!$&()*+,;=:@?]|%[0-9a-fA-F]{2})*$')",message="must be a path such as /health: encode other characters with %"
	// +kubebuilder:example="/health"
	Path string `json:"path,omitempty"`

	// Generate asks an engine that has produced nothing for an interval for one token. A server is avoided after two such
	// checks have failed, and until it produces something. Since: Gangway 0.3.0.
	// +optional
	Generate bool `json:"generate,omitempty"`

	// Model is the name in that request. Without it, the first one in the server's /v1/models is used.
	// Since: Gangway 0.3.0.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:example="qwen"
	Model string `json:"model,omitempty"`

	// APIKeySecret is for engines with an API key of their own. It names a Secret in the same namespace with the key apiKey
	// and the label gangway.dev/health-check=true. Since: Gangway 0.3.0.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:example="qwen-key"
	APIKeySecret string `json:"apiKeySecret,omitempty"`

	// ReplaceAfter is the time after which a server is replaced that accepts connections and fails the check of generate
	// for all data planes. It applies to a ModelServing or VLLMService with a gatewayRef. Without it, none is replaced.
	// Since: Gangway 0.3.0.
	// +optional
	// +kubebuilder:example="5m"
	ReplaceAfter PositiveDuration `json:"replaceAfter,omitempty"`

	// Interval is the time between two checks of a server.
	// +optional
	// +kubebuilder:default="10s"
	// +kubebuilder:validation:XValidation:rule="!self.matches('^([0-9]{1,5}(h|m|s|ms)){1,4}$') || duration(self) >= duration('100ms')",message="must be at least 100ms"
	Interval PositiveDuration `json:"interval,omitempty"`

	// Timeout is the time after which a check has failed.
	// +optional
	// +kubebuilder:default="5s"
	Timeout PositiveDuration `json:"timeout,omitempty"`

	// UnhealthyThreshold is the number of failed checks of the path in a row after which a server is avoided.
	// +optional
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=1
	UnhealthyThreshold int32 `json:"unhealthyThreshold,omitempty"`

	// HealthyThreshold is the number of passed checks of the path in a row after which it is used again.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=1
	HealthyThreshold int32 `json:"healthyThreshold,omitempty"`
}

// OutlierDetection tunes when a server that fails requests is ejected.
type OutlierDetection struct {
	// Consecutive5xx is the number of failed requests in a row that ejects a server.
	// +optional
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=1
	Consecutive5xx int32 `json:"consecutive5xx,omitempty"`

	// Interval is the time between two probes to an ejected server while the first has no result. For Envoy, it is how
	// often ejected servers are reviewed.
	// +optional
	// +kubebuilder:default="6s"
	Interval PositiveDuration `json:"interval,omitempty"`

	// BaseEjectionTime is the length of the first ejection. Further ones are longer, up to 15 times this time.
	// +optional
	// +kubebuilder:default="2s"
	BaseEjectionTime PositiveDuration `json:"baseEjectionTime,omitempty"`

	// MaxEjectionPercent limits the share of the servers that are ejected. 0 ejects none for failed requests.
	// +optional
	// +kubebuilder:default=50
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	MaxEjectionPercent *int32 `json:"maxEjectionPercent,omitempty"`
}

// BackendConnection has the time limits of connections to servers.
type BackendConnection struct {
	// ConnectTimeout limits the time to open a connection. Default: 5s.
	// +optional
	ConnectTimeout PositiveDuration `json:"connectTimeout,omitempty"`

	// IdleTimeout closes HTTP connections without requests. It should be shorter than that of the servers. Default: the
	// parameter upstreamIdleTimeout of the Gateway.
	// +optional
	IdleTimeout PositiveDuration `json:"idleTimeout,omitempty"`
}
