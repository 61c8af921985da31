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
	place  fairshare.Reservation
	// hasSlot is true once the request has a slot in the pool of open requests. A request over the limit has none, and
	// is read only to find its owner.
	hasPlace bool

	// cancel and upload are used to end the request when it is evicted. upload is nil if the request has no body.
	cancel context.CancelCauseFunc
	upload *upload
}

// open reserves pooled resources for a request whose headers have been matched. It gives the request its body Budget,
// and a Context that is canceled if the request is evicted.
func (c *pooledResources) open(req *request.Request) error {
	owner, isKnown := ownerByHeaders(req)
	// Only an eviction needs to call cancel, because the context also ends with net/http's request context.
	req.Context, c.cancel = context.WithCancelCause(req.Context)
	c.bodies = c.limits.bodies.For(owner, c)
	c.place = c.limits.places.NewReservation(owner, c)
	req.Body.Budget = c.bodies
	c.conn.serves(c)
	if isKnown {
		return c.takePlaces(owner)
	}
	// The owner is still unknown, so do not evict anything: this request may turn out to be for the same model as its
	// victim.
	c.hasPlace = c.place.TryGrow(1)
	if !c.hasPlace && c.limits.requests.Load() > int64(c.limits.conns.limit+maxSurplus) {
		return c.limits.tooManyRequests
	}
	req.Unassigned = c
	return nil
}

// Assign implements request.PooledResources. It moves the request's reservations to owner, and returns an error if a
// pool has no capacity for that owner.
func (c *pooledResources) Assign(owner fairshare.Owner) error {
	if fits := c.bodies.Reservation().MoveTo(owner); !fits {
		return request.ErrNoMemory
	}
	if fits := c.place.MoveTo(owner); !fits {
		c.conn.closing.Store(true) // Connections are then equally scarce, and this connection has not been assigned to the owner.
		return c.limits.tooManyRequests
	}
	return c.takePlaces(owner)
}

// takeSlots counts the connection and the request toward their owner. It returns an error if either pool has no slot
// for them.
func (c *pooledResources) takePlaces(owner fairshare.Owner) error {
	if fits := c.conn.assign(owner); !fits {
		c.conn.closing.Store(true)
		return c.limits.tooManyConns
	}
	if !c.hasPlace {
		c.hasPlace = c.place.Grow(1)
	}
	if !c.hasPlace {
		return c.limits.tooManyRequests
	}
	return nil
}

// responseBegins protects the request from being evicted to free body memory. Any of its body that is still in memory
// is held by other users, such as a mirror, so aborting the response would free nothing.
func (c *pooledResources) responseBegins() { c.bodies.Reservation().SetState(fairshare.Protected) }

func (c *pooledResources) close() {
	if c.hasPlace {
		c.place.Shrink(1)
	}
	c.conn.request.CompareAndSwap(c, nil)
}

// Evict ends the request with the error that it would have received if the pool had been full on its arrival.
func (c *pooledResources) Evict(from *fairshare.Pool) {
	switch from {
	case c.limits.places:
		c.cancel(c.limits.tooManyRequests)
	case c.limits.conns.pool:
		c.cancel(c.limits.tooManyConns)
	default:
		c.cancel(request.ErrNoMemory)
	}
	c.upload.interrupt()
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
