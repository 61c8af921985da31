package proxy

import (
	"context"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/body"
)

// withRetries repeats a request as its Route says. One whose body cannot be kept is repeated only if nothing was sent.
func withRetries(t target, next handler) handler {
	retry := t.route.Forward.Retry
	if retry == nil {
		return next
	}
	if retry.Timeout > 0 {
		next = withAttemptTimeout(retry.Timeout, next)
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		content := body.Of(r)
		if content != nil {
			content.Keep()
		}
		for attempt := 0; ; attempt++ {
			response, err := next(e, r)
			switch {
			case attempt >= retry.Attempts, r.Context().Err() != nil, !content.Repeatable(),
				err == nil && !retry.Repeats(response.StatusCode):
				return response, err
			case err == nil:
				_ = response.Body.Close() // Nobody reads it.
			}
			select {
			case <-time.After(retry.Backoff(attempt)):
			case <-r.Context().Done():
				return nil, r.Context().Err()
			}
		}
	}
}

// withAttemptTimeout limits the time until the headers of the response.
func withAttemptTimeout(timeout time.Duration, next handler) handler {
	expired := &timeoutError{"backendRequest", timeout}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		// The context ends with that of the request: the body of the response needs it.
		ctx, cancel := context.WithCancelCause(r.Context())
		timer := time.AfterFunc(timeout, func() { cancel(expired) })
		if i := e.inference; i != nil {
			i.call.HeaderTimer, i.call.HeaderTimeout = timer, timeout
		}
		response, err := next(e, r.WithContext(ctx))
		if timer.Stop() {
			return response, err
		}
		if err == nil {
			_ = response.Body.Close() // It is incomplete.
		}
		return nil, expired
	}
}
