// Package upstream sends requests to the servers of clusters.
//
// Deprecated: use package proxy. This package forwards the released names to the data plane's internal package, whose types
// also carry a request's queue, trace and prefill, and so must be free to change.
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
	// ErrNoServer says that a Cluster has no servers.
	ErrNoServer = upstream.ErrNoServer
	// ErrOverloaded says that a Cluster has as many open requests as its circuit breaker allows.
	ErrOverloaded = upstream.ErrOverloaded
)

// Metrics are those of all Clusters.
type Metrics struct{ inner *upstream.Metrics }

// NewMetrics returns Metrics, and registers them if registry is not nil.
func NewMetrics(registry prometheus.Registerer) *Metrics {
	return &Metrics{upstream.NewMetrics(registry)}
}

// Cluster sends requests to its servers. It does not change.
type Cluster struct{ inner *upstream.Cluster }

// Clusters returns the clusters of a Table by name. Those of last keep their connections and what is known of their servers.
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

// HTTP2 reports whether the servers get requests with HTTP/2.
func (c *Cluster) HTTP2() bool { return c.inner.HTTP2() }

// Model reports whether the servers are those of a model.
func (c *Cluster) Model() bool { return c.inner.Model() }

// UsesPrompts reports whether Attempts.Prompt makes a difference.
func (c *Cluster) UsesPrompts() bool { return c.inner.Picker().UsesPrompts() }

// Serves reports whether a server of the Cluster has this address.
func (c *Cluster) Serves(address string) bool { return c.inner.Serves(address) }

// Continues reports whether the server of a session, see Attempts.SessionServer, is healthy and stays in the Cluster.
func (c *Cluster) Continues(sessionServer uint64) bool {
	return c.inner.Picker().Continues(sessionServer)
}

// RoundTrip sends a request. If no connection to a server can be opened, it tries the others.
func (c *Cluster) RoundTrip(r *http.Request) (*http.Response, error) {
	return c.Attempts().RoundTrip(r)
}

// Attempts returns a transport for one request that is sent several times: to another server each time, until all had it.
func (c *Cluster) Attempts() *Attempts { return &Attempts{cluster: c.inner} }

// Attempts sends one request several times.
type Attempts struct {
	// Preferred are the addresses of the servers that get the request first.
	Preferred []string
	// SessionServer is the hash of the address of a server that gets the request even before those, while it is healthy.
	SessionServer uint64
	// Key is the hash for consistent hashing. 0: none.
	Key uint64
	// Prompt is for prefix-aware picking. Without it, the server with the fewest open requests is chosen.
	Prompt *prefix.Prompt
	// Informational gets the responses with a status of 1xx while RoundTrip runs. Optional.
	Informational func(status int, header http.Header)

	cluster  *upstream.Cluster
	delivery upstream.Delivery
}

// MoveTo sends the further attempts to a later version of the Cluster.
func (a *Attempts) MoveTo(c *Cluster) { a.cluster = c.inner }

// Made returns the number of attempts so far, and the address of the server of the last one.
func (a *Attempts) Made() (count int, last string) { return a.delivery.Sent() }

// RoundTrip implements http.RoundTripper. The caller closes the body of the request.
func (a *Attempts) RoundTrip(r *http.Request) (*http.Response, error) {
	return a.delivery.Send(a.cluster, upstream.Request{
		Operation: new(inference.Of(r.Method, r.URL.EscapedPath())),
		Affinity:  balancer.Affinity{Session: a.SessionServer, Key: a.Key, Prompt: a.Prompt},
		Preferred: a.Preferred, Informational: a.Informational,
	}, r)
}

// Connection is a connection to a server. Until it is closed, it counts as an open request.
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

// Connect opens a connection to a server. If that is not possible, it tries others, up to this number of attempts.
func (c *Cluster) Connect(ctx context.Context, attempts int) (*Connection, error) {
	return c.ConnectClient(ctx, "", attempts)
}

// ConnectClient is Connect with the address of the client, which is the key for consistent hashing.
func (c *Cluster) ConnectClient(ctx context.Context, client string, attempts int) (*Connection, error) {
	return wrapConnection(c.inner.ConnectClient(ctx, client, attempts))
}

// Session returns a socket for datagrams to a server.
func (c *Cluster) Session() (*Connection, error) { return c.ClientSession("") }

// ClientSession is Session with the address of the client, which is the key for consistent hashing.
func (c *Cluster) ClientSession(client string) (*Connection, error) {
	return wrapConnection(c.inner.ClientSession(client))
}

// Refused reports that the server does not accept datagrams.
func (c *Connection) Refused() { c.inner.Refused() }

// Close implements net.Conn.
func (c *Connection) Close() error {
	closing := *c.inner
	closing.Conn = c.Conn // The program may have wrapped it.
	return closing.Close()
}
