// Package providerclient sends requests to the providers of AIServices.
package providerclient

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const (
	connectTimeout = 10 * time.Second
	// connectionAge is how long a connection is used for new requests. Without this limit, a busy connection would
	// never pick up a DNS change.
	connectionAge = time.Minute
)

// Clients holds a Client for each AIService.
type Clients struct {
	// Dial opens the connections to providers and to the HTTP proxy.
	Dial egress.Dial

	egress   atomic.Pointer[egressConfig]
	attempts *prometheus.CounterVec

	mu sync.Mutex
	// clients holds each Client by the Policy field of its AIService's filter.
	clients map[string]*Client
}

// NewClients returns an empty set of Clients. guard restricts the addresses to which they may connect. registry can be
// nil.
func NewClients(guard egress.Guard, registry prometheus.Registerer) *Clients {
	factory := promauto.With(registry)
	c := &Clients{
		attempts: factory.NewCounterVec(prometheus.CounterOpts{
			Name: "gangway_proxy_provider_attempts_total",
			Help: "Number of attempts to call an AIService (`NAMESPACE/NAME`), by the provider's status code. The `code` label is " +
				"`none` if the provider did not respond.",
		}, []string{"aiservice", "code"}),
	}
	c.egress.Store(&egressConfig{guard: guard})
	c.Dial = func(ctx context.Context, address string, check egress.Control) (net.Conn, error) {
		return tcpconn.Dialer{Timeout: connectTimeout, LostAfter: tcpconn.LostAfter, Control: check}.Dial(ctx, address)
	}
	return c
}

// HTTPProxy returns the corporate HTTP proxy and its certificate authorities from the latest configuration.
func (c *Clients) HTTPProxy() egress.Proxy { return c.egress.Load().proxy }

// Configure creates, replaces and removes Clients to match the AIServices in a routing table. In-flight requests are
// not interrupted.
func (c *Clients) Configure(t *routing.Table) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.egress.Store(c.egress.Load().updatedFor(t))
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

	clients *Clients
	filter  *routing.Filter
	name    string
	base    *url.URL

	mu        sync.Mutex
	transport *egress.Transport
	// egress is the egress configuration for which transport was built.
	egress  *egressConfig
	renewAt time.Time
}

// newClient returns a Client for the AIService in f, or nil if the filter's configuration cannot be parsed.
func (c *Clients) newClient(f *routing.Filter) *Client {
	client := &Client{clients: c, filter: f}
	err := json.Unmarshal(f.Config, &client.Config)
	if err == nil {
		client.base, err = url.Parse(client.URL)
	}
	if err != nil {
		return nil
	}
	_, client.name, _ = strings.Cut(f.Policy, "/")
	c.attempts.WithLabelValues(client.name, "none")
	return client
}

// Host returns the host of the provider's endpoint URL.
func (c *Client) Host() string { return c.base.Host }

// connections returns the transport for new requests. It replaces the transport after connectionAge, and when the
// egress configuration changes.
func (c *Client) connections(now time.Time) *egress.Transport {
	c.mu.Lock()
	defer c.mu.Unlock()
	config := c.clients.egress.Load()
	if now.Before(c.renewAt) && config == c.egress {
		return c.transport
	}
	if c.transport != nil {
		go c.transport.CloseIdleConnections()
	}
	c.renewAt, c.egress = now.Add(connectionAge), config
	options := egress.Options{Guard: config.guard, Proxy: config.proxy, Authorities: string(c.Authorities), Dial: c.clients.Dial}
	c.transport = egress.NewTransport(options, &http.Transport{
		TLSHandshakeTimeout:    connectTimeout,
		ForceAttemptHTTP2:      true,
		DisableCompression:     true,
		MaxIdleConnsPerHost:    256,
		IdleConnTimeout:        connectionAge / 2,
		MaxResponseHeaderBytes: 64 << 10,
	})
	return c.transport
}
