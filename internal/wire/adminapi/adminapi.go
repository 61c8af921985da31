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
