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

// result is that of one attempt. It has a response or an error.
type result struct {
	attempt  *request.Attempt
	response *http.Response
	err      error
	// isTooLong says that the model has refused the request only because its context is too small.
	isTooLong bool
}

func (r result) unpack() (*http.Response, error) { return r.response, r.err }

func (r result) status() int {
	if r.err != nil {
		return request.StatusOf(r.err)
	}
	return r.response.StatusCode
}

// backendFailed reports whether the result is a failure that is not the fault of the request.
func (r result) backendFailed() bool {
	if r.err == nil {
		return resend.BackendFailed(r.response.StatusCode)
	}
	if e, ok := errors.AsType[*request.Error](r.err); ok {
		return resend.BackendFailed(e.Status) && !e.ByPolicy
	}
	return !errors.Is(r.err, body.ErrTooLarge) && !errors.Is(r.err, body.ErrNoMemory)
}

// mayGoElsewhere reports whether a failed request can be sent again. While the data plane stops, its answer would be cut.
func (r result) mayGoElsewhere(sent *http.Request) bool {
	return canRepeat(sent) && !r.mayHaveActed() && !errors.Is(r.err, request.ErrStopping)
}

func (r result) mayHaveActed() bool {
	return r.attempt.ProviderMayHaveActed || r.attempt.Call != nil && r.attempt.Call.MayHaveActed
}

// showsOutage reports whether a failure shows that the servers of a model are gone, dying, failing or not yet ready. The
// endpoints of the model show that only seconds later, if at all.
func (r result) showsOutage(c *request.Config) bool {
	isUnavailable := r.status() == http.StatusBadGateway || r.status() == http.StatusServiceUnavailable
	return isUnavailable && !errors.Is(r.err, upstream.ErrOverloaded) ||
		c.Readiness(r.attempt.Backend()) != modelrouting.Serving || r.attempt.Cluster.FailsEverywhere()
}

// wasSkipped reports whether the model was taken to be down, and so has not got the request.
func (r result) wasSkipped() bool { return errors.Is(r.err, request.ErrDown) }

// isTransient reports whether a failure is of a backend that has servers, and so may take the request when its client retries.
func (r result) isTransient() bool {
	hasNoServer := errors.Is(r.err, upstream.ErrNoServer) && !errors.Is(r.err, upstream.ErrOverloaded) || r.wasSkipped()
	return r.backendFailed() && !hasNoServer
}

// readRefusal returns the result that takes the place of r, with isTooLong set.
func (r result) readRefusal() result {
	if r.err == nil && r.response.StatusCode == http.StatusBadRequest {
		var text string
		text, r.response = responsewatch.Refusal(r.response)
		r.isTooLong = inference.ReadError(http.StatusBadRequest, text).TooLong()
	}
	return r
}

// routeFailed is backendFailed for the result of a whole route. Its plugins turn errors into replies, and can refuse a request
// with any status.
func (r result) routeFailed(req *request.Request) bool {
	if r.err == nil && req.Replied {
		return req.Err != nil && result{err: req.Err}.backendFailed()
	}
	return r.backendFailed()
}

// isQuarantined reports whether the request would end the servers of another model too.
func (r result) isQuarantined(sent *http.Request) bool {
	return r.attempt.Call != nil && r.attempt.Call.Quarantine.IsRefused(sent.Context())
}

func (r result) close() {
	if r.err == nil {
		_ = r.response.Body.Close() // Nobody reads it.
	}
}

// refused reports whether an AIService cannot take a request, which another backend may well accept.
func (r result) refused() bool {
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
	// SDKs obey this header whatever the status.
	isFinal := r.response.StatusCode >= http.StatusBadRequest && r.response.Header.Get("X-Should-Retry") == "false"
	return isFinal || r.response.StatusCode/100 == 4 && !r.backendFailed()
}

// describe is for the access log. It has nothing of a response's body, which can quote the prompt.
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

// inMemory ends the response and returns a copy. Its server must not count as busy for as long as a fallback works.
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

// giveUp records a failure in the access log and in the metrics of its model, and returns it inMemory.
func (r result) giveUp(req *request.Request) result {
	req.Log.NoteFallback(r.describe())
	req.Usage.Close(responsewatch.ErrorType(r.status()), req.Log.Age())
	return r.inMemory()
}

// noteDemand lets the autoscaler know of a request that a model has not served. If no fallback has served it either, its client
// will retry, so it counts like one that the queue has refused.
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

// send makes an attempt with a copy of the request, because the later links change it, and can close its body.
func send(handler middleware.Handler, req *request.Request, attempt *request.Attempt, r *http.Request) result {
	content := body.Of(r).Clone()
	defer content.Close()
	r = r.Clone(r.Context())
	r.Body = content
	response, err := handler(req, attempt, r)
	return result{attempt: attempt, response: response, err: err}
}

func canRepeat(r *http.Request) bool { return r.Context().Err() == nil && body.Of(r).Repeatable() }
