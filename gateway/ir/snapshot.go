// Package ir has the configuration of a Gateway's data planes in a form that depends neither on Kubernetes nor on
// a protocol. gateway/translate makes it of Gateway API resources, and gateway/xds makes xDS resources of it.
//
// Equal resources give equal values: lists have the order of the resource that they are made of, or are sorted.
package ir

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// AdminPort is where data planes serve their probes and metrics. Listeners cannot use it.
const AdminPort = 18083

// Snapshot is the configuration of the data planes of one Gateway.
type Snapshot struct {
	Gateway types.NamespacedName `json:"gateway"`
	// Listeners are sorted with Compare. Each has a port of its own, but UDP and TCP can share one.
	Listeners []Listener `json:"listeners,omitempty"`
	// Tables, Backends, Endpoints and Secrets are sorted by name. Each is used by a Listener, a Route or a Backend.
	Tables    []RouteTable `json:"tables,omitempty"`
	Backends  []Backend    `json:"backends,omitempty"`
	Endpoints []Endpoints  `json:"endpoints,omitempty"`
	Secrets   []Secret     `json:"secrets,omitempty"`
	// ClientCertificate is the name of the Secret that data planes present to Backends with TLS. Empty: none.
	ClientCertificate string `json:"clientCertificate,omitempty"`
	// Filters are sorted by name and policy.
	Filters []Filter `json:"filters,omitempty"`
}

// Listener accepts connections on one port. The listeners of a Gateway that share a port are one Listener.
type Listener struct {
	Port int32 `json:"port"`
	// UDP listeners forward datagrams, and have one Chain with Backends.
	UDP bool `json:"udp,omitempty"`
	// Chains handle the connections. Without TLS there is one.
	Chains []Chain `json:"chains"`
}

// Compare sorts by port, and TCP before UDP.
func (l *Listener) Compare(other *Listener) int {
	protocol := func(l *Listener) int {
		if l.UDP {
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(l.Port, other.Port), cmp.Compare(protocol(l), protocol(other)))
}

// Chain handles the connections of a Listener with one of its server names: it forwards them to Backends, or selects a
// Route for each HTTP request with a RouteTable.
type Chain struct {
	// ServerNames are the host names of the TLS handshake: exact, or with a wildcard such as *.example.com. Empty:
	// all others.
	ServerNames []string `json:"serverNames,omitempty"`
	// Secrets are the names of the certificates. Empty: TLS is not terminated.
	Secrets []string `json:"secrets,omitempty"`
	// Passthrough: the connections have TLS, which the Backends terminate. Others are closed. Chains with and without
	// Passthrough, with a Table and without one, can share a Listener: the most specific of the ServerNames decides.
	Passthrough bool `json:"passthrough,omitempty"`
	// ClientValidation says which certificates clients need. nil: none.
	ClientValidation *ClientValidation `json:"clientValidation,omitempty"`
	// Table is the name of the RouteTable for HTTP.
	Table string `json:"table,omitempty"`
	// Backends get the connections if there is no Table. Without a Backend, they are closed.
	Backends []WeightedBackend `json:"backends,omitempty"`
}

// ClientValidation says how the certificates of clients are validated.
type ClientValidation struct {
	// Authorities is the name of a Secret with Authorities.
	Authorities string `json:"authorities"`
	// Optional: clients without a valid certificate are accepted, too.
	Optional bool `json:"optional,omitempty"`
}

// RouteTable selects the Route of a request.
type RouteTable struct {
	Name string `json:"name"`
	// Hosts are sorted by Domain. The most specific one applies, and no other, even if none of its Routes matches.
	Hosts []Host `json:"hosts,omitempty"`
}

// Host has the Routes of a host name.
type Host struct {
	// Domain is a host name without a port, with a wildcard such as *.example.com, or *.
	Domain string `json:"domain"`
	// Routes are in the order of their precedence: the first one that matches applies.
	Routes []*Route `json:"routes"`
}

// Route is one match of a rule of an HTTPRoute or GRPCRoute.
type Route struct {
	// Name is NAMESPACE/NAME/RULE/MATCH, for logs and metrics.
	Name  string `json:"name"`
	Match Match  `json:"match"`
	// RequestHeaders and ResponseHeaders change the headers.
	RequestHeaders  *HeaderChanges `json:"requestHeaders,omitempty"`
	ResponseHeaders *HeaderChanges `json:"responseHeaders,omitempty"`
	// At most one of Redirect, Status and Backends is set.
	Redirect *Redirect `json:"redirect,omitempty"`
	// Status is a fixed response, for example 500 if no backend is valid, or 503 for gRPC, whose clients get UNAVAILABLE.
	Status   int               `json:"status,omitempty"`
	Backends []WeightedBackend `json:"backends,omitempty"`
	Rewrite  *Rewrite          `json:"rewrite,omitempty"`
	Mirrors  []Mirror          `json:"mirrors,omitempty"`
	// RequestTimeout limits the whole request, BackendTimeout each attempt. 0: no limit.
	RequestTimeout time.Duration `json:"requestTimeout,omitempty"`
	BackendTimeout time.Duration `json:"backendTimeout,omitempty"`
	Retry          *Retry        `json:"retry,omitempty"`
	CORS           *CORS         `json:"cors,omitempty"`
	// Session has precedence over those of the Backends.
	Session *balancing.Session `json:"session,omitempty"`
	// Filters are those of the policies of the Gateway, the listener, the route and the rule, in this order.
	Filters []FilterRef `json:"filters,omitempty"`
	// Closed names a policy that cannot be enforced. Then all requests get status 503, whatever the other fields say.
	Closed string `json:"closed,omitempty"`
}

// Retry repeats requests that failed.
type Retry struct {
	// Attempts is how often a request is repeated.
	Attempts int `json:"attempts"`
	// Statuses are the status codes of responses after which a request is repeated. It is also repeated after errors of
	// the connection and after the BackendTimeout.
	Statuses []int `json:"statuses,omitempty"`
	// Backoff is the minimum time between two attempts.
	Backoff time.Duration `json:"backoff,omitempty"`
}

// CORS allows web pages of other origins to send requests. Browsers ask for it with preflight requests, which the data
// plane answers. * in a list allows all values.
type CORS struct {
	// AllowOrigins have the form SCHEME://HOST[:PORT]. The host can begin with a wildcard.
	AllowOrigins     []string      `json:"allowOrigins,omitempty"`
	AllowMethods     []string      `json:"allowMethods,omitempty"`
	AllowHeaders     []string      `json:"allowHeaders,omitempty"`
	ExposeHeaders    []string      `json:"exposeHeaders,omitempty"`
	AllowCredentials bool          `json:"allowCredentials,omitempty"`
	MaxAge           time.Duration `json:"maxAge,omitempty"`
}

// MatchKind says how a Value is compared.
type MatchKind string

const (
	// Exact compares the complete value.
	Exact MatchKind = "Exact"
	// Prefix compares complete elements of a path: /v1 matches /v1 and /v1/models, but not /v10.
	Prefix MatchKind = "Prefix"
	// Regex has the syntax of RE2 and matches the complete value.
	Regex MatchKind = "Regex"
)

// Value is the condition for a path, a header or a query parameter.
type Value struct {
	Kind  MatchKind `json:"kind"`
	Value string    `json:"value"`
}

// NamedValue is the condition for a header or a query parameter. Headers have lower-case names.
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

// Header is a header with its value.
type Header struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// HeaderChanges are applied in the order of the fields.
type HeaderChanges struct {
	Set    []Header `json:"set,omitempty"`
	Add    []Header `json:"add,omitempty"`
	Remove []string `json:"remove,omitempty"`
}

// PathChange replaces the path, or the prefix that the Match compares. One field is set. It starts with a slash.
// Prefix does not end with one, unless it is / itself: then /v1/models with the prefix /v1 becomes /models.
type PathChange struct {
	Full   *string `json:"full,omitempty"`
	Prefix *string `json:"prefix,omitempty"`
}

// Redirect is the response to all requests of a Route. Empty fields keep what the request has.
type Redirect struct {
	Scheme string      `json:"scheme,omitempty"`
	Host   string      `json:"host,omitempty"`
	Port   int32       `json:"port,omitempty"`
	Path   *PathChange `json:"path,omitempty"`
	Status int         `json:"status"`
}

// Rewrite changes the request for the backends.
type Rewrite struct {
	Host string      `json:"host,omitempty"`
	Path *PathChange `json:"path,omitempty"`
}

// WeightedBackend gets requests in proportion to its Weight. An AIService that is a reserve has the Weight 0.
type WeightedBackend struct {
	// Backend is the name of a Backend. Empty: the reference is not valid, and its share of the requests fails with
	// status 500, and its share of connections is closed.
	Backend string `json:"backend,omitempty"`
	Weight  uint32 `json:"weight"`
	// These apply to the requests of this backend, after those of the Route.
	RequestHeaders  *HeaderChanges `json:"requestHeaders,omitempty"`
	ResponseHeaders *HeaderChanges `json:"responseHeaders,omitempty"`
	// Picker selects a server of the Backend, which has the field Picked. nil: the one with the fewest open requests.
	Picker *Picker `json:"picker,omitempty"`
}

// Picker is an endpoint picker of the Inference Extension.
type Picker struct {
	// Backend is the name of the Backend with the picker.
	Backend string `json:"backend"`
	// FailOpen: without an answer, requests are handled as if there were no Picker. Otherwise they fail with status 503.
	FailOpen bool `json:"failOpen,omitempty"`
}

// Mirror sends copies of requests to a Backend and ignores the responses.
type Mirror struct {
	Backend string `json:"backend"`
	// Numerator and Denominator are the share of the requests.
	Numerator   int32 `json:"numerator"`
	Denominator int32 `json:"denominator"`
}

// Protocol is what a Backend understands.
type Protocol string

const (
	// HTTP1 is HTTP/1.1.
	HTTP1 Protocol = "HTTP1"
	// H2C is HTTP/2, without TLS unless the Backend has it.
	H2C Protocol = "H2C"
	// TCP is for Backends of a Chain.
	TCP Protocol = "TCP"
	// UDP is for Backends of a Chain of a Listener with UDP.
	UDP Protocol = "UDP"
)

// Backend is a group of servers with the same content.
type Backend struct {
	// Name is KIND/NAMESPACE/NAME/PORT, with /PROTOCOL if it is not HTTP1, also of its Endpoints. TCP with TLS has the name
	// KIND/NAMESPACE/NAME/PORT/TCP/TLS.
	Name     string   `json:"name"`
	Protocol Protocol `json:"protocol"`
	// TLS is used for connections to the Backend. nil: no TLS.
	TLS *BackendTLS `json:"tls,omitempty"`
	// Picked: a Picker selects the servers.
	Picked bool `json:"picked,omitempty"`
	// Model: the servers are model servers, whose inference requests have no side effects.
	Model bool `json:"model,omitempty"`
	// Balancing is nil if neither a BackendLBPolicy nor a model's gatewayRef or Pods have anything to say.
	Balancing *balancing.Settings `json:"balancing,omitempty"`
	// Filter is the ID of a Filter for the requests to this Backend, or empty.
	Filter string `json:"filter,omitempty"`
	// ScaleToZero is set if requests wake its model.
	ScaleToZero demand.Settings `json:"scaleToZero,omitzero"`
}

// BackendTLS says how the certificate of a Backend is validated.
type BackendTLS struct {
	// Unverified: all certificates are accepted. Then no other field is set.
	Unverified bool `json:"unverified,omitempty"`
	// ServerName is sent in the TLS handshake. Without SubjectAltNames, the certificate must be valid for it.
	ServerName string `json:"serverName,omitempty"`
	// SubjectAltNames: the certificate must have one of them.
	SubjectAltNames []SubjectAltName `json:"subjectAltNames,omitempty"`
	// Authorities is the name of a Secret with Authorities. Empty: those of the system.
	Authorities string `json:"authorities,omitempty"`
}

// SubjectAltName is a name in a certificate. One field is set.
type SubjectAltName struct {
	Hostname string `json:"hostname,omitempty"`
	URI      string `json:"uri,omitempty"`
}

// Endpoints are the addresses of a Backend. They change often, and are separate for this reason.
type Endpoints struct {
	Backend   string     `json:"backend"`
	Addresses []Endpoint `json:"addresses,omitempty"`
}

// Endpoint is one server.
type Endpoint struct {
	Address string `json:"address"`
	Port    int32  `json:"port"`
	// Draining servers get new requests only if no other server is left.
	Draining bool `json:"draining,omitempty"`
}

// Secret is a certificate with its private key, or certificate authorities, in PEM.
type Secret struct {
	Name        string `json:"name"`
	Certificate []byte `json:"certificate,omitempty"`
	Key         []byte `json:"key,omitempty"`
	Authorities []byte `json:"authorities,omitempty"`
}
