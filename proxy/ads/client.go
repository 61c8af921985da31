// Package ads receives the configuration of a data plane from the control plane, with the delta variant of xDS.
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
	// saveDelay collects changes, so that the file is not written for each of them.
	saveDelay = time.Second
	// maxMessage is the maximum size of a response. The resources of a large Gateway have several MiB.
	maxMessage = 256 << 20
)

// Client keeps the configuration of a data plane up to date.
type Client struct {
	// Node is the name of the data plane: NAMESPACE/GATEWAY/POD.
	Node string
	// Connection is that to the control plane, see Connect.
	Connection *grpc.ClientConn
	// Apply puts resources into force. If it returns an error, they are refused, and the last ones remain in force.
	Apply func(*routing.Resources) error
	// File has the last resources that were accepted, with private keys. They are used after a restart until the control
	// plane responds. Empty: no file.
	File string
	// Failures returns the reasons why listeners do not work, by name. They are reported to the control plane. Optional.
	Failures func() map[string]string
	// Demand returns the states of the models that scale to zero. They are reported at DemandChanged. Optional.
	Demand        func() map[string]string
	DemandChanged <-chan struct{}
	// OnConfigured is called once, when Configured becomes true. It must not block. Optional.
	OnConfigured func()
	Log          logr.Logger
	// Registry is optional.
	Registry prometheus.Registerer

	metrics    *metrics
	current    state
	configured atomic.Bool
}

// Configured says that a complete configuration is in force.
func (c *Client) Configured() bool { return c.configured.Load() }

// Run applies the resources of the File and then those of the control plane, until ctx is done.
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
		// gRPC has a delay of its own between attempts to connect.
		if received || c.Connection.GetState() == connectivity.TransientFailure {
			retry = firstRetry
		}
		select {
		case <-ctx.Done():
		case <-time.After(rand.N(retry)):
		}
	}
}

// stream applies the responses of one stream. received says that there was one.
func (c *Client) stream(ctx context.Context) (received bool, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stream, err := discoveryv3.NewAggregatedDiscoveryServiceClient(c.Connection).DeltaAggregatedResources(ctx)
	if err != nil {
		return false, err
	}
	for _, typeURL := range types {
		if err := stream.Send(&discoveryv3.DeltaDiscoveryRequest{
			Node:    &corev3.Node{Id: c.Node, UserAgentName: "gangway-proxy", ClientFeatures: append(knownfilters.Features(), xds.VirtualHostsFeature)},
			TypeUrl: typeURL, ResourceNamesSubscribe: []string{"*"}, InitialResourceVersions: c.current.versions(typeURL),
		}); err != nil {
			// Recv returns the reason.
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
	reports, ticker := reports{Client: c}, time.NewTicker(reportInterval)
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
			answer := &discoveryv3.DeltaDiscoveryRequest{TypeUrl: r.GetTypeUrl(), ResponseNonce: r.GetNonce()}
			err := c.accept(r)
			c.metrics.update(r.GetTypeUrl(), r.GetSystemVersionInfo(), err)
			if err != nil {
				c.Log.Error(err, "Refused a configuration; the last one remains in force", "type", r.GetTypeUrl(), "version", r.GetSystemVersionInfo())
				answer.ErrorDetail = &statuspb.Status{Code: int32(codes.InvalidArgument), Message: err.Error()}
			} else if save == nil {
				save = time.After(saveDelay)
			}
			if stream.Send(answer) == nil { // Else Recv returns the reason.
				reports.send(ctx)
			}
		}
	}
}

// accept puts the changes of a response into force, or none of them.
func (c *Client) accept(r *discoveryv3.DeltaDiscoveryResponse) error {
	next, err := c.current.change(r)
	if err != nil {
		return err
	}
	if err := c.Apply(next.resources()); err != nil {
		return err
	}
	c.current = next
	// The control plane responds to each type, also without resources.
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
