package retry

import (
	"context"
	"errors"
	"io"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/request/link"
	"github.com/gangway-serving/gangway/proxy/internal/request/link/linktest"
)

const twoRetries = `retry_policy: {retry_on: "reset,retriable-status-codes", retriable_status_codes: [503], num_retries: 2, per_try_timeout: 5s}`

// inTurn gives each try to the next server.
func inTurn(servers []link.Handler) link.Handler {
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		server := servers[0]
		servers = servers[1:]
		return server(req, attempt, r)
	}
}

func TestWhatIsRepeated(t *testing.T) {
	const text = `{"prompt":"hi"}`
	ok := linktest.Respond(http.StatusOK, nil, "")
	busy := linktest.Respond(http.StatusServiceUnavailable, nil, "")
	broken := linktest.Respond(http.StatusInternalServerError, nil, "")
	for name, c := range map[string]struct {
		servers               []link.Handler
		wantTries, wantStatus int
	}{
		"a listed status":   {[]link.Handler{busy, ok, ok}, 2, http.StatusOK},
		"another status":    {[]link.Handler{broken, ok}, 1, http.StatusInternalServerError},
		"no response":       {[]link.Handler{link.Refuse(io.EOF), ok}, 2, http.StatusOK},
		"a silent server":   {[]link.Handler{linktest.Hang, ok}, 2, http.StatusOK},
		"no retries left":   {[]link.Handler{busy, busy, busy, ok}, 3, http.StatusServiceUnavailable},
		"a silent last try": {[]link.Handler{busy, busy, linktest.Hang, ok}, 3, http.StatusGatewayTimeout},
	} {
		synctest.Test(t, func(t *testing.T) {
			bed := linktest.New(t, twoRetries)
			bed.Next = inTurn(c.servers)
			got := bed.Send(Middleware, linktest.Post("/v1/completions", text))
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
	bed := linktest.New(t, twoRetries)
	bed.Budget.Each = 4
	bed.Next = linktest.Respond(http.StatusServiceUnavailable, nil, "")
	bed.Send(Middleware, linktest.Chat()).Forwarded(t)
}

func TestAClientThatLeavesDuringTheBackoffGetsNoRetry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		bed := linktest.New(t, twoRetries)
		bed.Next = linktest.Respond(http.StatusServiceUnavailable, nil, "")
		ctx, leave := context.WithCancel(t.Context())
		time.AfterFunc(time.Millisecond, leave)
		got := bed.Send(Middleware, linktest.Chat().WithContext(ctx))
		if len(got.Sent) != 1 || !errors.Is(got.Err, context.Canceled) {
			t.Errorf("%d tries with the error %v, want one that is canceled", len(got.Sent), got.Err)
		}
	})
}
