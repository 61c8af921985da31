package adminapi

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
