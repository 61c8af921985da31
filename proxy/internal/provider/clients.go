// Package provider sends requests to the providers of AIServices.
package provider

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/proxy/internal/tcp"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const (
	connectTimeout = 10 * time.Second
	// connectionAge is how long a connection gets new requests. A busy one would never follow a change in DNS.
	connectionAge = time.Minute
)

// Clients has a Client for each AIService.
type Clients struct {
	// Dial opens the connections that the Guard allows.
	Dial func(ctx context.Context, address string) (net.Conn, error)

	guard               atomic.Pointer[egress.Guard]
	attempts, fallbacks *prometheus.CounterVec

	mu sync.Mutex
	// clients have the Policy of their Filter.
	clients map[string]*Client
}

// NewClients returns Clients that keep requests and answers within a budget. The registry is optional.
func NewClients(guard egress.Guard, registry prometheus.Registerer) *Clients {
	factory := promauto.With(registry)
	c := &Clients{
		attempts: factory.NewCounterVec(prometheus.CounterOpts{
			Name: "gangway_proxy_provider_attempts_total",
			Help: "Number of attempts to call an AIService (NAMESPACE/NAME), by the status code of the provider, or none.",
		}, []string{"aiservice", "code"}),
		fallbacks: factory.NewCounterVec(prometheus.CounterOpts{
			Name: "gangway_proxy_fallbacks_total",
			Help: "Number of requests that an AIService (NAMESPACE/NAME) got because another backend failed.",
		}, []string{"aiservice"}),
	}
	c.guard.Store(&guard)
	c.Dial = tcp.Dialer{Timeout: connectTimeout, LostAfter: tcp.LostAfter, Control: c.control}.Dial
	return c
}

func (c *Clients) control(network, address string, conn syscall.RawConn) error {
	return c.guard.Load().Control(network, address, conn)
}

// setClusterRanges applies to new connections, and so to all requests after connectionAge.
func (c *Clients) setClusterRanges(t *routing.Table) {
	guard := egress.Guard{Private: c.guard.Load().Private}
	for _, f := range t.Filters {
		if f.Name == egress.ClusterFilter && json.Unmarshal(f.Config, &guard.Cluster) != nil {
			return // The last ones are better than none.
		}
	}
	c.guard.Store(&guard)
}

// Configure makes the Clients those of a Table. Open requests continue.
func (c *Clients) Configure(t *routing.Table) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.setClusterRanges(t)
	next := map[string]*Client{}
	for _, f := range t.Filters {
		if old := c.clients[f.Policy]; old != nil && old.filter == f {
			next[f.Policy] = old
		} else if f.Name == aiservice.Filter {
			if client := c.newClient(f); client != nil {
				next[f.Policy] = client
			}
		}
	}
	for policy, old := range c.clients {
		if next[policy] != old {
			old.connections(time.Now()).CloseIdleConnections()
		}
		if next[policy] == nil {
			c.attempts.DeletePartialMatch(prometheus.Labels{"aiservice": old.name})
			c.fallbacks.DeleteLabelValues(old.name)
		}
	}
	c.clients = next
}

// Get returns the latest Client for the AIService of a Filter, or nil if there is no valid one.
func (c *Clients) Get(f *routing.Filter) *Client {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.clients[f.Policy]
}

// Client calls one provider.
type Client struct {
	aiservice.Config
	// Fallbacks counts the requests that it gets as a reserve.
	Fallbacks prometheus.Counter

	clients *Clients
	filter  *routing.Filter
	name    string
	base    *url.URL
	roots   *x509.CertPool

	mu        sync.Mutex
	transport *http.Transport
	renewAt   time.Time
}

// newClient returns nil for a configuration that it cannot read.
func (c *Clients) newClient(f *routing.Filter) *Client {
	client := &Client{clients: c, filter: f}
	err := json.Unmarshal(f.Config, &client.Config)
	if err == nil {
		client.base, err = url.Parse(client.URL)
	}
	if err != nil {
		return nil
	}
	if len(client.Authorities) > 0 {
		client.roots = x509.NewCertPool()
		client.roots.AppendCertsFromPEM(client.Authorities)
	}
	_, client.name, _ = strings.Cut(f.Policy, "/")
	client.Fallbacks = c.fallbacks.WithLabelValues(client.name)
	c.attempts.WithLabelValues(client.name, "none")
	return client
}

// Host returns that of the endpoint.
func (c *Client) Host() string { return c.base.Host }

// connections returns the transport for new requests. It uses no proxy, behind which the Guard would see no address.
func (c *Client) connections(now time.Time) *http.Transport {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now.Before(c.renewAt) {
		return c.transport
	}
	if c.transport != nil {
		go c.transport.CloseIdleConnections()
	}
	c.renewAt = now.Add(connectionAge)
	c.transport = &http.Transport{
		DialContext:            func(ctx context.Context, _, address string) (net.Conn, error) { return c.clients.Dial(ctx, address) },
		TLSClientConfig:        &tls.Config{RootCAs: c.roots, MinVersion: tls.VersionTLS12},
		TLSHandshakeTimeout:    connectTimeout,
		ForceAttemptHTTP2:      true,
		DisableCompression:     true,
		MaxIdleConnsPerHost:    256,
		IdleConnTimeout:        connectionAge / 2,
		MaxResponseHeaderBytes: 64 << 10,
	}
	return c.transport
}
