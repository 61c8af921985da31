package proxy

import (
	"errors"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/hold"
	"github.com/gangway-serving/gangway/proxy/internal/pair"
	"github.com/gangway-serving/gangway/proxy/routing"
	"github.com/gangway-serving/gangway/proxy/upstream"
)

var (
	errHoldFull    = &failure{http.StatusServiceUnavailable, "model_loading", "the model is waking up, and too many requests wait for it; try again", limitHold}
	errHoldTimeout = &failure{http.StatusServiceUnavailable, "model_loading", "the model is waking up, and is not ready yet; try again", limitHold}
	// errHoldStopped goes to no reserve, whose answer would be cut.
	errHoldStopped = new(*errHoldTimeout)
)

// Demand returns whether each model that scales to zero is Active, Idle or Unknown, by KIND/NAMESPACE/NAME.
func (p *Proxy) Demand() map[string]string { return p.limits.sleepers.Demand() }

// DemandChanged has an element after Demand has changed for another reason than Apply.
func (p *Proxy) DemandChanged() <-chan struct{} { return p.limits.sleepers.Changed() }

func sleepingBackends(t *routing.Table) map[string]hold.Backend {
	backends := map[string]hold.Backend{}
	for name, c := range t.Clusters {
		if c.ScaleToZero.Model != "" {
			backends[name] = hold.Backend{Settings: c.ScaleToZero, Ready: hasReadyServer(t, c)}
		}
	}
	return backends
}

func hasReadyServer(t *routing.Table, c *routing.Cluster) bool {
	if roles := c.Balancing.PrefillDecode; roles != nil {
		return pair.CanServe(roles)
	}
	endpoints := t.Endpoints[c.Service]
	return endpoints != nil && slices.ContainsFunc(endpoints.Servers, func(s routing.Server) bool { return !s.Draining })
}

// withHold wakes a model that scales to zero, and lets a request wait for it. One that cannot wait goes to the reserves.
func withHold(t target, next handler) handler {
	name := t.destination.Cluster
	c := t.table.Clusters[name]
	if c == nil || c.ScaleToZero.Model == "" {
		return next
	}
	if t.pin != notPinned && !hasReadyServer(t.table, c) {
		return next // The server of the response is terminating, and a new one would not have it.
	}
	hasReserves := len(t.route.Forward.Reserves()) > 0
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		request, wait := e.server.limits.sleepers.Begin(name)
		if request != nil {
			e.atEnd(request.End)
		}
		var refusal error
		if wait && t.pin == notPinned {
			refusal = e.hold(r, request)
		}
		loading := errors.Is(refusal, errHoldFull) || errors.Is(refusal, errHoldTimeout)
		if refusal != nil && (!loading || !hasReserves) {
			return nil, refusal
		}
		e.useLatestServers()
		response, err := next(e, r)
		if loading && errors.Is(err, upstream.ErrNoServer) { // No reserve takes this request.
			return nil, refusal
		}
		return response, err
	}
}

func (e *exchange) hold(r *http.Request, request *hold.Request) error {
	defer e.waiting("cold_start")()
	defer e.server.limits.load.Of(e.destination.Cluster).Wait(demand.Main)()
	// net/http notices that a client has left only after the body. One that is too large waits in its connection.
	if content := body.Of(r); content != nil && !e.toGRPC() {
		if err := content.Load(); err != nil && (r.ContentLength < 0 || !errors.Is(err, body.ErrTooLarge)) {
			return err
		}
	}
	switch err := request.Wait(r.Context(), e.scan.memory()); {
	case errors.Is(err, hold.ErrFull):
		return errHoldFull
	case errors.Is(err, hold.ErrTimeout):
		return errHoldTimeout
	case errors.Is(err, hold.ErrStopped):
		return errHoldStopped
	default:
		return err
	}
}
