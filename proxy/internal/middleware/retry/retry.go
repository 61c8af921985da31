// Package retry is the link for the retries of a route.
package retry

import (
	"context"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// Middleware repeats a request as its route says. A request whose body cannot be kept is repeated only if nothing of it was sent.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	policy := t.Route.Forward.Retry
	if policy == nil {
		return next
	}
	if policy.Timeout > 0 {
		next = withHeaderTimeout(policy.Timeout, next)
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		content := body.Of(r)
		if content != nil {
			content.Keep()
		}
		for retries := 0; ; retries++ {
			response, err := next(req, attempt, r)
			if r.Context().Err() != nil || !resend.ByRoute(policy, retries, response, err, content) {
				return response, err
			}
			if err == nil {
				_ = response.Body.Close() // Nobody reads it.
			}
			select {
			case <-time.After(policy.Backoff(retries)):
			case <-r.Context().Done():
				return nil, r.Context().Err()
			}
		}
	}
}

// withHeaderTimeout limits the time until the headers of each response.
func withHeaderTimeout(timeout time.Duration, next middleware.Handler) middleware.Handler {
	expired := request.RouteTimeout("backendRequest", timeout)
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		// The body of the response needs the context, so it ends only with that of the request.
		ctx, cancel := context.WithCancelCause(r.Context())
		timer := time.AfterFunc(timeout, func() { cancel(expired) })
		if call := attempt.Call; call != nil {
			call.HeaderTimer, call.HeaderTimeout = timer, timeout
		}
		response, err := next(req, attempt, r.WithContext(ctx))
		inTime := timer.Stop()
		if inTime {
			return response, err
		}
		if err == nil {
			_ = response.Body.Close() // It is incomplete.
		}
		return nil, expired
	}
}
