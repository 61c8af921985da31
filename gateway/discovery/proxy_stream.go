package discovery

import (
	"context"
	"errors"
	"time"

	"google.golang.org/grpc/codes"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/xds/report"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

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
