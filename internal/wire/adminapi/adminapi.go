// Package adminapi defines the request and response types of the Gateway control plane's admin API. The control plane
// serves the API, and kubectl gangway calls it.
package adminapi

import "time"

const (
	// Audience is the audience of ServiceAccount tokens that are valid only for the admin API.
	Audience = "gangway-gateway"
	// TokenHeader carries the caller's token in place of the Authorization header, which the API server removes from
	// the requests that it proxies.
	TokenHeader = "X-Gangway-Token"
	// ExplainHeader carries one header of the request that the caller wants explained. Unlike a query parameter, a
	// header does not appear in audit logs.
	ExplainHeader = "X-Gangway-Explain-Header"
)

// Error is the body of every response with a status other than 200.
type Error struct {
	Error string `json:"error"`
}

// Page is one page of a paginated list.
type Page[T any] struct {
	Items []T `json:"items"`
	// Total is the number of items on all pages.
	Total int `json:"total"`
	// Continue is the parameter value that requests the next page from any control plane replica. It is empty on the
	// last page.
	Continue string `json:"continue,omitempty"`
}

// Gateway summarizes the state of a Gateway. Throughout this API, object names have the form NAMESPACE/NAME.
type Gateway struct {
	Name string `json:"name"`
	// Version is the version of the configuration for the Gateway's proxy Pods.
	Version    string   `json:"version"`
	Programmed bool     `json:"programmed"`
	Addresses  []string `json:"addresses,omitempty"`
	Listeners  Count    `json:"listeners"`
	Routes     Count    `json:"routes"`
	Policies   Count    `json:"policies"`
	Backends   Count    `json:"backends"`
	Nodes      Count    `json:"nodes"`
	// Problems lists the Gateway's own problems, and the problems of the first few items in each of the counts above.
	Problems []string `json:"problems,omitempty"`
}

// Count is the number of items of one kind, such as routes, and how many of them have no problem.
type Count struct {
	OK    int `json:"ok"`
	Total int `json:"total"`
}

// Listener is a listener of a Gateway or of one of its ListenerSets.
type Listener struct {
	Gateway     string   `json:"gateway"`
	ListenerSet string   `json:"listenerSet,omitempty"`
	Name        string   `json:"name"`
	Protocol    string   `json:"protocol"`
	Port        int32    `json:"port"`
	Hostname    string   `json:"hostname,omitempty"`
	Accepted    bool     `json:"accepted"`
	Routes      int32    `json:"routes"`
	Problems    []string `json:"problems,omitempty"`
}

// Route describes a route that is attached to one Gateway.
type Route struct {
	Gateway   string   `json:"gateway"`
	Kind      string   `json:"kind"`
	Name      string   `json:"name"`
	Hostnames []string `json:"hostnames,omitempty"`
	Accepted  bool     `json:"accepted"`
	// Backends lists the route's backendRefs as KIND/NAMESPACE/NAME, followed by /PORT if they specify a port.
	Backends []string `json:"backends,omitempty"`
	Problems []string `json:"problems,omitempty"`
}

// Policy describes a policy that applies to one Gateway.
type Policy struct {
	Gateway string `json:"gateway"`
	Kind    string `json:"kind"`
	Name    string `json:"name"`
	// Targets lists the policy's targets as KIND/NAMESPACE/NAME, followed by /SECTION if they specify a section.
	Targets  []string `json:"targets"`
	Problems []string `json:"problems,omitempty"`
}

// Backend is a group of servers to which a Gateway sends requests.
type Backend struct {
	Gateway string `json:"gateway"`
	// Name is the name of the backend cluster, as it appears in the access log.
	Name     string   `json:"name"`
	Protocol string   `json:"protocol"`
	TLS      bool     `json:"tls,omitempty"`
	Servers  []string `json:"servers,omitempty"`
	// Draining lists the servers that are being drained. They get new requests only if there is no other server.
	Draining []string `json:"draining,omitempty"`
	// PrefillDecode is set for a model with separate prefill and decode roles. Servers then lists only the decode
	// servers.
	PrefillDecode *PrefillDecode `json:"prefillDecode,omitempty"`
	// Ranks maps each server that has data-parallel ranks to the numbers of those ranks.
	Ranks map[string][]int `json:"ranks,omitempty"`
	// RequestsPerServer is the number of slots per server in the backend's request queue, or 0 if none is set.
	RequestsPerServer int `json:"requestsPerServer,omitempty"`
	// SlotsFollowEngines is true if the queue takes the number of slots from the engines instead of a fixed setting.
	// RequestsPerServer is then only an estimate.
	SlotsFollowEngines bool `json:"slotsFollowEngines,omitempty"`
	// ScalesToZero is true if the backend's model scales to zero when it is idle.
	ScalesToZero bool `json:"wakesOnRequest,omitempty"`
	// Load lists the load of each server, sorted by server. It is set only if the request has the query parameter
	// "load".
	Load     []ServerLoad `json:"load,omitempty"`
	Problems []string     `json:"problems,omitempty"`
}

// LoadPath is the path on a proxy Pod's admin port that returns a list of ServerLoad for the backend in the query
// parameter "backend".
const LoadPath = BacklogsPath + "/load"

// ServerLoad is the in-flight work of a server, summed over all data-parallel ranks behind its port.
type ServerLoad struct {
	Server    string `json:"server"`
	Sequences int    `json:"sequences"`
	// Avoided is true if a proxy Pod sends requests to the server, or to one of its ranks, only when no better server
	// is left.
	Avoided bool `json:"avoided,omitempty"`
	// EjectedFor is the reason why a proxy Pod has ejected the server, as written in that Pod's log. It is empty in a
	// sum over proxy Pods.
	EjectedFor string `json:"ejectedFor,omitempty"`
}

// PrefillDecode describes the prefill and decode setup of a backend whose model has gatewayRef.prefillDecode.
type PrefillDecode struct {
	Protocol       string `json:"protocol"`
	MinPromptBytes int    `json:"minPromptBytes,omitempty"`
	// Prefill lists the prefill servers. Groups is the number of ServingGroups that have both a prefill and a decode
	// server.
	Prefill []string `json:"prefill,omitempty"`
	Groups  int      `json:"groups"`
}

// These are the values of Node.State.
const (
	Synced       = "Synced"
	Behind       = "Behind"
	Failing      = "Failing"
	Disconnected = "Disconnected"
)

// Node describes one proxy Pod, which xDS calls a node.
type Node struct {
	Gateway string `json:"gateway"`
	Pod     string `json:"pod"`
	Address string `json:"address,omitempty"`
	State   string `json:"state"`
	// Version is the version of the configuration that the proxy Pod is using.
	Version string `json:"version,omitempty"`
	// Replica is the control plane replica to which the proxy Pod is connected.
	Replica  string    `json:"replica,omitempty"`
	Changed  time.Time `json:"changed,omitzero"`
	Problems []string  `json:"problems,omitempty"`
}

// Sync describes whether a Gateway's proxy Pods have applied its current configuration.
type Sync struct {
	Gateway string `json:"gateway"`
	Version string `json:"version"`
	// Synced is true if the Gateway has at least one proxy Pod, and all of its proxy Pods are in the state Synced.
	Synced bool `json:"synced"`
	// Nodes is the number of proxy Pods in each state.
	Nodes map[string]int `json:"nodes"`
}

// Resource is one part of the configuration for a Gateway's proxy Pods. The format of Content can change in any
// release.
type Resource struct {
	Gateway string `json:"gateway"`
	Version string `json:"version"`
	Type    string `json:"type"`
	Name    string `json:"name"`
	Content any    `json:"content"`
}

// Explanation describes how a Gateway would handle a given request.
type Explanation struct {
	Gateway  string    `json:"gateway"`
	Listener *Listener `json:"listener,omitempty"`
	// Host is the hostname, possibly a wildcard, whose routes apply to the request.
	Host     string   `json:"host,omitempty"`
	Route    *Match   `json:"route,omitempty"`
	Policies []Policy `json:"policies,omitempty"`
	Filters  []string `json:"filters,omitempty"`
	// Operation is the inference operation that the request asks a model to perform. It is empty if the backend is not
	// a model.
	Operation string            `json:"operation,omitempty"`
	Backends  []WeightedBackend `json:"backends,omitempty"`
	// AliasMembers lists the models that share the alias that the request names. The other fields describe the first of
	// these models, which gets the most traffic.
	AliasMembers []Candidate `json:"sharers,omitempty"`
	Fallback     *Fallback   `json:"fallback,omitempty"`
	// Status is the HTTP status with which the proxy itself would respond, or 0 if it would not generate a response.
	Status int    `json:"status,omitempty"`
	Result string `json:"result"`
	// Others lists the first few listeners and routes that do not get the request. Omitted is the number of further
	// ones that are not listed.
	Others  []Other `json:"others,omitempty"`
	Omitted int     `json:"omitted,omitempty"`
}

// Candidate is an HTTPRoute that can serve requests for a model name.
type Candidate struct {
	Route string `json:"route"`
	// Model is the model name that an alias resolves to, and is empty if the name is not an alias. Weight is the
	// route's traffic weight, and is set only if the route shares the alias.
	Model  string `json:"model,omitempty"`
	Weight *int32 `json:"weight,omitempty"`
	// Percent is the percentage of the conversations for this name that the route currently gets, assuming that all
	// routes admit the client.
	Percent float64 `json:"percent"`
	Note    string  `json:"note,omitempty"`
}

// Fallback describes a model's gatewayRef.fallback. Routes lists the routes that would serve the request under the
// fallback name, and can be empty.
type Fallback struct {
	Name   string      `json:"name"`
	Routes []Candidate `json:"routes,omitempty"`
}

// Match identifies one match within a rule of a route, and lists its conditions.
type Match struct {
	Kind       string   `json:"kind"`
	Name       string   `json:"name"`
	Rule       int      `json:"rule"`
	Match      int      `json:"match"`
	Conditions []string `json:"conditions"`
}

// WeightedBackend is a Backend with its traffic weight in a route. It lists only the servers that can get the request
// that is being explained.
type WeightedBackend struct {
	Backend
	Weight uint32 `json:"weight"`
	// Note explains how the backend differs from an ordinary backend.
	Note string `json:"note,omitempty"`
	// Avoided lists the servers that cannot get the request, because their revision does not serve the requested model
	// name.
	Avoided []string `json:"avoided,omitempty"`
	// Substitutes lists the servers for which the request's alias is rewritten to a model name of their own revision.
	// It is keyed by that name.
	Substitutes map[string][]string `json:"substitutes,omitempty"`
	// Choice describes how one of several servers is chosen for the request. Balancer is the type of load balancing
	// that makes the choice.
	Choice   string `json:"choice,omitempty"`
	Balancer string `json:"balancer,omitempty"`
	// DataPlanes lists, for each proxy Pod, the current server load on which prefix-aware load balancing bases its
	// choice.
	DataPlanes []Backlogs `json:"dataPlanes,omitempty"`
	// Ejections lists the servers that proxy Pods have ejected from load balancing, sorted by server.
	Ejections []Ejection `json:"ejections,omitempty"`
}

// Ejection records that the listed proxy Pods have ejected a server, or one of its data-parallel ranks, for the given
// reason.
type Ejection struct {
	Server string   `json:"server"`
	Reason string   `json:"reason"`
	Pods   []string `json:"pods"`
}

// Backlogs lists the work that one proxy Pod has sent to each server of a backend. If that is unknown, Problem says
// why.
type Backlogs struct {
	Pod     string    `json:"pod,omitempty"`
	Servers []Backlog `json:"servers,omitempty"`
	Problem string    `json:"problem,omitempty"`
}

// BacklogsPath is the path on a proxy Pod's admin port that returns a list of Backlog. It takes the query parameters
// "backend", "model" and "alias".
const BacklogsPath = "/backlogs"

// Backlog is the in-flight work that one proxy Pod has sent to a server.
type Backlog struct {
	Server string `json:"server"`
	// Rank is the number of the data-parallel rank within its role replica. It is nil if the server is not an
	// individual rank.
	Rank      *int `json:"rank,omitempty"`
	Sequences int  `json:"sequences"`
	// PromptBytes is the size of the uncached prompts that the server must process before it can start on a new prompt.
	PromptBytes int `json:"promptBytes"`
	// LeastBusy is true if the load balancer would choose this server for a request that does not benefit from any
	// server's prefix cache.
	LeastBusy bool `json:"leastBusy,omitempty"`
	// PassedOver is true if the load balancer skips the server because it has just failed or has no free slot.
	PassedOver bool `json:"passedOver,omitempty"`
}

// Other is a listener or route that does not get the request that is being explained, with the reason.
type Other struct {
	Name   string `json:"name"`
	Reason string `json:"reason"`
}

// Traffic is the traffic that a Gateway's proxy Pods have measured over a short interval.
type Traffic struct {
	Gateway string  `json:"gateway"`
	Models  []Model `json:"models"`
	// Aliases lists the aliases that several models share, sorted by name. The traffic of those models is in Models,
	// except for models that have had no requests.
	Aliases []SharedAlias `json:"aliases,omitempty"`
	// Clients lists the TokenPolicy clients that have used tokens, sorted by name, policy and model.
	Clients []Client `json:"clients,omitempty"`
	// Checks lists each failing healthCheck.generate check and each model that is down, as seen by any proxy Pod.
	Checks []Check `json:"checks,omitempty"`
	Drains []Drain `json:"drains,omitempty"`
	// Ranks lists the load of data-parallel ranks, sorted by model, Pod and rank number.
	Ranks []Rank `json:"ranks,omitempty"`
	// Problems identifies the proxy Pods whose measurements are missing.
	Problems []string `json:"problems,omitempty"`
}

// SharedAlias is a model name on one host that several models in a namespace serve. Traffic is split between them by
// their gatewayRef.weight.
type SharedAlias struct {
	Name      string `json:"name"`
	Namespace string `json:"namespace"`
	Host      string `json:"host"`
	// Models lists the models that share the alias, sorted by name.
	Models []AliasModel `json:"models"`
}

// ModelNames returns the NAMESPACE/NAME of each model that shares the alias.
func (a SharedAlias) ModelNames() (names []string) {
	for _, m := range a.Models {
		names = append(names, m.Name)
	}
	return names
}

// AliasModel is one of the models that serve a SharedAlias.
type AliasModel struct {
	Name   string `json:"name"`
	Weight int32  `json:"weight"`
	// Servers is the number of the model's ready servers, excluding prefill servers.
	Servers      int  `json:"servers"`
	ScalesToZero bool `json:"wakesOnRequest,omitempty"`
}

// Client is the token throughput of one client on one model.
type Client struct {
	// Name is the client's name. It is empty if the policy does not require an API key or a token. Policy is the
	// TokenPolicy that identified the client.
	Name                  string  `json:"name"`
	Policy                string  `json:"policy"`
	Model                 string  `json:"model"`
	InputTokensPerSecond  float64 `json:"inputTokensPerSecond"`
	CachedTokensPerSecond float64 `json:"cachedTokensPerSecond"`
	OutputTokensPerSecond float64 `json:"outputTokensPerSecond"`
}

// RanksPath is the path on a proxy Pod's admin port that returns a list of Rank.
const RanksPath = BacklogsPath + "/ranks"

// Rank is the in-flight work of one data-parallel rank.
type Rank struct {
	Model string `json:"model"`
	// Pod is the entry Pod of the rank's role replica, and Rank is the rank's number within that replica.
	Pod       string `json:"pod"`
	Rank      int    `json:"rank"`
	Server    string `json:"server"`
	Sequences int    `json:"sequences"`
	// Avoided is true if a proxy Pod sends requests to the rank only when no better server is left.
	Avoided bool `json:"avoided,omitempty"`
}

// Drain describes a Pod that is being drained: it gets no new requests, but still has requests in flight.
type Drain struct {
	Model string `json:"model"`
	Pod   string `json:"pod"`
	Open  int    `json:"open"`
}

// BackendIsDown is the Result of a Check that has no Server. It means that all of the backend's servers are
// unresponsive or failing.
const BackendIsDown = "down"

// Check is a failed health check of a server. Result is "refused", "unavailable", "silent" or "hung". Code is the
// status of the server's response, if there was one.
type Check struct {
	Backend string `json:"backend"`
	Server  string `json:"server"`
	Result  string `json:"result"`
	Code    string `json:"code,omitempty"`
}

// Model is the traffic of one model, summed over all of its routes.
type Model struct {
	Name string `json:"name"`
	// Open is the number of requests in progress, including the Waiting requests.
	Open                  int     `json:"open"`
	Waiting               int     `json:"waiting"`
	RequestsPerSecond     float64 `json:"requestsPerSecond"`
	ErrorsPerSecond       float64 `json:"errorsPerSecond"`
	LimitedPerSecond      float64 `json:"limitedPerSecond"`
	InputTokensPerSecond  float64 `json:"inputTokensPerSecond"`
	CachedTokensPerSecond float64 `json:"cachedTokensPerSecond"`
	OutputTokensPerSecond float64 `json:"outputTokensPerSecond"`
	// RefusedPerSecond is the rate of responses with a 4xx status other than 429.
	RefusedPerSecond float64 `json:"refusedPerSecond,omitempty"`
	// TimeToFirstToken and TimePerOutputToken are nil if nothing was measured.
	TimeToFirstToken   *Latency `json:"timeToFirstToken,omitempty"`
	TimePerOutputToken *Latency `json:"timePerOutputToken,omitempty"`
	// Autoscalers lists the ModelAutoscalers that scale the model or its roles.
	Autoscalers []Autoscaler `json:"autoscalers,omitempty"`
	// Queue is the state of the model's request queue, or nil if the model has no queue.
	Queue *Queue `json:"queue,omitempty"`
	// Roles is the traffic of the prefill and decode servers. It is nil unless the model has had requests with
	// gatewayRef.prefillDecode.
	Roles *Roles `json:"roles,omitempty"`
}

// ClientErrorsPerSecond returns the rate of responses with any 4xx status.
func (m *Model) ClientErrorsPerSecond() float64 { return m.RefusedPerSecond + m.LimitedPerSecond }

// Roles is the traffic of a model's prefill and decode servers.
type Roles struct {
	PrefillOpen int `json:"prefillOpen"`
	DecodeOpen  int `json:"decodeOpen"`
	// PrefillTime is the duration of a call to a prefill server. It is nil if nothing was measured.
	PrefillTime *Latency `json:"prefillTime,omitempty"`
	// RequestsPerSecond is the rate of requests that reached a decode server. The decode server computes the prompt
	// itself unless the KV cache was transferred, which TransferredPerSecond counts.
	RequestsPerSecond    float64 `json:"requestsPerSecond"`
	TransferredPerSecond float64 `json:"transferredPerSecond"`
	NoHandOverPerSecond  float64 `json:"noHandOverPerSecond"`
	NoPrefillPerSecond   float64 `json:"noPrefillPerSecond"`
}

// Autoscaler is the status of a ModelAutoscaler.
type Autoscaler struct {
	Name    string `json:"name"`
	Role    string `json:"role,omitempty"`
	Serving int    `json:"serving"`
	Desired int    `json:"desired"`
	Reason  string `json:"reason"`
}

// Queue is the state of a model's request queue.
type Queue struct {
	UsedSlots int `json:"usedSlots"`
	// Wait is the time that requests spent in the queue, including requests that did not have to wait. It is nil if no
	// request has left the queue.
	Wait *Latency `json:"wait,omitempty"`
}

// Latency summarizes measured durations, in seconds. P95 is estimated from histogram buckets.
type Latency struct {
	Mean float64 `json:"mean"`
	P95  float64 `json:"p95"`
}
