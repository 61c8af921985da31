package proxy

import (
	"cmp"
	"log"
	"net"
	"net/netip"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/proxy/internal/testhooks"
	"github.com/gangway-serving/gangway/proxy/internal/transport/http1"
)

// Options of a Proxy.
type Options struct {
	// Listen opens an address. Default: net.Listen for TCP.
	Listen func(address string) (net.Listener, error)
	// ListenUDP opens an address for datagrams. Default: net.ListenUDP.
	ListenUDP func(address string) (*net.UDPConn, error)
	// DrainTimeout is how long open requests may continue after their listener was removed. Default: 10 min.
	DrainTimeout time.Duration
	// BodyTimeout is how long a client may stall while it sends a request or reads a response. Default: 1 min.
	BodyTimeout time.Duration
	// PickerTimeout is how long an endpoint picker may take to select a server. Default: any time, while it is alive.
	PickerTimeout time.Duration
	// ErrorLog gets the errors of connections. Default: the standard logger.
	ErrorLog *log.Logger
	Log      logr.Logger
	// AccessLog and Registry are optional.
	AccessLog *AccessLog
	Registry  prometheus.Registerer
	// AuditLog is nil unless prompts and responses are recorded. gangway-proxy sets it from its flags.
	AuditLog *auditlog.Settings

	// UpstreamIdleTimeout closes connections to servers without requests, unless their cluster has its own. Default: 4 s.
	UpstreamIdleTimeout time.Duration
	// AllowedPrivateRanges have the private addresses that providers of models may have.
	AllowedPrivateRanges []netip.Prefix

	// TrustedHops is the number of proxies before this one whose X-Forwarded headers are believed.
	TrustedHops int
	// TrustedRanges have the addresses of such proxies.
	TrustedRanges []netip.Prefix
	// ProxyProtocol requires a PROXY header on the connections from the TrustedRanges, or on all if there are none.
	ProxyProtocol bool

	// MaxHeaderSize limits the bytes in the request line and the headers. Default: 60 KiB, as in Envoy.
	MaxHeaderSize int
	// MaxBodySize limits the bytes in the body of a request. Default: no limit.
	MaxBodySize int64
	// MaxBufferedBodySize limits a body that is kept in memory, and BodyBufferBudget all. Defaults: 32 MiB and 256 MiB.
	MaxBufferedBodySize, BodyBufferBudget int64
	// MaxConnections limits the open connections of clients, and also the open requests. Default: 50,000.
	MaxConnections int

	// RateLimitStore is the URL of a Valkey or Redis server for the counters of TokenPolicies. Default: they are local.
	RateLimitStore string
	// RateLimitStoreCredentials is a directory that can have the files username, password, ca.crt, tls.crt and tls.key.
	RateLimitStoreCredentials string

	// ControlPlane is asked, in the name of the Node, when a token has a key that the configuration lacks. Without it, such a token
	// is refused at once.
	ControlPlane grpc.ClientConnInterface
	Node         string

	// reservationWait lets a test replace the default of tokenlimit.Capacity.ReservationWait.
	reservationWait time.Duration
	// lastRequestWait lets a test replace defaultLastRequestWait.
	lastRequestWait time.Duration
	// listTrialTime lets a test replace requestquarantine.IsolationTime for lists of prompts.
	listTrialTime time.Duration
	// minWatchPeriod lets a test replace health.MinWatchPeriod.
	minWatchPeriod  time.Duration
	testHooksOption //nolint:unused // Package testhooks calls its method through an interface.
}

// testHooksOption keeps the name of the embedded field unexported.
type testHooksOption = testhooks.Option //nolint:unused // Options embeds it.

// WithDefaults returns the Options with the default in each limit that is not set.
func (o Options) WithDefaults() Options {
	o.DrainTimeout = cmp.Or(o.DrainTimeout, 10*time.Minute)
	o.BodyTimeout = cmp.Or(o.BodyTimeout, time.Minute)
	o.UpstreamIdleTimeout = cmp.Or(o.UpstreamIdleTimeout, http1.DefaultIdleTimeout)
	o.MaxHeaderSize = cmp.Or(o.MaxHeaderSize, 60<<10)
	o.MaxBufferedBodySize = cmp.Or(o.MaxBufferedBodySize, 32<<20)
	o.BodyBufferBudget = cmp.Or(o.BodyBufferBudget, 256<<20)
	o.MaxConnections = cmp.Or(o.MaxConnections, 50_000)
	return o
}
