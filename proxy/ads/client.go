// Package ads is the proxy's client for the xDS Aggregated Discovery Service (delta variant). It receives the
// configuration from the control plane, saves it so that the proxy can restart while the control plane is down, and
// reports the proxy's state back.
package ads

import (
	"context"
	"math/rand/v2"
	"sync/atomic"
	"time"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	statuspb "google.golang.org/genproto/googleapis/rpc/status"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const (
	firstRetry = time.Second
	maxRetry   = 10 * time.Second
	// saveDelay is how long changes are batched, so that the configuration file is not rewritten for each change.
	saveDelay = time.Second
	// maxMessage is the maximum size of a response in bytes. A large Gateway's resources take several MiB.
	maxMessage = 256 << 20
)

// Client keeps a proxy Pod's configuration in sync with the control plane.
type Client struct {
	// Node identifies the proxy Pod, as NAMESPACE/GATEWAY/POD.
	Node string
	// Connection is the connection to the control plane. See Connect.
	Connection *grpc.ClientConn
	// Apply activates a set of resources. If it returns an error, the resources are rejected, and the previous ones
	// stay active.
	Apply func(*routing.Resources) error
	// File is the path at which the last accepted resources are saved, including private keys. After a restart, they
	// are used until the control plane responds. If File is empty, nothing is saved.
	File string
	// Failures returns an error message for each failed listener, by name. The messages are reported to the control
	// plane. Optional.
	Failures func() map[string]string
	// Demand returns the state of each model that can scale to zero. The states are reported to the control plane when
	// DemandChanged is signaled. Optional.
	Demand        func() map[string]string
	DemandChanged <-chan struct{}
	// OnConfigured is called once, when Configured becomes true. It must not block. Optional.
	OnConfigured func()
	Log          logr.Logger
	// Registry receives the client's metrics. Optional.
	Registry prometheus.Registerer

	metrics    *metrics
	current    state
	configured atomic.Bool
}

// Configured reports whether a complete configuration has been applied.
func (c *Client) Configured() bool { return c.configured.Load() }

// Run applies the resources saved in File, and then the updates from the control plane, until ctx is done. It
// reconnects after failures.
func (c *Client) Run(ctx context.Context) {
	c.metrics = newMetrics(c.Registry)
	c.load()
	lastReason := ""
	for retry := firstRetry; ctx.Err() == nil; retry = min(2*retry, maxRetry) {
		received, err := c.stream(ctx)
		if ctx.Err() != nil {
			return
		}
		if reason := status.Convert(err).Message(); received || reason != lastReason {
			c.Log.Info("No connection to the control plane; the last configuration remains in force", "reason", reason)
			lastReason = reason
		}
		// Do not back off after a response was received, or while gRPC applies its own backoff between connection
		// attempts.
		if received || c.Connection.GetState() == connectivity.TransientFailure {
			retry = firstRetry
		}
		select {
		case <-ctx.Done():
		case <-time.After(rand.N(retry)):
		}
	}
}

// stream opens one ADS stream, and applies its responses until the stream fails or ctx is done. received is true if at
// least one response arrived.
func (c *Client) stream(ctx context.Context) (received bool, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stream, err := discoveryv3.NewAggregatedDiscoveryServiceClient(c.Connection).DeltaAggregatedResources(ctx)
	if err != nil {
		return false, err
	}
	for _, typeURL := range types {
		if err := stream.Send(&discoveryv3.DeltaDiscoveryRequest{
			Node:    &corev3.Node{Id: c.Node, UserAgentName: xds.ProxyUserAgent, ClientFeatures: knownfilters.Features()},
			TypeUrl: typeURL, ResourceNamesSubscribe: []string{"*"}, InitialResourceVersions: c.current.versions(typeURL),
		}); err != nil {
			// Recv returns the reason for the failure.
			break
		}
	}
	responses, ended := make(chan *discoveryv3.DeltaDiscoveryResponse), make(chan error, 1)
	go func() {
		for {
			r, err := stream.Recv()
			if err != nil {
				ended <- err
				return
			}
			select {
			case responses <- r:
			case <-ctx.Done():
				return
			}
		}
	}()
	reports, ticker := reporter{Client: c}, time.NewTicker(reportInterval)
	defer ticker.Stop()
	defer c.metrics.setDisconnected()
	var save <-chan time.Time
	defer func() {
		if save != nil {
			c.save()
		}
	}()
	for {
		select {
		case <-ctx.Done():
			return received, ctx.Err()
		case err := <-ended:
			return received, err
		case <-save:
			save = nil
			c.save()
		case <-ticker.C:
			if received {
				reports.send(ctx)
			}
		case <-c.DemandChanged:
			if received {
				reports.send(ctx)
			}
		case r := <-responses:
			if !received {
				received = true
				c.metrics.setConnected()
				c.Log.Info("Receives the configuration from the control plane")
			}
			ack := &discoveryv3.DeltaDiscoveryRequest{TypeUrl: r.GetTypeUrl(), ResponseNonce: r.GetNonce()}
			err := c.accept(r)
			c.metrics.update(r.GetTypeUrl(), r.GetSystemVersionInfo(), err)
			if err != nil {
				c.Log.Error(err, "Refused a configuration; the last one remains in force", "type", r.GetTypeUrl(), "version", r.GetSystemVersionInfo())
				ack.ErrorDetail = &statuspb.Status{Code: int32(codes.InvalidArgument), Message: err.Error()}
			} else if save == nil {
				save = time.After(saveDelay)
			}
			if stream.Send(ack) == nil { // If Send fails, Recv returns the reason.
				reports.send(ctx)
			}
		}
	}
}

// accept applies either all the changes in a response, or none of them.
func (c *Client) accept(r *discoveryv3.DeltaDiscoveryResponse) error {
	next, err := c.current.change(r)
	if err != nil {
		return err
	}
	if err := c.Apply(next.resources()); err != nil {
		return err
	}
	c.current = next
	// The configuration is complete once every type has had a response. The control plane responds even for a type
	// without resources.
	if len(next) == len(types) {
		c.setConfigured()
	}
	return nil
}

func (c *Client) setConfigured() {
	if !c.configured.Swap(true) && c.OnConfigured != nil {
		c.OnConfigured()
	}
}
