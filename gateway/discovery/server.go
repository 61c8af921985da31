// Package discovery is the xDS server that sends configuration to the proxy Pods of Gateways. It implements the
// aggregated discovery service (ADS) in both the state-of-the-world and the delta variant.
//
// It uses only the types and the subscription logic of go-control-plane. That library's server removes backends before
// the routes that use them have changed, has no timeout for acknowledgements, and holds a lock while it waits for a
// slow proxy Pod.
//
// Each virtual host is a separate resource (VHDS), so that a changed route is not sent along with thousands of others.
// Virtual hosts are sent before their listener, so a new proxy Pod never responds with 404 for them. Envoy and gRPC
// clients receive complete route tables instead.
package discovery

import (
	"context"
	"errors"
	"sync"
	"time"

	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc/codes"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/internal/wire/jwks"
)

const (
	// sendTimeout limits how long a proxy Pod may take to receive a response.
	sendTimeout = 5 * time.Second
	// ackTimeout limits how long a proxy Pod may take to acknowledge or reject a response. Envoy waits up to 15 seconds
	// for endpoints.
	ackTimeout = 30 * time.Second
)

// Server implements ADS, and the services that receive reports from proxy Pods.
type Server struct {
	// Observer receives the state of the connected proxy Pods. It is optional, and must be set before the first
	// connection.
	Observer Observer
	// Freshness lets a replica that has lost its connection to the API server disconnect its proxy Pods, so that they
	// move to another replica. By default, the replica always counts as up to date. It must be set before the first
	// connection.
	Freshness freshness
	// Elected is closed when this replica becomes the leader. Only the leader relays messages between proxy Pods, so
	// that they all use the same relay. Nil means that there are no other replicas. It must be set before the first
	// connection.
	Elected <-chan struct{}
	// RefreshKeySet is called when a proxy Pod is missing one of an OIDC issuer's signing keys. It is optional, and
	// must be set before the first connection.
	RefreshKeySet func(ctx context.Context, gateway types.NamespacedName, keySetID string) (jwks.Answer, error)

	store   *store.Store
	log     logr.Logger
	metrics *metrics
	inboxes inboxes

	stopped context.Context
	stop    context.CancelCauseFunc

	mu sync.Mutex
	// nodes maps each proxy Pod's node ID to its newest stream.
	nodes map[string]*proxyStream
	// rejectedVersions records the last version that a proxy Pod rejected, by Gateway and resource type, so that the
	// rejection is logged once rather than for each Pod.
	rejectedVersions map[rejectionKey]string
}

type rejectionKey struct{ gateway, typeURL string }

// New returns a Server for the resources of a Store, and registers its metrics.
func New(s *store.Store, log logr.Logger, registry prometheus.Registerer) *Server {
	stopped, stop := context.WithCancelCause(context.Background())
	return &Server{
		Freshness: alwaysFresh{}, store: s, log: log, metrics: newMetrics(registry), stopped: stopped, stop: stop,
		nodes: map[string]*proxyStream{}, rejectedVersions: map[rejectionKey]string{},
	}
}

// Stop ends all streams.
func (s *Server) Stop() {
	s.stop(&termination{shutdown, codes.Unavailable, "the control plane is shutting down; connect to another replica"})
}

// StreamAggregatedResources serves an ADS stream in the state-of-the-world variant.
func (s *Server) StreamAggregatedResources(c discoveryv3.AggregatedDiscoveryService_StreamAggregatedResourcesServer) error {
	return s.serve(fullStream{c}, false)
}

// DeltaAggregatedResources serves an ADS stream in the delta variant.
func (s *Server) DeltaAggregatedResources(c discoveryv3.AggregatedDiscoveryService_DeltaAggregatedResourcesServer) error {
	return s.serve(deltaStream{c}, true)
}

func (s *Server) serve(c connection, delta bool) error {
	s.metrics.streams.Inc()
	defer s.metrics.streams.Dec()
	ctx, cancel := context.WithCancelCause(c.Context())
	defer cancel(nil)
	defer context.AfterFunc(s.stopped, func() { cancel(context.Cause(s.stopped)) })()

	requests := make(chan *request)
	go func() {
		for {
			r, err := c.receive()
			if err != nil {
				cancel(disconnected(err))
				return
			}
			select {
			case requests <- r:
			case <-ctx.Done():
				return
			}
		}
	}()

	st := &proxyStream{Server: s, connection: c, session: newSession(delta), cancel: cancel, rejections: map[string]string{}}
	err := st.run(ctx, requests)
	end := &termination{reason: other, code: codes.Unknown, message: err.Error()}
	if !errors.As(err, &end) && ctx.Err() != nil {
		end = disconnected(err)
	}
	s.metrics.terminations.WithLabelValues(end.reason).Inc()
	s.log.Info("Data plane disconnected", "node", st.node, "reason", end.reason, "message", end.message)
	if end.code == codes.OK {
		return nil
	}
	return end
}
