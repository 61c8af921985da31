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
	"github.com/gangway-serving/gangway/gateway/xds/report"
	"github.com/gangway-serving/gangway/internal/wire/demand"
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
	nodes map[string]*dataPlane
	// rejectedVersions records the last version that a proxy Pod rejected, by Gateway and resource type, so that the
	// rejection is logged once rather than for each Pod.
	refused map[rejectionKey]string
}

type rejectionKey struct{ gateway, typeURL string }

// New returns a Server for the resources of a Store, and registers its metrics.
func New(s *store.Store, log logr.Logger, registry prometheus.Registerer) *Server {
	stopped, stop := context.WithCancelCause(context.Background())
	return &Server{
		Freshness: alwaysFresh{}, store: s, log: log, metrics: newMetrics(registry), stopped: stopped, stop: stop,
		nodes: map[string]*dataPlane{}, refused: map[rejectionKey]string{},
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

	st := &dataPlane{Server: s, connection: c, session: newSession(delta), cancel: cancel, refusals: map[string]string{}}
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

// proxyStream is the ADS stream of one proxy Pod, together with the state that the Pod has reported.
type dataPlane struct {
	*Server
	connection
	session *session
	cancel  context.CancelCauseFunc
	node    string
	gateway string
	// bootstrapOnly is true if this replica is stale, and therefore serves only a proxy Pod that has no configuration
	// yet. The stream ends if the Pod already has one.
	bootstrapOnly bool
	// features are the xDS client features that the proxy Pod has announced.
	features []string
	// newest is the version of the newest snapshot. published is when that snapshot was published, and is reset once
	// the proxy Pod has acknowledged or rejected all of it.
	newest    string
	published time.Time

	// The following fields make up the Report that observe passes to the Observer.
	inForce    string
	refusals   map[string]string
	own        *report.Report
	load       demand.Stored
	loadExpiry *time.Timer
	observed   Report
}

// run authenticates the proxy Pod and serves its stream. It always returns an error, which says why the stream ended.
func (d *dataPlane) run(ctx context.Context, requests <-chan *request) error {
	var first *request
	select {
	case <-ctx.Done():
		return context.Cause(ctx)
	case first = <-requests:
	}
	gateway, err := identify(ctx, first.node)
	if err != nil {
		return err
	}
	d.node, d.gateway, d.features = first.node, gateway.String(), first.features
	fresh := d.Freshness.WhileFresh()
	if fresh.Err() != nil {
		// This replica is stale, but all replicas may be, and an old configuration is better than none. The proxy Pod
		// is not registered, so it does not receive outdated shares of the request queues, and the replica that
		// maintains its Lease keeps doing so.
		d.bootstrapOnly = true
		limited, cancel := context.WithTimeoutCause(ctx, bootstrapTime, errStale)
		defer cancel()
		return d.follow(limited, gateway, first, requests)
	}
	defer context.AfterFunc(fresh, func() { d.cancel(errStale) })()
	defer d.supersede()()
	d.log.Info("Data plane connected", "node", d.node)
	d.announce()
	// This replica may have lost the API server a moment ago, and the proxy Pod may come from a replica with a newer
	// configuration. Versions are hashes, so they do not show which configuration is newer.
	if err := d.Freshness.Confirm(ctx); err != nil {
		return err
	}
	return d.follow(ctx, gateway, first, requests)
}

// follow sends a Gateway's configuration to the proxy Pod, and then every change to it. It returns the reason why the
// stream ended.
func (d *dataPlane) follow(ctx context.Context, gateway types.NamespacedName, first *request, requests <-chan *request) error {
	if err := d.handle(first); err != nil {
		return err
	}

	subscription := d.store.Subscribe(gateway)
	defer subscription.Close()
	for {
		for r := d.session.next(time.Now()); r != nil; r = d.session.next(time.Now()) {
			if err := d.respond(ctx, r); err != nil {
				return err
			}
		}
		var late <-chan time.Time
		typeURL, since := d.session.waiting()
		if !since.IsZero() {
			late = time.After(time.Until(since.Add(ackTimeout)))
		} else if !d.published.IsZero() {
			d.metrics.lag.Observe(time.Since(d.published).Seconds())
			d.published = time.Time{}
		}
		if d.inForce != d.newest && d.session.inForce() {
			d.observe(func() { d.inForce = d.newest })
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case r := <-requests:
			if err := d.handle(r); err != nil {
				return err
			}
		case u := <-subscription.Updates():
			sets, err := u.For(d.features)
			if err != nil {
				return err
			}
			d.session.publish(sets)
			d.newest, d.published = u.Version, u.Published
		case <-late:
			return &termination{ackTimedOut, codes.DeadlineExceeded, "no response to " + typeURL + " within " + ackTimeout.String()}
		}
	}
}

// supersede registers this stream for its proxy Pod, and ends the Pod's previous stream, which the network may still
// keep open. The returned function unregisters this stream.
func (d *dataPlane) supersede() func() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if earlier := d.nodes[d.node]; earlier != nil {
		earlier.cancel(&termination{superseded, codes.Aborted, "node " + d.node + " opened another stream"})
	}
	d.nodes[d.node] = d
	return func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		if d.nodes[d.node] == d {
			delete(d.nodes, d.node)
			if d.Observer != nil {
				d.Observer.Disconnected(d.node)
			}
		}
	}
}

func (d *dataPlane) handle(r *request) error {
	if err := checkType(r.typeURL); err != nil {
		return err
	}
	wasConfigured := r.hasResources && d.session.watches[r.typeURL] == nil
	if d.bootstrapOnly && wasConfigured {
		return errStale
	}
	answered := d.session.handle(r)
	if answered == nil {
		return nil
	}
	name := shortType(r.typeURL)
	if r.failure == "" {
		d.observe(func() { delete(d.refusals, name) })
		return nil
	}
	d.metrics.refused.WithLabelValues(name).Inc()
	d.observe(func() {
		d.refusals[name] = r.failure
		if key := (rejectionKey{d.gateway, r.typeURL}); d.refused[key] != answered.version {
			d.refused[key] = answered.version
			d.log.Error(errors.New(r.failure), "Data plane refused resources and keeps the ones before", "node", d.node, "type", r.typeURL, "version", answered.version)
		}
	})
	return nil
}

func (d *dataPlane) respond(ctx context.Context, r *response) error {
	start := time.Now()
	sent := make(chan error, 1)
	go func() {
		size, err := d.send(r)
		d.metrics.bytes.WithLabelValues(shortType(r.typeURL)).Add(float64(size))
		sent <- err
	}()
	select {
	case err := <-sent:
		if err != nil {
			return disconnected(err)
		}
	case <-ctx.Done():
		return context.Cause(ctx)
	case <-time.After(sendTimeout):
		return &termination{sendTimedOut, codes.DeadlineExceeded, r.typeURL + " was not received within " + sendTimeout.String()}
	}
	d.metrics.resources.WithLabelValues(shortType(r.typeURL)).Add(float64(len(r.resources)))
	d.metrics.sendDuration.Observe(time.Since(start).Seconds())
	return nil
}
