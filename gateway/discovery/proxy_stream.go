package discovery

import (
	"context"
	"errors"
	"time"

	"google.golang.org/grpc/codes"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/xds/report"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// proxyStream is the ADS stream of one proxy Pod, together with the state that the Pod has reported.
type proxyStream struct {
	*Server
	connection
	session *session
	cancel  context.CancelCauseFunc
	node    string
	gateway string
	// bootstrapOnly is true if this control plane replica is stale, and therefore serves only a proxy Pod that has no
	// configuration yet. The stream ends if the Pod already has one.
	bootstrapOnly bool
	// features are the xDS client features that the proxy Pod has announced.
	features []string
	// isOutdated is true if the proxy Pod runs an unsupported release.
	isOutdated bool
	// newest is the version of the newest snapshot. published is when that snapshot was published, and is reset once
	// the proxy Pod has acknowledged or rejected all of it.
	newest    string
	published time.Time

	// The following fields make up the Report that observe passes to the Observer.
	acceptedVersion string
	rejections      map[string]string
	statusReport    *report.Report
	load            demand.Stored
	loadExpiry      *time.Timer
	observed        Report
}

// run authenticates the proxy Pod and serves its stream. It always returns an error, which says why the stream ended.
func (s *proxyStream) run(ctx context.Context, requests <-chan *request) error {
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
	s.node, s.gateway, s.features, s.isOutdated = first.node, gateway.String(), first.features, first.isOutdated
	fresh := s.Freshness.WhileFresh()
	if fresh.Err() != nil {
		// This control plane replica is stale. It still sends its configuration, because all replicas may be stale, and
		// an old configuration is better than none. It does not register the proxy Pod, so the Pod does not receive
		// outdated shares of the request queues, and the Pod's Lease stays with the replica that maintains it now.
		s.bootstrapOnly = true
		limited, cancel := context.WithTimeoutCause(ctx, bootstrapTime, errStale)
		defer cancel()
		return s.follow(limited, gateway, first, requests)
	}
	defer context.AfterFunc(fresh, func() { s.cancel(errStale) })()
	defer s.supersede()()
	s.log.Info("Data plane connected", "node", s.node)
	s.announce()
	// Confirm that this replica is up to date. It may have lost its connection to the API server a moment ago, and the
	// proxy Pod may come from a replica with a newer configuration. Versions are hashes, so they do not show which
	// configuration is newer.
	if err := s.Freshness.Confirm(ctx); err != nil {
		return err
	}
	return s.follow(ctx, gateway, first, requests)
}

// follow sends a Gateway's configuration to the proxy Pod, and then keeps it up to date. It returns the reason why the
// stream ended.
func (s *proxyStream) follow(ctx context.Context, gateway types.NamespacedName, first *request, requests <-chan *request) error {
	if err := s.handle(first); err != nil {
		return err
	}

	var updates <-chan store.Update
	if s.isOutdated {
		s.session.publish(emptySets())
	} else {
		subscription := s.store.Subscribe(gateway)
		defer subscription.Close()
		updates = subscription.Updates()
	}
	for {
		for r := s.session.next(time.Now()); r != nil; r = s.session.next(time.Now()) {
			if err := s.respond(ctx, r); err != nil {
				return err
			}
		}
		var late <-chan time.Time
		typeURL, since := s.session.oldestPending()
		if !since.IsZero() {
			late = time.After(time.Until(since.Add(ackTimeout)))
		} else if !s.published.IsZero() {
			s.metrics.lag.Observe(time.Since(s.published).Seconds())
			s.published = time.Time{}
		}
		if s.acceptedVersion != s.newest && s.session.allAccepted() {
			s.observe(func() { s.acceptedVersion = s.newest })
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case r := <-requests:
			if err := s.handle(r); err != nil {
				return err
			}
		case u := <-updates:
			sets, err := u.For(s.features)
			if err != nil {
				return err
			}
			s.session.publish(sets)
			s.newest, s.published = u.Version, u.Published
		case <-late:
			return &termination{ackTimedOut, codes.DeadlineExceeded, "no response to " + typeURL + " within " + ackTimeout.String()}
		}
	}
}

// supersede registers this stream for its proxy Pod, and ends the Pod's previous stream, which the network may still
// keep open. The returned function unregisters this stream.
func (s *proxyStream) supersede() func() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if earlier := s.nodes[s.node]; earlier != nil {
		earlier.cancel(&termination{superseded, codes.Aborted, "node " + s.node + " opened another stream"})
	}
	s.nodes[s.node] = s
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.nodes[s.node] == s {
			delete(s.nodes, s.node)
			if s.Observer != nil {
				s.Observer.Disconnected(s.node)
			}
		}
	}
}

func (s *proxyStream) handle(r *request) error {
	if err := checkType(r.typeURL); err != nil {
		return err
	}
	wasConfigured := r.hasResources && s.session.watches[r.typeURL] == nil
	if s.bootstrapOnly && wasConfigured {
		return errStale
	}
	repliedTo := s.session.handle(r)
	if repliedTo == nil {
		return nil
	}
	name := shortType(r.typeURL)
	if r.failure == "" {
		s.observe(func() { delete(s.rejections, name) })
		return nil
	}
	s.metrics.refused.WithLabelValues(name).Inc()
	s.observe(func() {
		s.rejections[name] = r.failure
		if key := (rejectionKey{s.gateway, r.typeURL}); s.rejectedVersions[key] != repliedTo.version {
			s.rejectedVersions[key] = repliedTo.version
			s.log.Error(errors.New(r.failure), "Data plane refused resources and keeps the ones before", "node", s.node, "type", r.typeURL, "version", repliedTo.version)
		}
	})
	return nil
}

func (s *proxyStream) respond(ctx context.Context, r *response) error {
	start := time.Now()
	sent := make(chan error, 1)
	go func() {
		size, err := s.send(r)
		s.metrics.bytes.WithLabelValues(shortType(r.typeURL)).Add(float64(size))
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
	s.metrics.resources.WithLabelValues(shortType(r.typeURL)).Add(float64(len(r.resources)))
	s.metrics.sendDuration.Observe(time.Since(start).Seconds())
	return nil
}
