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

// Options configures a Proxy. The zero value is valid.
type Options struct {
	// Listen opens a TCP listening address. Default: net.Listen.
	Listen func(address string) (net.Listener, error)
	// ListenUDP opens a UDP listening address. Default: net.ListenUDP.
	ListenUDP func(address string) (*net.UDPConn, error)
	// DrainTimeout is how long open requests may continue after their listener was removed. Default: 10 min.
	DrainTimeout time.Duration
	// BodyTimeout is how long a client may stall while it sends a request or reads a response. Default: 1 min.
	BodyTimeout time.Duration
	// PickerTimeout is how long an endpoint picker may take to select a server. Default: no limit, as long as the
	// endpoint picker is alive.
	PickerTimeout time.Duration
	// ErrorLog receives the connection errors that net/http logs. Default: the standard logger.
	ErrorLog *log.Logger
	Log      logr.Logger
	// AccessLog and Registry are optional.
	AccessLog *AccessLog
	Registry  prometheus.Registerer
	// AuditLog is nil unless prompts and responses are recorded. gangway-proxy sets it from its flags.
	AuditLog *auditlog.Settings

	// UpstreamIdleTimeout is how long an idle connection to a server stays open, unless its backend cluster sets its
	// own timeout. Default: 4 s.
	UpstreamIdleTimeout time.Duration
	// AllowedPrivateRanges lists the private address ranges in which the proxy may connect to model providers.
	AllowedPrivateRanges []netip.Prefix

	// TrustedHops is the number of proxies in front of this proxy whose X-Forwarded headers are trusted.
	TrustedHops int
	// TrustedRanges lists the address ranges of the trusted proxies in front of this proxy.
	TrustedRanges []netip.Prefix
	// ProxyProtocol requires a PROXY protocol header on connections from TrustedRanges, or on all connections if
	// TrustedRanges is empty.
	ProxyProtocol bool

	// MaxHeaderSize limits the bytes in the request line and the headers. Default: 60 KiB, as in Envoy.
	MaxHeaderSize int
	// MaxBodySize is the maximum size of a request body in bytes. Default: no limit.
	MaxBodySize int64
	// MaxBufferedBodySize limits the size of one request body that is buffered in memory, and BodyBufferBudget limits
	// the total. Defaults: 32 MiB and 256 MiB.
	MaxBufferedBodySize, BodyBufferBudget int64
	// MaxConnections limits the number of open client connections, and separately the number of open requests. Default:
	// 50,000.
	MaxConnections int

	// RateLimitStore is the URL of a Valkey or Redis server that holds the counters of TokenPolicies. Default: each
	// proxy Pod counts in its own memory.
	RateLimitStore string
	// RateLimitStoreCredentials is a directory with the credentials for RateLimitStore. It can contain the files
	// username, password, ca.crt, tls.crt and tls.key.
	RateLimitStoreCredentials string

	// ControlPlane is asked for an issuer's current keys when a token is signed with a key that the configuration
	// lacks. Node identifies this proxy Pod in that request. If ControlPlane is nil, the token is rejected immediately.
	ControlPlane grpc.ClientConnInterface
	Node         string

	// TestHooks lets the simulation control the proxy. It is zero in production.
	TestHooks testhooks.Settings

	// reservationWait lets a test replace the default of tokenlimit.Capacity.ReservationWait.
	reservationWait time.Duration
	// lastRequestWait lets a test replace defaultLastRequestWait.
	lastRequestWait time.Duration
	// listIsolationTime lets a test replace requestquarantine.IsolationTime for prompt lists.
	listIsolationTime time.Duration
	// minWatchPeriod lets a test replace health.MinWatchPeriod.
	minWatchPeriod time.Duration
}

// WithDefaults returns a copy of the Options in which unset limits and timeouts have their default values.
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
