// Package ir defines the intermediate representation of a Gateway's data plane configuration, which depends neither on
// Kubernetes nor on a configuration protocol. Package gateway/translate builds it from Gateway API resources, and
// package gateway/xds converts it to xDS resources.
//
// The representation is deterministic: lists either keep the order of the resource that they come from, or are sorted.
package ir

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// AdminPort is the port on which proxy Pods serve their probes and metrics. Listeners cannot use it.
const AdminPort = 18083

// Snapshot is the complete configuration for the proxy Pods of one Gateway.
type Snapshot struct {
	Gateway types.NamespacedName `json:"gateway"`
	// Listeners are sorted with Compare. Each has its own port, except that a UDP listener and a TCP listener can share
	// a port number.
	Listeners []Listener `json:"listeners,omitempty"`
	// Tables, Backends, Endpoints and Secrets are sorted by name. Each item is used by a Listener, a Route or a
	// Backend.
	Tables    []RouteTable `json:"tables,omitempty"`
	Backends  []Backend    `json:"backends,omitempty"`
	Endpoints []Endpoints  `json:"endpoints,omitempty"`
	Secrets   []Secret     `json:"secrets,omitempty"`
	// ClientCertificate is the name of the Secret with the certificate that proxy Pods present to TLS Backends. If it
	// is empty, they do not present a certificate.
	ClientCertificate string `json:"clientCertificate,omitempty"`
	// Filters are sorted by name and policy.
	Filters []Filter `json:"filters,omitempty"`
}

// Listener accepts connections on one port. A Gateway's listeners that share a port are merged into one Listener.
type Listener struct {
	Port int32 `json:"port"`
	// UDP is true if the listener forwards datagrams. A UDP listener has a single Chain, which forwards to Backends.
	UDP bool `json:"udp,omitempty"`
	// Chains handle the connections. A listener without TLS has a single Chain.
	Chains []Chain `json:"chains"`
}

// Compare orders listeners by port, with TCP before UDP on the same port.
func (l *Listener) Compare(other *Listener) int {
	protocol := func(l *Listener) int {
		if l.UDP {
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(l.Port, other.Port), cmp.Compare(protocol(l), protocol(other)))
}

// Chain handles those connections of a Listener that match one of its server names. It either forwards the connections
// to Backends, or uses a RouteTable to select a Route for each HTTP request.
type Chain struct {
	// ServerNames are the hostnames to match in the TLS handshake (SNI). Each is exact, or has a wildcard such as
	// *.example.com. An empty list matches all names that no other Chain matches.
	ServerNames []string `json:"serverNames,omitempty"`
	// Secrets are the names of the server certificates. If the list is empty, TLS is not terminated.
	Secrets []string `json:"secrets,omitempty"`
	// Passthrough is true if the Chain forwards TLS connections for the Backends to terminate. Connections without TLS
	// are closed. Chains with and without Passthrough, and with and without a Table, can share a Listener. The most
	// specific match in ServerNames selects the Chain.
	Passthrough bool `json:"passthrough,omitempty"`
	// ClientValidation specifies which certificates clients must present. If it is nil, clients do not need a
	// certificate.
	ClientValidation *ClientValidation `json:"clientValidation,omitempty"`
	// Table is the name of the RouteTable that selects the Route for each HTTP request. It is empty if the Chain
	// forwards whole connections.
	Table string `json:"table,omitempty"`
	// Backends receive the connections if the Chain has no Table. If there is no Backend either, connections are
	// closed.
	Backends []WeightedBackend `json:"backends,omitempty"`
}

// ClientValidation specifies how client certificates are validated.
type ClientValidation struct {
	// Authorities is the name of the Secret that contains the trusted CA certificates.
	Authorities string `json:"authorities"`
	// Optional is true if clients without a valid certificate are also accepted.
	Optional bool `json:"optional,omitempty"`
}

// RouteTable selects the Route for a request, starting with the request's hostname.
type RouteTable struct {
	Name string `json:"name"`
	// Hosts are sorted by Domain. Only the most specific matching Host applies to a request, even if none of its Routes
	// matches.
	Hosts []Host `json:"hosts,omitempty"`
}

// Host contains the Routes for one hostname.
type Host struct {
	// Domain is a hostname without a port, a wildcard such as *.example.com, or * for any hostname.
	Domain string `json:"domain"`
	// Routes are in order of precedence. The first Route that matches a request applies.
	Routes []*Route `json:"routes"`
}

// Route corresponds to one match in a rule of an HTTPRoute or GRPCRoute, and specifies how the matching requests are
// handled.
type Route struct {
	// Name is NAMESPACE/NAME/RULE/MATCH, for logs and metrics.
	Name  string `json:"name"`
	Match Match  `json:"match"`
	// RequestHeaders and ResponseHeaders are the changes to the headers of requests and responses.
	RequestHeaders  *HeaderChanges `json:"requestHeaders,omitempty"`
	ResponseHeaders *HeaderChanges `json:"responseHeaders,omitempty"`
	// Redirect responds to all matching requests with a redirect. At most one of Redirect, Status and Backends is set.
	Redirect *Redirect `json:"redirect,omitempty"`
	// Status is the status code of a fixed response. For example, if no backend is valid, it is 500, or 503 for gRPC so
	// that clients get UNAVAILABLE.
	Status   int               `json:"status,omitempty"`
	Backends []WeightedBackend `json:"backends,omitempty"`
	Rewrite  *Rewrite          `json:"rewrite,omitempty"`
	Mirrors  []Mirror          `json:"mirrors,omitempty"`
	// RequestTimeout limits the whole request, and BackendTimeout limits each attempt. Zero means no limit.
	RequestTimeout time.Duration `json:"requestTimeout,omitempty"`
	BackendTimeout time.Duration `json:"backendTimeout,omitempty"`
	Retry          *Retry        `json:"retry,omitempty"`
	CORS           *CORS         `json:"cors,omitempty"`
	// Session configures session persistence for the Route. It takes precedence over the Backends' session settings.
	Session *balancing.Session `json:"session,omitempty"`
	// Filters come from the policies that target the Gateway, the listener, the route and the rule, in that order.
	Filters []FilterRef `json:"filters,omitempty"`
	// Closed names a policy that cannot be enforced. If it is set, the Route fails closed: all requests get status 503,
	// regardless of the other fields.
	Closed string `json:"closed,omitempty"`
}

// Retry specifies when and how often failed requests are retried.
type Retry struct {
	// Attempts is the maximum number of retries for a request.
	Attempts int `json:"attempts"`
	// Statuses are the response status codes that cause a retry. Connection errors and the BackendTimeout also cause a
	// retry.
	Statuses []int `json:"statuses,omitempty"`
	// Backoff is the minimum time between two attempts.
	Backoff time.Duration `json:"backoff,omitempty"`
}

// CORS allows web pages from other origins to send requests. The data plane responds to the browsers' preflight
// requests itself. A * in a list allows all values.
type CORS struct {
	// AllowOrigins have the form SCHEME://HOST[:PORT]. The host can begin with a wildcard.
	AllowOrigins     []string      `json:"allowOrigins,omitempty"`
	AllowMethods     []string      `json:"allowMethods,omitempty"`
	AllowHeaders     []string      `json:"allowHeaders,omitempty"`
	ExposeHeaders    []string      `json:"exposeHeaders,omitempty"`
	AllowCredentials bool          `json:"allowCredentials,omitempty"`
	MaxAge           time.Duration `json:"maxAge,omitempty"`
}

// MatchKind specifies how a Value is compared with a request.
type MatchKind string

const (
	// Exact compares the complete value.
	Exact MatchKind = "Exact"
	// Prefix compares complete path segments: /v1 matches /v1 and /v1/models, but not /v10.
	Prefix MatchKind = "Prefix"
	// Regex is a regular expression in RE2 syntax that must match the complete value.
	Regex MatchKind = "Regex"
)

// Value is a match condition for a path, a header or a query parameter.
type Value struct {
	Kind  MatchKind `json:"kind"`
	Value string    `json:"value"`
}

// NamedValue is a match condition for a header or a query parameter. Header names are in lower case.
type NamedValue struct {
	Name string `json:"name"`
	Value
}

// Match is a condition for requests. All fields that are set must match.
type Match struct {
	Path    Value        `json:"path"`
	Method  string       `json:"method,omitempty"`
	Headers []NamedValue `json:"headers,omitempty"`
	Query   []NamedValue `json:"query,omitempty"`
}

// Header is the name and value of an HTTP header.
type Header struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// HeaderChanges modifies the headers of a request or response. The changes are applied in field order: Set, Add, then
// Remove.
type HeaderChanges struct {
	Set    []Header `json:"set,omitempty"`
	Add    []Header `json:"add,omitempty"`
	Remove []string `json:"remove,omitempty"`
}

// PathChange replaces either the full path or the prefix that the Route matched. Exactly one field is set, and its
// value starts with a slash. Prefix does not end with a slash unless it is just "/". In that case, /v1/models with the
// matched prefix /v1 becomes /models.
type PathChange struct {
	Full   *string `json:"full,omitempty"`
	Prefix *string `json:"prefix,omitempty"`
}

// Redirect is the redirect response to all requests of a Route. An empty field keeps the request's value.
type Redirect struct {
	Scheme string      `json:"scheme,omitempty"`
	Host   string      `json:"host,omitempty"`
	Port   int32       `json:"port,omitempty"`
	Path   *PathChange `json:"path,omitempty"`
	Status int         `json:"status"`
}

// Rewrite changes a request's host or path before the request is sent to a backend.
type Rewrite struct {
	Host string      `json:"host,omitempty"`
	Path *PathChange `json:"path,omitempty"`
}

// WeightedBackend is a backend that receives requests in proportion to its Weight. An AIService that serves only as a
// fallback has a Weight of 0.
type WeightedBackend struct {
	// Backend is the name of a Backend. It is empty if the reference is invalid. In that case, this entry's portion of
	// the requests fails with status 500, and its portion of the connections is closed.
	Backend string `json:"backend,omitempty"`
	Weight  uint32 `json:"weight"`
	// RequestHeaders and ResponseHeaders apply only to this backend's requests, after the Route's header changes.
	RequestHeaders  *HeaderChanges `json:"requestHeaders,omitempty"`
	ResponseHeaders *HeaderChanges `json:"responseHeaders,omitempty"`
	// Picker selects a server of the Backend, whose Picked field is then true. If Picker is nil, the server with the
	// fewest open requests is selected.
	Picker *Picker `json:"picker,omitempty"`
}

// Picker is an endpoint picker of the Gateway API Inference Extension: an external service that selects the server for
// each request.
type Picker struct {
	// Backend is the name of the Backend that runs the picker.
	Backend string `json:"backend"`
	// FailOpen is true if requests are handled as if there were no Picker when the picker does not respond. Otherwise,
	// those requests fail with status 503.
	FailOpen bool `json:"failOpen,omitempty"`
}

// Mirror sends copies of requests to a Backend and ignores the responses.
type Mirror struct {
	Backend string `json:"backend"`
	// Numerator and Denominator specify the fraction of requests that are mirrored.
	Numerator   int32 `json:"numerator"`
	Denominator int32 `json:"denominator"`
}

// Protocol is the protocol that a Backend speaks.
type Protocol string

const (
	// HTTP1 is HTTP/1.1.
	HTTP1 Protocol = "HTTP1"
	// H2C is HTTP/2. It is cleartext unless the Backend's TLS field is set.
	H2C Protocol = "H2C"
	// TCP is the protocol of Backends to which a Chain forwards whole connections.
	TCP Protocol = "TCP"
	// UDP is the protocol of Backends to which a UDP Listener forwards datagrams.
	UDP Protocol = "UDP"
)

// Backend is a group of interchangeable servers.
type Backend struct {
	// Name is KIND/NAMESPACE/NAME/PORT, followed by /PROTOCOL unless the protocol is HTTP1. For TCP with TLS, it is
	// KIND/NAMESPACE/NAME/PORT/TCP/TLS. The Backend's Endpoints use the same name.
	Name     string   `json:"name"`
	Protocol Protocol `json:"protocol"`
	// TLS configures TLS for connections to the Backend. If it is nil, connections do not use TLS.
	TLS *BackendTLS `json:"tls,omitempty"`
	// Picked is true if a Picker selects the server for each request.
	Picked bool `json:"picked,omitempty"`
	// Model is true if the servers are model servers, whose inference requests have no side effects.
	Model bool `json:"model,omitempty"`
	// Balancing contains the load balancing settings from a BackendLBPolicy, a model's gatewayRef and the model's Pods.
	// It is nil if none of them provides a setting.
	Balancing *balancing.Settings `json:"balancing,omitempty"`
	// Filter is the ID of the Filter that processes the requests to this Backend, or empty if there is none.
	Filter string `json:"filter,omitempty"`
	// ScaleToZero is set if requests activate the Backend's model when it is scaled to zero.
	ScaleToZero demand.Settings `json:"scaleToZero,omitzero"`
}

// BackendTLS specifies how a Backend's certificate is validated.
type BackendTLS struct {
	// Unverified is true if any certificate is accepted. In that case, no other field is set.
	Unverified bool `json:"unverified,omitempty"`
	// ServerName is sent in the TLS handshake. Without SubjectAltNames, the certificate must be valid for it.
	ServerName string `json:"serverName,omitempty"`
	// SubjectAltNames lists the accepted names. If it is not empty, the certificate must contain at least one of them.
	SubjectAltNames []SubjectAltName `json:"subjectAltNames,omitempty"`
	// Authorities is the name of the Secret that contains the trusted CA certificates. If it is empty, the system's CA
	// certificates are used.
	Authorities string `json:"authorities,omitempty"`
}

// SubjectAltName is a subject alternative name in a certificate. Exactly one field is set.
type SubjectAltName struct {
	Hostname string `json:"hostname,omitempty"`
	URI      string `json:"uri,omitempty"`
}

// Endpoints lists the addresses of a Backend. They are kept separate from the Backend because they change often.
type Endpoints struct {
	Backend   string     `json:"backend"`
	Addresses []Endpoint `json:"addresses,omitempty"`
}

// Endpoint is the address of one server of a Backend.
type Endpoint struct {
	Address string `json:"address"`
	Port    int32  `json:"port"`
	// Draining is true if the server gets new requests only when no other server is left.
	Draining bool `json:"draining,omitempty"`
}

// Secret contains either a certificate with its private key, or CA certificates, in PEM format.
type Secret struct {
	Name        string `json:"name"`
	Certificate []byte `json:"certificate,omitempty"`
	Key         []byte `json:"key,omitempty"`
	Authorities []byte `json:"authorities,omitempty"`
}
