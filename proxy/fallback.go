package proxy

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/picker"
	"github.com/gangway-serving/gangway/proxy/internal/provider"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// reserve is an AIService that gets the requests which other backends have failed.
type reserve struct {
	destination *routing.Destination
	filter      *routing.Filter
	send        handler
	// client is set for a request.
	client *provider.Client
}

// withFallback gives a request that has failed to the reserves of its route, in their order.
func withFallback(t target, next handler) handler {
	var all []reserve
	for _, t.destination = range t.route.Forward.Reserves() {
		if f := t.providerFilter(t.destination.Cluster); f != nil {
			all = append(all, reserve{destination: t.destination, filter: f, send: withUsageOption(t, withRewrite(t, withProvider(t, nil)))})
		}
	}
	if len(all) == 0 {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		var reserves []reserve
		for _, to := range all {
			if to.client = e.server.providers.Get(to.filter); to.client != nil && to.client.Fallback && to.client.Serves(r.Method, &e.call(r).Operation) {
				reserves = append(reserves, to)
			}
		}
		if len(reserves) == 0 || body.Of(r) == nil || e.toGRPC() {
			return next(e, r)
		}
		body.Of(r).Keep()
		response, err := e.tryWith(next, r)
		if !backendFailed(response, err) || !canRepeat(r) || stopsWaiting(err) {
			return response, err
		}
		return e.fallBack(r, reserves, response, err)
	}
}

func canRepeat(r *http.Request) bool { return r.Context().Err() == nil && body.Of(r).Repeatable() }

// fallBack returns the result of the first reserve that succeeds, or else that of the last one. If that one has refused the
// request, the first failure stands: a client would not retry after status 400, although its own model may soon be back.
func (e *exchange) fallBack(r *http.Request, reserves []reserve, first *http.Response, firstErr error) (response *http.Response, err error) {
	restore, reason := e.remember(), e.describeFailure(first, firstErr)
	if firstErr == nil {
		first, firstErr = keepFailure(first)
	}
	for i, to := range reserves {
		restore()
		to.client.Fallbacks.Inc()
		e.record.Fallback = reason
		e.destination, e.record.Cluster, e.cluster = to.destination, to.destination.Cluster, e.config.clusters[to.destination.Cluster]
		if e.attempts == nil {
			e.attempts = e.cluster.Attempts()
		}
		response, err = e.tryWith(to.send, r)
		refused, last := e.reserveRefused(response, err), i == len(reserves)-1 || !canRepeat(r)
		if !refused && (last || !backendFailed(response, err)) {
			return response, err
		}
		if reason += "; " + e.describeFailure(response, err); err == nil {
			_ = response.Body.Close() // Nobody reads it.
		}
		if last {
			break
		}
	}
	restore()
	e.record.Fallback = reason
	return first, firstErr
}

// remember returns a function that undoes what a reserve changes in an exchange, except for the number of attempts.
func (e *exchange) remember() (restore func()) {
	destination, cluster, attempts, record, replied, err := e.destination, e.cluster, e.attempts, e.record, e.replied, e.err
	var failure *inference.Failure
	if e.inference != nil {
		failure = e.inference.call.Failure
	}
	return func() {
		e.destination, e.cluster, e.attempts, e.replied, e.err = destination, cluster, attempts, replied, err
		e.record.Cluster, e.record.Endpoint, e.record.Status = record.Cluster, record.Endpoint, record.Status
		if e.inference != nil {
			e.inference.call.Failure = failure
		}
	}
}

// keepFailure ends a response and returns a copy. Its server must not count as busy for as long as a reserve works.
func keepFailure(r *http.Response) (*http.Response, error) {
	if kept := engine.Keep(r); kept != nil {
		return kept, nil
	}
	return nil, &failure{status: r.StatusCode, code: "backend_failed", message: fmt.Sprint("the backend responded with status ", r.StatusCode)}
}

// describeFailure is for the access log. It has nothing of a response's body, which can quote the prompt.
func (e *exchange) describeFailure(response *http.Response, err error) string {
	switch failure := e.streamFailure(); {
	case err != nil:
	case e.err != nil:
		err = e.err
	case failure != nil:
		err = fmt.Errorf("status %d", failure.Status)
	default:
		err = fmt.Errorf("status %d", response.StatusCode)
	}
	return e.record.Cluster + ": " + err.Error()
}

// reserveRefused reports whether a reserve cannot take a request, which another backend may well accept.
func (e *exchange) reserveRefused(response *http.Response, err error) bool {
	if err != nil {
		return errors.Is(err, errCredential) || !backendFailed(nil, err) && !errors.Is(err, errLoop)
	}
	if failure := e.streamFailure(); failure != nil {
		return failure.ByClient()
	}
	// SDKs obey this header whatever the status.
	final := response.StatusCode >= http.StatusBadRequest && response.Header.Get("X-Should-Retry") == "false"
	return final || response.StatusCode/100 == 4 && !provider.Failed(response.StatusCode)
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
