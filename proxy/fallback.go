package proxy

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/picker"
	"github.com/gangway-serving/gangway/proxy/internal/provider"
)

// withFallback gives a request that has failed to the reserves of its route, in their order.
func withFallback(t target, next handler) handler {
	for _, reserve := range t.route.Forward.Reserves() {
		t.destination = reserve
		next = withReserve(t, next)
	}
	return next
}

func withReserve(reserve target, next handler) handler {
	name := reserve.destination.Cluster
	f := reserve.providerFilter(name)
	if f == nil {
		return next
	}
	fallBack := withUsageOption(reserve, withRewrite(reserve, withProvider(reserve, nil)))
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		client, content := e.server.providers.Get(f), body.Of(r)
		if client == nil || !client.Fallback || content == nil || e.toGRPC() || !client.Serves(r.Method, &e.call(r).Operation) {
			return next(e, r)
		}
		content.Keep()
		response, err := e.tryWith(next, r)
		if !backendFailed(response, err) || r.Context().Err() != nil || !content.Repeatable() {
			return response, err
		}
		if err == nil {
			response.Body.Close()
			err = fmt.Errorf("status %d", response.StatusCode)
		}
		client.Fallbacks.Inc()
		e.record.Fallback = e.record.Cluster + ": " + err.Error()
		e.destination, e.record.Cluster, e.cluster = reserve.destination, name, e.config.clusters[name]
		if e.attempts == nil {
			e.attempts = e.cluster.Attempts()
		}
		return fallBack(e, r)
	}
}

// backendFailed reports whether a result is a failure that is not the fault of the request.
func backendFailed(response *http.Response, err error) bool {
	if err == nil {
		return provider.Failed(response.StatusCode)
	}
	if f, ok := errors.AsType[*failure](err); ok {
		return provider.Failed(f.status)
	}
	if r, ok := errors.AsType[*picker.Rejection](err); ok {
		return provider.Failed(r.Status)
	}
	return !errors.Is(err, body.ErrTooLarge) && !errors.Is(err, body.ErrNoMemory)
}
