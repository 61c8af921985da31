package providerclient

import (
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/egress"
)

func TestTimeUntilARetry(t *testing.T) {
	now, client := time.Unix(1e9, 0).UTC(), &Client{Retries: 8, Backoff: time.Second}
	for _, c := range []struct {
		attempts, status int
		retryAfter       string
		err              error
		// seconds is 0 without a retry.
		seconds float64
	}{
		{1, 500, "", nil, 1},
		{3, 529, "1", nil, 4},
		{8, 408, "", nil, 30},
		{9, 500, "", nil, 0},
		{1, 400, "1", nil, 0},
		{1, 508, "", nil, 0},
		{1, 429, "7", nil, 7},
		{1, 429, now.Add(9 * time.Second).Format(http.TimeFormat), nil, 9},
		{1, 429, "31", nil, 0},
		{1, 429, "1e300", nil, 0},
		{1, 429, "NaN", nil, 1},
		{1, 0, "", io.EOF, 1},
		{1, 0, "", egress.ErrRefused, 0},
		{1, 0, "", &egress.ProxyError{IsRefusal: true}, 0},
	} {
		response := &http.Response{StatusCode: c.status, Header: http.Header{"Retry-After": {c.retryAfter}}}
		wait, again := (&Call{client: client, Attempts: c.attempts}).retryAfter(response, c.err, now)
		if again != (c.seconds > 0) || again && (wait.Seconds() < c.seconds || wait.Seconds() > c.seconds*1.25) {
			t.Errorf("%+v: got %s, %t", c, wait, again)
		}
	}
}

func TestConnectionsAreRenewed(t *testing.T) {
	c := Client{clients: NewClients(egress.Guard{}, nil)}
	now := time.Now()
	if first := c.connections(now); c.connections(now.Add(connectionAge-1)) != first || c.connections(now.Add(connectionAge)) == first {
		t.Error("new requests must share connections for one minute, and then resolve the name again")
	}
}
