package proxy

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/picker"
)

// withEndpointPicker asks an endpoint picker which servers get a request, and forwards the request as the picker returns it.
func withEndpointPicker(t target, next handler) handler {
	settings := t.destination.Picker
	// A request that continues a response passes the picker, which can refuse or change it.
	if settings == nil || t.pin == pinnedByPath {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		if content := body.Of(r); content != nil {
			if err := content.Load(); err != nil {
				return nil, err
			}
		}
		call, err := e.server.pickers.Pick(settings.Cluster, r)
		if errors.Is(err, picker.ErrFailed) {
			e.server.metrics.pickerFailures.Inc()
			if settings.FailOpen {
				e.useLatestServers()
				return next(e, r)
			}
		}
		if err != nil {
			return nil, err
		}
		if r.Body != nil {
			defer r.Body.Close() // It can be a new one.
		}
		e.awaitPickedServer(r.Context())
		e.attempts.Preferred = call.Addresses
		response, err := next(e, r)
		if err != nil {
			call.End()
			return nil, err
		}
		call.Report(r.Context(), response)
		return response, nil
	}
}

// awaitPickedServer gives an empty pool time to get its first server, of which the picker can learn before the data plane.
func (e *exchange) awaitPickedServer(ctx context.Context) {
	const lag, interval = 5 * time.Second, 50 * time.Millisecond
	for waited := time.Duration(0); !e.useLatestServers() && waited < lag && ctx.Err() == nil; waited += interval {
		time.Sleep(interval)
	}
}

// useLatestServers gives a request that has waited the servers that its cluster has now, and reports whether there are any.
func (e *exchange) useLatestServers() bool {
	latest, name := e.server.latest.Load(), e.destination.Cluster
	cluster := latest.clusters[name]
	if cluster == nil || e.attempts == nil {
		return false
	}
	e.cluster = cluster
	e.attempts.MoveTo(cluster)
	endpoints := latest.table.Endpoints[latest.table.Clusters[name].Service]
	return endpoints != nil && len(endpoints.Servers) > 0
}
