// Package endpointpicker is the middleware that lets an external endpoint picker of the Gateway API Inference Extension
// select a request's server. It calls the picker over Envoy's ext_proc gRPC protocol.
package endpointpicker

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/resolver"
	"google.golang.org/grpc/resolver/manual"

	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Clients keeps a gRPC connection to each endpoint picker that has been called.
type Clients struct {
	timeout time.Duration

	mu      sync.Mutex
	table   *routing.Table
	clients map[string]*client
}

// NewClients returns Clients that wait up to timeout for a picker to select a server. If timeout is 0, they wait as
// long as the picker is alive.
func NewClients(timeout time.Duration) *Clients {
	return &Clients{timeout: timeout, table: &routing.Table{}, clients: map[string]*client{}}
}

// Configure updates the backend clusters in which pickers can be reached. If a cluster was removed or its settings
// changed, its connection is closed after its last call.
func (c *Clients) Configure(t *routing.Table) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.table = t
	for name, old := range c.clients {
		if settings := t.Clusters[name]; settings == nil || *settings != *old.settings {
			delete(c.clients, name)
			go old.close()
		} else if endpoints := t.Endpoints[settings.Service]; endpoints != old.endpoints {
			old.endpoints = endpoints
			old.resolver.UpdateState(resolve(endpoints))
		}
	}
}

// get returns the gRPC connection to the picker in a backend cluster. The connection stays open at least until ctx
// ends.
func (c *Clients) get(ctx context.Context, cluster string) (*grpc.ClientConn, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	found := c.clients[cluster]
	if found == nil {
		settings := c.table.Clusters[cluster]
		if settings == nil {
			return nil, fmt.Errorf("the cluster %q does not exist", cluster)
		}
		var err error
		found, err = newClient(settings, c.table.Endpoints[settings.Service])
		if err != nil {
			return nil, err
		}
		c.clients[cluster] = found
	}
	found.calls.Add(1)
	context.AfterFunc(ctx, found.calls.Done)
	return found.conn, nil
}

type client struct {
	settings  *routing.Cluster
	endpoints *routing.Endpoints
	resolver  *manual.Resolver
	conn      *grpc.ClientConn
	calls     sync.WaitGroup
}

func newClient(settings *routing.Cluster, endpoints *routing.Endpoints) (*client, error) {
	c := &client{settings: settings, endpoints: endpoints, resolver: manual.NewBuilderWithScheme("gangway")}
	c.resolver.InitialState(resolve(endpoints))
	security, name := insecure.NewCredentials(), "picker"
	if settings.TLS != nil {
		security, name = credentials.NewTLS(settings.TLS), cmp.Or(settings.TLS.ServerName, name)
	}
	// Shorten the backoff. Requests fail between connection attempts, which gRPC would space up to two minutes apart by
	// default.
	delays := backoff.DefaultConfig
	delays.BaseDelay, delays.MaxDelay = 50*time.Millisecond, time.Second
	var err error
	c.conn, err = grpc.NewClient("gangway:///"+name,
		grpc.WithResolvers(c.resolver),
		grpc.WithTransportCredentials(security),
		grpc.WithContextDialer(tcpconn.Dialer{LostAfter: tcpconn.LostAfter}.Dial),
		grpc.WithConnectParams(grpc.ConnectParams{Backoff: delays, MinConnectTimeout: settings.ConnectTimeout}),
		grpc.WithDefaultServiceConfig(`{"loadBalancingConfig": [{"round_robin": {}}]}`),
	)
	return c, err
}

func (c *client) close() {
	c.calls.Wait()
	_ = c.conn.Close() // Close fails only if it is called twice.
}

// resolve returns the addresses of a picker's ready servers for gRPC. If no server is ready, it returns the draining
// servers.
func resolve(e *routing.Endpoints) resolver.State {
	if e == nil {
		return resolver.State{}
	}
	var ready, all []resolver.Endpoint
	for _, s := range e.Servers {
		endpoint := resolver.Endpoint{Addresses: []resolver.Address{{Addr: s.Address}}}
		all = append(all, endpoint)
		if !s.Draining {
			ready = append(ready, endpoint)
		}
	}
	if len(ready) == 0 {
		ready = all
	}
	return resolver.State{Endpoints: ready}
}
