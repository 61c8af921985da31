package fallback

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/engines/engine"
	"github.com/gangway-serving/gangway/proxy/internal/providers/provider"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/upstream/resend"
)

// result is that of one attempt. It has a response or an error.
type result struct {
	attempt  *request.Attempt
	response *http.Response
	err      error
}

// backendFailed reports whether the result is a failure that is not the fault of the request.
func (r result) backendFailed() bool {
	if r.err == nil {
		return resend.BackendFailed(r.response.StatusCode)
	}
	if e, ok := errors.AsType[*request.Error](r.err); ok {
		return resend.BackendFailed(e.Status)
	}
	return !errors.Is(r.err, body.ErrTooLarge) && !errors.Is(r.err, body.ErrNoMemory)
}

// refused reports whether an AIService cannot take a request, which another backend may well accept.
func (r result) refused() bool {
	switch failure := r.attempt.StreamFailure(); {
	case errors.Is(r.err, provider.ErrCredential):
		return true
	case errors.Is(r.err, provider.ErrLoop):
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

// inMemory ends the response and returns a copy. Its server must not count as busy for as long as an AIService works.
func (r result) inMemory() result {
	if r.err != nil {
		return r
	}
	status := r.response.StatusCode
	r.response = engine.Keep(r.response)
	if r.response == nil {
		r.err = &request.Error{Status: status, Code: "backend_failed", Message: fmt.Sprint("the backend responded with status ", status)}
	}
	return r
}
