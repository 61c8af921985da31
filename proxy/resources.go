package proxy

import (
	"context"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// pooledResources is what a request has of the pools: its connection, a place among the open requests, and memory for its body.
// It implements request.PooledResources and fairshare.Holder.
type pooledResources struct {
	limits *limits
	conn   *clientConn
	bodies *body.Budget
	place  fairshare.Reservation
	// hasPlace is false while the request is past the limit, and is only read to find its owner.
	hasPlace bool

	// cancel and upload end the request after an eviction. upload can be nil.
	cancel context.CancelCauseFunc
	upload *upload
}

// open makes the claims of a request whose headers have been matched. It gives the request its Budget, and a Context that an
// eviction ends.
func (c *pooledResources) open(req *request.Request) error {
	owner, isKnown := ownerByHeaders(req)
	// The context needs no other cancel, because it ends with that of net/http.
	req.Context, c.cancel = context.WithCancelCause(req.Context)
	c.bodies = c.limits.bodies.For(owner, c)
	c.place = c.limits.places.NewReservation(owner, c)
	req.Body.Budget = c.bodies
	c.conn.serves(c)
	if isKnown {
		return c.takePlaces(owner)
	}
	// Nobody is evicted for a request that may turn out to be for the same model.
	c.hasPlace = c.place.TryGrow(1)
	if !c.hasPlace && c.limits.requests.Load() > int64(c.limits.conns.limit+maxSurplus) {
		return c.limits.tooManyRequests
	}
	req.Unassigned = c
	return nil
}

// Assign implements request.PooledResources.
func (c *pooledResources) Assign(owner fairshare.Owner) error {
	if fits := c.bodies.Reservation().MoveTo(owner); !fits {
		return request.ErrNoMemory
	}
	if fits := c.place.MoveTo(owner); !fits {
		c.conn.closing.Store(true) // Connections are then as scarce, and this one has no owner.
		return c.limits.tooManyRequests
	}
	return c.takePlaces(owner)
}

// takePlaces counts the connection and the request for their owner.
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

// responseBegins protects the request from an eviction for the sake of memory. What is left of its body belongs to others,
// such as a mirror, so cutting the response would free nothing.
func (c *pooledResources) responseBegins() { c.bodies.Reservation().SetState(fairshare.Protected) }

func (c *pooledResources) close() {
	if c.hasPlace {
		c.place.Shrink(1)
	}
	c.conn.request.CompareAndSwap(c, nil)
}

// Evict ends the request with the error that it would have got if the pool had been full when it came.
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

// ownerByHeaders returns the owner of a request, unless its body can select one of several.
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

// onlyBackend returns the cluster of a route that has exactly one, or else "".
func onlyBackend(route *routing.Route) string {
	if route.Forward == nil || len(route.Forward.Destinations()) != 1 {
		return ""
	}
	return route.Forward.Destinations()[0].Cluster
}
