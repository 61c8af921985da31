// Package adminapi has the messages of the admin API of the Gateway's control plane, for it and for kubectl gangway.
package adminapi

import "time"

const (
	// Audience is that of ServiceAccount tokens that are valid only for the admin API.
	Audience = "gangway-gateway"
	// TokenHeader replaces Authorization, which the API server removes from the requests that it forwards.
	TokenHeader = "X-Gangway-Token"
	// ExplainHeader has a header of the request to explain. Unlike a query parameter, it is not in audit logs.
	ExplainHeader = "X-Gangway-Explain-Header"
)

// Error is the body of all responses but those with status 200.
type Error struct {
	Error string `json:"error"`
}

// Page is a part of a list.
type Page[T any] struct {
	Items []T `json:"items"`
	// Total is the number of items on all pages.
	Total int `json:"total"`
	// Continue is the parameter for the next page, which any replica can serve. Empty: this is the last one.
	Continue string `json:"continue,omitempty"`
}

// Gateway is the summary of a Gateway. Here and elsewhere, names have the form NAMESPACE/NAME.
type Gateway struct {
	Name string `json:"name"`
	// Version is that of the configuration for its data planes.
	Version    string   `json:"version"`
	Programmed bool     `json:"programmed"`
	Addresses  []string `json:"addresses,omitempty"`
	Listeners  Count    `json:"listeners"`
	Routes     Count    `json:"routes"`
	Policies   Count    `json:"policies"`
	Backends   Count    `json:"backends"`
	Nodes      Count    `json:"nodes"`
	// Problems has the first ones of each count.
	Problems []string `json:"problems,omitempty"`
}

// Count says how many things have no problem.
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

// Route is a route on one Gateway.
type Route struct {
	Gateway   string   `json:"gateway"`
	Kind      string   `json:"kind"`
	Name      string   `json:"name"`
	Hostnames []string `json:"hostnames,omitempty"`
	Accepted  bool     `json:"accepted"`
	// Backends are its backendRefs: KIND/NAMESPACE/NAME, with /PORT if they name one.
	Backends []string `json:"backends,omitempty"`
	Problems []string `json:"problems,omitempty"`
}

// Policy is a policy on one Gateway.
type Policy struct {
	Gateway string `json:"gateway"`
	Kind    string `json:"kind"`
	Name    string `json:"name"`
	// Targets have the form KIND/NAMESPACE/NAME, with /SECTION if they name one.
	Targets  []string `json:"targets"`
	Problems []string `json:"problems,omitempty"`
}

// Backend is a group of servers that gets requests of a Gateway.
type Backend struct {
	Gateway string `json:"gateway"`
	// Name is the cluster in the access log.
	Name     string   `json:"name"`
	Protocol string   `json:"protocol"`
	TLS      bool     `json:"tls,omitempty"`
	Servers  []string `json:"servers,omitempty"`
	// Draining servers get new requests only if there is no other.
	Draining []string `json:"draining,omitempty"`
	// PrefillDecode is set for a model with these roles. Then the Servers are those of decode.
	PrefillDecode *PrefillDecode `json:"prefillDecode,omitempty"`
	// Ranks has the data-parallel ranks behind the servers that have some.
	Ranks map[string][]int `json:"ranks,omitempty"`
	// RequestsPerServer is that of its queue, or 0.
	RequestsPerServer int `json:"requestsPerServer,omitempty"`
	// SlotsFollowEngines says that the queue has no fixed number, so that RequestsPerServer is only an estimate.
	SlotsFollowEngines bool `json:"slotsFollowEngines,omitempty"`
	// ScalesToZero says that its model scales to zero.
	ScalesToZero bool `json:"wakesOnRequest,omitempty"`
	// Load is sorted by server. Only the parameter "load" asks for it.
	Load     []ServerLoad `json:"load,omitempty"`
	Problems []string     `json:"problems,omitempty"`
}

// LoadPath is where the admin port of a data plane has a list of ServerLoad, for the query parameter "backend".
const LoadPath = BacklogsPath + "/load"

// ServerLoad is the open work of a server, with all ranks behind its port.
type ServerLoad struct {
	Server    string `json:"server"`
	Sequences int    `json:"sequences"`
	// Avoided says that a data plane gives it, or one of its ranks, requests only if no better server is left.
	Avoided bool `json:"avoided,omitempty"`
	// EjectedFor is the reason for which one data plane has ejected it, as in that data plane's log. A sum has none.
	EjectedFor string `json:"ejectedFor,omitempty"`
}

// PrefillDecode describes gatewayRef.prefillDecode.
type PrefillDecode struct {
	Protocol       string `json:"protocol"`
	MinPromptBytes int    `json:"minPromptBytes,omitempty"`
	// Prefill are the servers of that role, and Groups is the number of ServingGroups that have both roles.
	Prefill []string `json:"prefill,omitempty"`
	Groups  int      `json:"groups"`
}

// The states of a Node.
const (
	Synced       = "Synced"
	Behind       = "Behind"
	Failing      = "Failing"
	Disconnected = "Disconnected"
)

// Node is a data plane.
type Node struct {
	Gateway string `json:"gateway"`
	Pod     string `json:"pod"`
	Address string `json:"address,omitempty"`
	State   string `json:"state"`
	// Version is that of the configuration in force.
	Version string `json:"version,omitempty"`
	// Replica is the one of the control plane to which it is connected.
	Replica  string    `json:"replica,omitempty"`
	Changed  time.Time `json:"changed,omitzero"`
	Problems []string  `json:"problems,omitempty"`
}

// Sync says whether the data planes of a Gateway have its configuration.
type Sync struct {
	Gateway string `json:"gateway"`
	Version string `json:"version"`
	// Synced: there are data planes, and all have that state.
	Synced bool `json:"synced"`
	// Nodes has their number by state.
	Nodes map[string]int `json:"nodes"`
}

// Resource is a part of the configuration of a Gateway's data planes. The form of its content can change in any release.
type Resource struct {
	Gateway string `json:"gateway"`
	Version string `json:"version"`
	Type    string `json:"type"`
	Name    string `json:"name"`
	Content any    `json:"content"`
}

// Explanation says what a Gateway would do with a request.
type Explanation struct {
	Gateway  string    `json:"gateway"`
	Listener *Listener `json:"listener,omitempty"`
	// Host is the host name, possibly a wildcard, whose routes apply.
	Host     string   `json:"host,omitempty"`
	Route    *Match   `json:"route,omitempty"`
	Policies []Policy `json:"policies,omitempty"`
	Filters  []string `json:"filters,omitempty"`
	// Operation says what the request asks of a model. It is empty for other backends.
	Operation string            `json:"operation,omitempty"`
	Backends  []WeightedBackend `json:"backends,omitempty"`
	// AliasMembers are the models that share the alias of the request. The other fields follow the first, which gets the most.
	AliasMembers []Candidate `json:"sharers,omitempty"`
	Fallback     *Fallback   `json:"fallback,omitempty"`
	// Status is that of the data plane's own response. 0: there is none.
	Status int    `json:"status,omitempty"`
	Result string `json:"result"`
	// Others are the first listeners and routes that do not get the request, and Omitted is the number of the rest.
	Others  []Other `json:"others,omitempty"`
	Omitted int     `json:"omitted,omitempty"`
}

// Candidate is an HTTPRoute that can answer for a name.
type Candidate struct {
	Route string `json:"route"`
	// Model is set if the name is an alias, and Weight if the route shares it.
	Model  string `json:"model,omitempty"`
	Weight *int32 `json:"weight,omitempty"`
	// Percent is its part of the name's conversations at this moment, for a client that all routes admit.
	Percent float64 `json:"percent"`
	Note    string  `json:"note,omitempty"`
}

// Fallback is the gatewayRef.fallback of a model, with the routes that would take the request. There can be none.
type Fallback struct {
	Name   string      `json:"name"`
	Routes []Candidate `json:"routes,omitempty"`
}

// Match is a match of a rule of a route.
type Match struct {
	Kind       string   `json:"kind"`
	Name       string   `json:"name"`
	Rule       int      `json:"rule"`
	Match      int      `json:"match"`
	Conditions []string `json:"conditions"`
}

// WeightedBackend is a Backend with its weight, and with only the servers that can get the request.
type WeightedBackend struct {
	Backend
	Weight uint32 `json:"weight"`
	// Note says how it differs from an ordinary backend.
	Note string `json:"note,omitempty"`
	// Avoided are the other servers. They are of a revision that does not know the model of the request.
	Avoided []string `json:"avoided,omitempty"`
	// Substitutes has the servers that get the alias of the request as a name of their own revision, by that name.
	Substitutes map[string][]string `json:"substitutes,omitempty"`
	// Choice says which of several servers gets the request, and Balancer is the type of load balancing that decides it.
	Choice   string `json:"choice,omitempty"`
	Balancer string `json:"balancer,omitempty"`
	// DataPlanes have the load by which prefix-aware picking chooses at this moment.
	DataPlanes []Backlogs `json:"dataPlanes,omitempty"`
	// Ejections are sorted by server.
	Ejections []Ejection `json:"ejections,omitempty"`
}

// Ejection says that some data planes have ejected a server, or one of its ranks, for a reason.
type Ejection struct {
	Server string   `json:"server"`
	Reason string   `json:"reason"`
	Pods   []string `json:"pods"`
}

// Backlogs is what one data plane has sent to the servers of a backend, or why that is not known.
type Backlogs struct {
	Pod     string    `json:"pod,omitempty"`
	Servers []Backlog `json:"servers,omitempty"`
	Problem string    `json:"problem,omitempty"`
}

// BacklogsPath is where the admin port of a data plane has a list of Backlog, for the query parameters "backend", "model"
// and "alias".
const BacklogsPath = "/backlogs"

// Backlog is the open work of a server.
type Backlog struct {
	Server string `json:"server"`
	// Rank is the number of a data-parallel rank within its role replica. It is nil for a server that is no single rank.
	Rank      *int `json:"rank,omitempty"`
	Sequences int  `json:"sequences"`
	// PromptBytes is the size of the uncached prompts that the server has to compute before a new one.
	PromptBytes int `json:"promptBytes"`
	// LeastBusy says that it would get a request that gains from no cache.
	LeastBusy bool `json:"leastBusy,omitempty"`
	// PassedOver says that it has just failed, or has no free slot.
	PassedOver bool `json:"passedOver,omitempty"`
}

// Other is a listener or route that does not get a request.
type Other struct {
	Name   string `json:"name"`
	Reason string `json:"reason"`
}

// Traffic is what the data planes of a Gateway measured in a short time.
type Traffic struct {
	Gateway string  `json:"gateway"`
	Models  []Model `json:"models"`
	// Aliases are sorted by name. The traffic of their models is in Models, unless a model has had no request.
	Aliases []SharedAlias `json:"aliases,omitempty"`
	// Clients are those of TokenPolicies that have used tokens, sorted by name, policy and model.
	Clients []Client `json:"clients,omitempty"`
	// Checks has each failing healthCheck.generate and each model that is down, as any data plane sees them.
	Checks []Check `json:"checks,omitempty"`
	Drains []Drain `json:"drains,omitempty"`
	// Ranks are sorted by model, Pod and number.
	Ranks []Rank `json:"ranks,omitempty"`
	// Problems name the data planes whose numbers are missing.
	Problems []string `json:"problems,omitempty"`
}

// SharedAlias is a name on a host that several models of a namespace answer, by their gatewayRef.weight.
type SharedAlias struct {
	Name      string `json:"name"`
	Namespace string `json:"namespace"`
	Host      string `json:"host"`
	// Models are sorted by name.
	Models []AliasModel `json:"models"`
}

// ModelNames returns NAMESPACE/NAME of each model.
func (a SharedAlias) ModelNames() (names []string) {
	for _, m := range a.Models {
		names = append(names, m.Name)
	}
	return names
}

// AliasModel is a model of a SharedAlias.
type AliasModel struct {
	Name   string `json:"name"`
	Weight int32  `json:"weight"`
	// Servers counts the ready servers, without those for prefill.
	Servers      int  `json:"servers"`
	ScalesToZero bool `json:"wakesOnRequest,omitempty"`
}

// Client is the traffic of a client with one model.
type Client struct {
	// Name is empty under a policy that asks for no key or token. Policy is the TokenPolicy that has found the client.
	Name                  string  `json:"name"`
	Policy                string  `json:"policy"`
	Model                 string  `json:"model"`
	InputTokensPerSecond  float64 `json:"inputTokensPerSecond"`
	CachedTokensPerSecond float64 `json:"cachedTokensPerSecond"`
	OutputTokensPerSecond float64 `json:"outputTokensPerSecond"`
}

// RanksPath is where the admin port of a data plane has a list of Rank.
const RanksPath = BacklogsPath + "/ranks"

// Rank is the open work of a data-parallel rank.
type Rank struct {
	Model string `json:"model"`
	// Pod is the entry Pod of its role replica, and Rank its number there.
	Pod       string `json:"pod"`
	Rank      int    `json:"rank"`
	Server    string `json:"server"`
	Sequences int    `json:"sequences"`
	// Avoided says that a data plane gives it requests only if no better server is left.
	Avoided bool `json:"avoided,omitempty"`
}

// Drain is a Pod that gets no more requests, and still has open ones.
type Drain struct {
	Model string `json:"model"`
	Pod   string `json:"pod"`
	Open  int    `json:"open"`
}

// BackendIsDown is the Result of a Check without a Server. All servers of its backend are frozen or failing.
const BackendIsDown = "down"

// Check is the result of a server's check: refused, unavailable, silent or hung. Code is the status of its response, if any.
type Check struct {
	Backend string `json:"backend"`
	Server  string `json:"server"`
	Result  string `json:"result"`
	Code    string `json:"code,omitempty"`
}

// Model is the traffic of a model on all of its routes.
type Model struct {
	Name string `json:"name"`
	// Open includes Waiting.
	Open                  int     `json:"open"`
	Waiting               int     `json:"waiting"`
	RequestsPerSecond     float64 `json:"requestsPerSecond"`
	ErrorsPerSecond       float64 `json:"errorsPerSecond"`
	LimitedPerSecond      float64 `json:"limitedPerSecond"`
	InputTokensPerSecond  float64 `json:"inputTokensPerSecond"`
	CachedTokensPerSecond float64 `json:"cachedTokensPerSecond"`
	OutputTokensPerSecond float64 `json:"outputTokensPerSecond"`
	// RefusedPerSecond counts the statuses 4xx other than 429.
	RefusedPerSecond float64 `json:"refusedPerSecond,omitempty"`
	// These are nil if nothing was measured.
	TimeToFirstToken   *Latency `json:"timeToFirstToken,omitempty"`
	TimePerOutputToken *Latency `json:"timePerOutputToken,omitempty"`
	// Autoscalers are those that set the replicas of the model or of its roles.
	Autoscalers []Autoscaler `json:"autoscalers,omitempty"`
	// Queue is nil unless the model has one.
	Queue *Queue `json:"queue,omitempty"`
	// Roles is nil unless the model had requests with gatewayRef.prefillDecode.
	Roles *Roles `json:"roles,omitempty"`
}

// ClientErrorsPerSecond counts all statuses 4xx.
func (m *Model) ClientErrorsPerSecond() float64 { return m.RefusedPerSecond + m.LimitedPerSecond }

// Roles is the traffic of the prefill and decode servers of a model.
type Roles struct {
	PrefillOpen int `json:"prefillOpen"`
	DecodeOpen  int `json:"decodeOpen"`
	// PrefillTime is that of a call. It is nil if nothing was measured.
	PrefillTime *Latency `json:"prefillTime,omitempty"`
	// RequestsPerSecond are those that reached decode. It computes the prompts of all but the transferred ones.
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

// Queue is the state of the queue of a model.
type Queue struct {
	UsedSlots int `json:"usedSlots"`
	// Wait is nil unless a request has left the queue. It includes those that did not have to wait.
	Wait *Latency `json:"wait,omitempty"`
}

// Latency is in seconds. P95 is estimated from the buckets of a histogram.
type Latency struct {
	Mean float64 `json:"mean"`
	P95  float64 `json:"p95"`
}
