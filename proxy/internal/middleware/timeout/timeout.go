// Package timeout is the middleware that enforces a route's request timeout.
package timeout

import (
	"context"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Middleware cancels a request whose response has not ended within the route's timeout. For a WebSocket, the timeout
// applies only until the connection is upgraded.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	f := t.Route.Forward
	if f.Timeout <= 0 {
		return next
	}
	expired := request.RouteTimeout(f.TimeoutField, f.Timeout)
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		// A rerouted request keeps the earlier of the two deadlines.
		if req.Timeout != nil {
			if time.Until(req.Deadline) <= f.Timeout {
				return next(req, attempt, r)
			}
			req.Timeout.Stop()
		}
		// The context does not need to be canceled elsewhere, because it ends with the request's context.
		ctx, cancel := context.WithCancelCause(r.Context())
		timer := time.AfterFunc(f.Timeout, func() { cancel(expired) })
		req.Context, req.Timeout, req.Deadline = ctx, timer, time.Now().Add(f.Timeout)
		req.AtEnd(func() { timer.Stop() })
		response, err := next(req, attempt, r.WithContext(ctx))
		if err == nil && response.StatusCode == http.StatusSwitchingProtocols {
			timer.Stop()
		}
		return response, err
	}
}
