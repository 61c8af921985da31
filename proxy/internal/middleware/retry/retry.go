// Package retry is the middleware that retries failed requests according to their route's retry policy.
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

// Middleware retries a request as its route specifies. A request whose body cannot be buffered is retried only if none
// of it has been sent.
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
				_ = response.Body.Close() // The failed response is discarded.
			}
			select {
			case <-time.After(policy.Backoff(retries)):
			case <-r.Context().Done():
				return nil, r.Context().Err()
			}
		}
	}
}

// withHeaderTimeout wraps next with a limit on how long each attempt may wait for its response headers.
func withHeaderTimeout(timeout time.Duration, next middleware.Handler) middleware.Handler {
	expired := request.RouteTimeout("backendRequest", timeout)
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		// The response body still needs this context, so it is not canceled on return. It ends with the request's
		// context.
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
			_ = response.Body.Close() // The timeout has canceled the response, so it is incomplete.
		}
		return nil, expired
	}
}
