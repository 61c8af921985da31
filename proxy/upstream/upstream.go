// Package upstream sends requests to the servers of backend clusters.
//
// Deprecated: use package proxy. This package keeps the released API working by forwarding to the proxy's internal
// package. The internal types also carry a request's queue, trace and prefill state, and so must be free to change.
package upstream

import (
	"context"
	"net"
	"net/http"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var (
	// ErrNoServer is returned when a Cluster has no server available for a request.
	ErrNoServer = upstream.ErrNoServer
	// ErrOverloaded is returned when a Cluster already has as many open requests as its circuit breaker allows.
	ErrOverloaded = upstream.ErrOverloaded
)

// Metrics holds the Prometheus metrics that all Clusters share.
type Metrics struct{ inner *upstream.Metrics }

// NewMetrics creates the Metrics, and registers them if registry is not nil.
func NewMetrics(registry prometheus.Registerer) *Metrics {
	return &Metrics{upstream.NewMetrics(registry)}
}

// Cluster sends requests to the servers of one backend. It is immutable.
type Cluster struct{ inner *upstream.Cluster }

// Clusters returns a Cluster for each backend in a Table, by name. The map named last is the previous result, whose
// Clusters pass their connections and the state of their servers on to the new Clusters.
func Clusters(t *routing.Table, last map[string]*Cluster, m *Metrics) map[string]*Cluster {
	if m == nil {
		m = &Metrics{}
	}
	previous := make(map[string]*upstream.Cluster, len(last))
	for name, c := range last {
		previous[name] = c.inner
	}
	clusters := make(map[string]*Cluster, len(t.Clusters))
	for name, c := range upstream.Clusters(t, previous, m.inner) {
		if c == previous[name] {
			clusters[name] = last[name]
		} else {
			clusters[name] = &Cluster{c}
		}
	}
	return clusters
}

// HTTP2 reports whether requests are sent to the servers over HTTP/2.
func (c *Cluster) HTTP2() bool { return c.inner.HTTP2() }

// Model reports whether the servers run a model.
func (c *Cluster) Model() bool { return c.inner.Model() }

// UsesPrompts reports whether the Cluster's load balancer takes Attempts.Prompt into account.
func (c *Cluster) UsesPrompts() bool { return c.inner.Picker().UsesPrompts() }

// Serves reports whether a server of the Cluster has this address.
func (c *Cluster) Serves(address string) bool { return c.inner.Serves(address) }

// Continues reports whether a session can stay on its server, because that server is healthy and is not leaving the
// Cluster. See Attempts.SessionServer.
func (c *Cluster) Continues(sessionServer uint64) bool {
	return c.inner.Picker().Continues(sessionServer)
}

// RoundTrip sends a request to one of the servers. If it cannot connect to that server, it tries the others.
func (c *Cluster) RoundTrip(r *http.Request) (*http.Response, error) {
	return c.Attempts().RoundTrip(r)
}

// Attempts returns a transport for sending one request several times. Each attempt goes to a different server, until
// all servers have been tried.
func (c *Cluster) Attempts() *Attempts { return &Attempts{cluster: c.inner} }

// Attempts is an http.RoundTripper for the repeated attempts of one request. It remembers which servers it has tried.
type Attempts struct {
	// Preferred lists the addresses of the servers to try first.
	Preferred []string
	// SessionServer is the address hash of the server of the request's session. While that server is healthy, it takes
	// precedence even over Preferred.
	SessionServer uint64
	// Key is the hash for consistent hashing, or 0 if there is none.
	Key uint64
	// Prompt is the request's prompt for prefix-aware load balancing. Without it, the server with the fewest open
	// requests is chosen.
	Prompt *prefix.Prompt
	// Informational, if set, is called for each 1xx response that arrives while RoundTrip is running.
	Informational func(status int, header http.Header)

	cluster  *upstream.Cluster
	delivery upstream.Delivery
}

// MoveTo directs the remaining attempts to a newer version of the Cluster.
func (a *Attempts) MoveTo(c *Cluster) { a.cluster = c.inner }

// Made returns the number of attempts so far, and the address of the server that received the last attempt.
func (a *Attempts) Made() (count int, last string) { return a.delivery.Sent() }

// RoundTrip implements http.RoundTripper, except that the caller must close the request's body.
func (a *Attempts) RoundTrip(r *http.Request) (*http.Response, error) {
	return a.delivery.Send(a.cluster, upstream.Request{
		Operation: new(inference.Of(r.Method, r.URL.EscapedPath())),
		Affinity:  balancer.Affinity{Session: a.SessionServer, Key: a.Key, Prompt: a.Prompt},
		Preferred: a.Preferred, Informational: a.Informational,
	}, r)
}

// Connection is a TCP or UDP connection to a server. It counts as an open request until it is closed.
type Connection struct {
	net.Conn
	inner *upstream.Connection
}

func wrapConnection(c *upstream.Connection, err error) (*Connection, error) {
	if err != nil {
		return nil, err
	}
	return &Connection{c.Conn, c}, nil
}

// Connect opens a connection to one of the servers. If that fails, it tries other servers, up to the given total number
// of attempts.
func (c *Cluster) Connect(ctx context.Context, attempts int) (*Connection, error) {
	return c.ConnectClient(ctx, "", attempts)
}

// ConnectClient is like Connect, but uses the client's address as the key for consistent hashing.
func (c *Cluster) ConnectClient(ctx context.Context, client string, attempts int) (*Connection, error) {
	return wrapConnection(c.inner.ConnectClient(ctx, client, attempts))
}

// Session returns a UDP socket that is connected to one of the servers.
func (c *Cluster) Session() (*Connection, error) { return c.ClientSession("") }

// ClientSession is like Session, but uses the client's address as the key for consistent hashing.
func (c *Cluster) ClientSession(client string) (*Connection, error) {
	return wrapConnection(c.inner.ClientSession(client))
}

// Refused records that the server does not accept datagrams.
func (c *Connection) Refused() { c.inner.Refused() }

// Close closes the connection and stops counting it as an open request.
func (c *Connection) Close() error {
	closing := *c.inner
	closing.Conn = c.Conn // The caller may have replaced Conn with a wrapper.
	return closing.Close()
}
