package timeout

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/middleware/middlewaretest"
)

func TestASilentServerTimesOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		bed, start := middlewaretest.New(t, "timeout: 5s"), time.Now()
		bed.Next = middlewaretest.Hang
		got := bed.Send(Middleware, middlewaretest.Chat())
		if got.Response.StatusCode != http.StatusGatewayTimeout || time.Since(start) != 5*time.Second {
			t.Errorf("the status is %d after %s, want 504 after 5s", got.Response.StatusCode, time.Since(start))
		}
		if reason := got.Request.Err.Error(); !strings.Contains(reason, "timeouts.request") {
			t.Errorf("the log does not name the field: %s", reason)
		}
	})
}

func TestWhatExpiresAfterTheHeadersOfTheResponse(t *testing.T) {
	for name, c := range map[string]struct {
		route       string
		status      int
		wantExpired bool
	}{
		"a stream":    {"timeout: 5s", http.StatusOK, true},
		"a WebSocket": {"timeout: 5s", http.StatusSwitchingProtocols, false},
		"no timeout":  {"timeout: 0s", http.StatusOK, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			bed := middlewaretest.New(t, c.route)
			bed.Next = middlewaretest.Respond(c.status, nil, "")
			got := bed.Send(Middleware, middlewaretest.Chat())
			time.Sleep(time.Hour)
			if expired := got.Request.Context.Err() != nil; expired != c.wantExpired {
				t.Errorf("%s: expired is %t", name, expired)
			}
		})
	}
}
