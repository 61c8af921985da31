package proxy

import (
	"context"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// pooledResources is what one request holds in the fair-share pools: its connection, a slot among the open requests,
// and memory for its body. It implements request.PooledResources and fairshare.Holder.
type pooledResources struct {
	limits *limits
	conn   *clientConn
	bodies *body.Budget
	slot   fairshare.Reservation
	// hasSlot is true once the request has a slot in the pool of open requests. A request over the limit has no slot,
	// and the proxy reads it only to find out which namespace and model it is for.
	hasSlot bool

	// cancel and upload are used to end the request when it is evicted. upload is nil if the request has no body.
	cancel context.CancelCauseFunc
	upload *upload
}

// open reserves pooled resources for a request after route matching. It gives the request its body Budget, and a
// Context that is canceled if the request is evicted.
func (r *pooledResources) open(req *request.Request) error {
	owner, isKnown := ownerByHeaders(req)
	// Only an eviction needs to call cancel, because the context also ends with net/http's request context.
	req.Context, r.cancel = context.WithCancelCause(req.Context)
	r.bodies = r.limits.bodies.For(owner, r)
	r.slot = r.limits.requestPool.NewReservation(owner, r)
	req.Body.Budget = r.bodies
	r.conn.setRequest(r)
	if isKnown {
		return r.takeSlots(owner)
	}
	// The owner is still unknown, so do not evict another request. The evicted request might turn out to be for the
	// same model as this one.
	r.hasSlot = r.slot.TryGrow(1)
	if !r.hasSlot && r.limits.requests.Load() > int64(r.limits.conns.limit+maxSurplus) {
		return r.limits.tooManyRequests
	}
	req.Unassigned = r
	return nil
}

// Assign implements request.PooledResources. It moves the request's reservations to owner, and returns an error if a
// pool has no capacity for that owner.
func (r *pooledResources) Assign(owner fairshare.Owner) error {
	if fits := r.bodies.Reservation().MoveTo(owner); !fits {
		return request.ErrNoMemory
	}
	if fits := r.slot.MoveTo(owner); !fits {
		r.conn.closing.Store(true) // Close the connection too: when request slots are scarce, so are connections, and this connection does not count toward the owner yet.
		return r.limits.tooManyRequests
	}
	return r.takeSlots(owner)
}

// takeSlots counts the connection and the request toward their owner (namespace and model). It returns an error if the
// pool of connections or the pool of open requests has no slot for them.
func (r *pooledResources) takeSlots(owner fairshare.Owner) error {
	if fits := r.conn.assign(owner); !fits {
		r.conn.closing.Store(true)
		return r.limits.tooManyConns
	}
	if !r.hasSlot {
		r.hasSlot = r.slot.Grow(1)
	}
	if !r.hasSlot {
		return r.limits.tooManyRequests
	}
	return nil
}

// responseBegins protects the request from being evicted to free body memory. If part of the request body is still in
// memory, something else holds it, such as a mirror, so aborting the response would free nothing.
func (r *pooledResources) responseBegins() { r.bodies.Reservation().SetState(fairshare.Protected) }

func (r *pooledResources) close() {
	if r.hasSlot {
		r.slot.Shrink(1)
	}
	r.conn.request.CompareAndSwap(r, nil)
}

// Evict ends the request with the error that it would have received if the pool had been full on its arrival.
func (r *pooledResources) Evict(from *fairshare.Pool) {
	switch from {
	case r.limits.requestPool:
		r.cancel(r.limits.tooManyRequests)
	case r.limits.conns.pool:
		r.cancel(r.limits.tooManyConns)
	default:
		r.cancel(request.ErrNoMemory)
	}
	r.upload.interrupt()
}

// ownerByHeaders returns the owner (namespace and model) that a request counts toward. isKnown is false if the model
// name in the body may select between several backends.
func ownerByHeaders(req *request.Request) (owner fairshare.Owner, isKnown bool) {
	if !req.Model.SelectsRoute {
		return fairshare.OwnerOf(req.Attempt.Backend()), true
	}
	backend := onlyBackend(req.Model.Offered[0].Route)
	if backend == "" || req.Route != nil && onlyBackend(req.Route) != backend {
		return fairshare.Owner{}, false
	}
	for _, model := range req.Model.Offered[1:] {
		if onlyBackend(model.Route) != backend {
			return fairshare.Owner{}, false
		}
	}
	return fairshare.OwnerOf(backend), true
}

// onlyBackend returns the name of the route's backend cluster if the route has exactly one, and "" otherwise.
func onlyBackend(route *routing.Route) string {
	if route.Forward == nil || len(route.Forward.Destinations()) != 1 {
		return ""
	}
	return route.Forward.Destinations()[0].Cluster
}
