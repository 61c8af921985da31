package proxy

import (
	"context"
	"fmt"
	"net/http"
	"time"
)

// timeoutError says which of the timeouts of a route has ended a request.
type timeoutError struct {
	field string
	limit time.Duration
}

func (e *timeoutError) Error() string {
	return fmt.Sprintf("timeouts.%s of the route (%s) has expired", e.field, e.limit)
}

func (*timeoutError) Unwrap() error { return context.DeadlineExceeded }

// withTimeout limits the time until the end of the response, or until a WebSocket begins.
func withTimeout(t target, next handler) handler {
	f := t.route.Forward
	if f.Timeout <= 0 {
		return next
	}
	expired := &timeoutError{f.TimeoutField, f.Timeout}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		// The context ends with that of the request.
		ctx, cancel := context.WithCancelCause(r.Context())
		timer := time.AfterFunc(f.Timeout, func() { cancel(expired) })
		e.ctx, e.timeout = ctx, timer
		e.atEnd(func() { timer.Stop() })
		response, err := next(e, r.WithContext(ctx))
		if err == nil && response.StatusCode == http.StatusSwitchingProtocols {
			timer.Stop()
		}
		return response, err
	}
}

// pauseTimeout stops the timeout of the route, which begins anew at resume. A wait has a limit of its own.
func (e *exchange) pauseTimeout() (resume func()) {
	if e.timeout == nil || !e.timeout.Stop() {
		return func() {}
	}
	return func() { e.timeout.Reset(e.route.Forward.Timeout) }
}
