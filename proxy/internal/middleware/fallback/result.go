package fallback

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/providers/providerclient"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
)

// result is the outcome of one attempt to send a request: either a response or an error.
type result struct {
	attempt  *request.Attempt
	response *http.Response
	err      error
	// isTooLong is true if the model rejected the request only because its context window is too small.
	isTooLong bool
}

func (r result) unpack() (*http.Response, error) { return r.response, r.err }

func (r result) status() int {
	if r.err != nil {
		return request.StatusOf(r.err)
	}
	return r.response.StatusCode
}

// backendFailed reports whether the attempt failed because of the backend, and not because of the request itself or a
// policy.
func (r result) backendFailed() bool {
	if r.err == nil {
		return resend.BackendFailed(r.response.StatusCode)
	}
	if e, ok := errors.AsType[*request.Error](r.err); ok {
		return resend.BackendFailed(e.Status) && !e.ByPolicy
	}
	return !errors.Is(r.err, body.ErrTooLarge) && !errors.Is(r.err, body.ErrNoMemory)
}

// mayGoElsewhere reports whether a failed request can be sent to another backend. It returns false while the proxy is
// shutting down, because the new response would be cut off.
func (r result) mayGoElsewhere(sent *http.Request) bool {
	return canRepeat(sent) && !r.mayHaveActed() && !errors.Is(r.err, request.ErrStopping)
}

func (r result) mayHaveActed() bool {
	return r.attempt.ProviderMayHaveActed || r.attempt.Call != nil && r.attempt.Call.MayHaveActed
}

// showsOutage reports whether a failure indicates that the model's servers are gone, crashing, failing or not yet
// ready. The model's endpoints reflect that only seconds later, if at all.
func (r result) showsOutage(c *request.Config) bool {
	isUnavailable := r.status() == http.StatusBadGateway || r.status() == http.StatusServiceUnavailable
	return isUnavailable && !errors.Is(r.err, upstream.ErrOverloaded) ||
		c.Readiness(r.attempt.Backend()) != modelrouting.Serving || r.attempt.Cluster.FailsEverywhere()
}

// wasSkipped reports whether SkipIfDown considered the model to be down, so that the model never received the request.
func (r result) wasSkipped() bool { return errors.Is(r.err, request.ErrDown) }

// isTransient reports whether the failure came from a backend that still has servers, and so might serve the request if
// the client retries.
func (r result) isTransient() bool {
	hasNoServer := errors.Is(r.err, upstream.ErrNoServer) && !errors.Is(r.err, upstream.ErrOverloaded) || r.wasSkipped()
	return r.backendFailed() && !hasNoServer
}

// detectTooLong sets isTooLong if the response is a 400 error about the context window. It reads the response body, so
// the caller must use the returned result instead of r.
func (r result) detectTooLong() result {
	if r.err == nil && r.response.StatusCode == http.StatusBadRequest {
		var text string
		text, r.response = responsewatch.Refusal(r.response)
		r.isTooLong = inference.ReadError(http.StatusBadRequest, text).TooLong()
	}
	return r
}

// routeFailed is like backendFailed, but for the result of a route's whole chain. The route's plugins turn errors into
// responses, and can reject a request with any status, so the status of such a response is ignored.
func (r result) routeFailed(req *request.Request) bool {
	if r.err == nil && req.Replied {
		return req.Err != nil && result{err: req.Err}.backendFailed()
	}
	return r.backendFailed()
}

// isQuarantined reports whether the request is quarantined for crashing servers, in which case it would crash another
// model's servers too.
func (r result) isQuarantined(sent *http.Request) bool {
	return r.attempt.Call != nil && r.attempt.Call.Quarantine.IsRefused(sent.Context())
}

func (r result) close() {
	if r.err == nil {
		_ = r.response.Body.Close() // The response is discarded.
	}
}

// wasRejected reports whether an AIService rejected the request itself, as opposed to being unavailable. Another
// backend may still accept the request.
func (r result) wasRejected() bool {
	switch failure := r.attempt.StreamFailure(); {
	case errors.Is(r.err, providerclient.ErrCredential):
		return true
	case errors.Is(r.err, providerclient.ErrLoop):
		return false
	case r.err != nil:
		return !r.backendFailed()
	case failure != nil:
		return failure.ByClient()
	}
	// SDKs obey X-Should-Retry regardless of the status.
	isFinal := r.response.StatusCode >= http.StatusBadRequest && r.response.Header.Get("X-Should-Retry") == "false"
	return isFinal || r.response.StatusCode/100 == 4 && !r.backendFailed()
}

// describe summarizes a failure for the access log. It includes nothing from the response body, which can quote the
// prompt.
func (r result) describe() string {
	if r.err != nil {
		return r.attempt.Backend() + ": " + r.err.Error()
	}
	status := r.response.StatusCode
	if failure := r.attempt.StreamFailure(); failure != nil {
		status = failure.Status
	}
	return fmt.Sprintf("%s: status %d", r.attempt.Backend(), status)
}

// inMemory closes the response and returns a result with a buffered copy, so that the failed server does not count as
// busy while a fallback handles the request.
func (r result) inMemory() result {
	if r.err != nil {
		return r
	}
	status := r.response.StatusCode
	r.response = responsewatch.Keep(r.response)
	if r.response == nil {
		r.err = &request.Error{Status: status, Code: "backend_failed", Message: fmt.Sprint("the backend responded with status ", status)}
	}
	return r
}

// recordFailure records a failure in the access log and in its model's metrics, and returns the result buffered by
// inMemory.
func (r result) recordFailure(req *request.Request) result {
	req.Log.NoteFallback(r.describe())
	req.Usage.Close(responsewatch.ErrorType(r.status()), req.Log.Age())
	return r.inMemory()
}

// noteDemand reports a request that a model failed to serve to the autoscaler. If no fallback served it either, the
// client will retry, so the request counts like one that the queue rejected.
func noteDemand(req *request.Request, r *http.Request, failed *request.Attempt, final result) {
	if !failed.ToModel() || !failed.RunsModel() {
		return
	}
	if final.backendFailed() {
		failed.Cluster.Load().NoteRefusal(failed.Weight, req.Fingerprint(r))
	} else {
		failed.Cluster.Load().NoteFallback(failed.Weight)
	}
}

// send makes one attempt with a copy of the HTTP request, because later middleware modifies the request and can close
// its body.
func send(handler middleware.Handler, req *request.Request, attempt *request.Attempt, r *http.Request) result {
	content := body.Of(r).Clone()
	defer content.Close()
	r = r.Clone(r.Context())
	r.Body = content
	response, err := handler(req, attempt, r)
	return result{attempt: attempt, response: response, err: err}
}

func canRepeat(r *http.Request) bool { return r.Context().Err() == nil && body.Of(r).Repeatable() }
