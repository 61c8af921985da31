package retry

import (
	"context"
	"errors"
	"io"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/middlewaretest"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

const twoRetries = `retry_policy: {retry_on: "reset,retriable-status-codes", retriable_status_codes: [503], num_retries: 2, per_try_timeout: 5s}`

// inTurn gives each try to the next server.
func inTurn(servers []middleware.Handler) middleware.Handler {
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		server := servers[0]
		servers = servers[1:]
		return server(req, attempt, r)
	}
}

func TestWhatIsRepeated(t *testing.T) {
	const text = `{"prompt":"hi"}`
	ok := middlewaretest.Respond(http.StatusOK, nil, "")
	busy := middlewaretest.Respond(http.StatusServiceUnavailable, nil, "")
	broken := middlewaretest.Respond(http.StatusInternalServerError, nil, "")
	for name, c := range map[string]struct {
		servers               []middleware.Handler
		wantTries, wantStatus int
	}{
		"a listed status":   {[]middleware.Handler{busy, ok, ok}, 2, http.StatusOK},
		"another status":    {[]middleware.Handler{broken, ok}, 1, http.StatusInternalServerError},
		"no response":       {[]middleware.Handler{middleware.Refuse(io.EOF), ok}, 2, http.StatusOK},
		"a silent server":   {[]middleware.Handler{middlewaretest.Hang, ok}, 2, http.StatusOK},
		"no retries left":   {[]middleware.Handler{busy, busy, busy, ok}, 3, http.StatusServiceUnavailable},
		"a silent last try": {[]middleware.Handler{busy, busy, middlewaretest.Hang, ok}, 3, http.StatusGatewayTimeout},
	} {
		synctest.Test(t, func(t *testing.T) {
			bed := middlewaretest.New(t, twoRetries)
			bed.Next = inTurn(c.servers)
			got := bed.Send(Middleware, middlewaretest.Post("/v1/completions", text))
			if len(got.Sent) != c.wantTries || got.Response.StatusCode != c.wantStatus {
				t.Errorf("%s: status %d after %d tries, want %d after %d", name, got.Response.StatusCode, len(got.Sent), c.wantStatus, c.wantTries)
			}
			for i, sent := range got.Sent {
				if sent.Body != text {
					t.Errorf("%s: try %d has the body %q", name, i+1, sent.Body)
				}
			}
		})
	}
}

func TestABodyThatCannotBeKeptIsSentOnce(t *testing.T) {
	bed := middlewaretest.New(t, twoRetries)
	bed.Budget.Each = 4
	bed.Next = middlewaretest.Respond(http.StatusServiceUnavailable, nil, "")
	bed.Send(Middleware, middlewaretest.Chat()).Forwarded(t)
}

func TestAClientThatLeavesDuringTheBackoffGetsNoRetry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		bed := middlewaretest.New(t, twoRetries)
		bed.Next = middlewaretest.Respond(http.StatusServiceUnavailable, nil, "")
		ctx, leave := context.WithCancel(t.Context())
		time.AfterFunc(time.Millisecond, leave)
		got := bed.Send(Middleware, middlewaretest.Chat().WithContext(ctx))
		if len(got.Sent) != 1 || !errors.Is(got.Err, context.Canceled) {
			t.Errorf("%d tries with the error %v, want one that is canceled", len(got.Sent), got.Err)
		}
	})
}
