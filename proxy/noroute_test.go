package proxy

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
)

func TestNoRouteNamesTheHost(t *testing.T) {
	b := newBed(t, withRoutes([]*ir.Route{{Match: ir.Match{Path: ir.Value{Kind: ir.Exact, Value: "/other"}}, Status: http.StatusOK}}))
	long := strings.Repeat("a", 5000)
	for _, c := range []struct{ target, host, want string }{
		{"GET /", "localhost:8080", `no route matches the request for the host "localhost:8080"`},
		{"GET /", "a%sb", `"a%sb"`},
		{"GET /", long, `"` + long[:256] + `"`},
		{"POST /v1/chat/completions", "localhost", `"message":"no route matches the request for the host \"localhost\""`},
	} {
		head := c.target + " HTTP/1.1\r\nHost: " + c.host + "\r\nAccept: application/json\r\n\r\n"
		text, err := io.ReadAll(expectStatus(t, b.begin(t, "80", head), http.StatusNotFound).Body)
		if err != nil || !strings.Contains(string(text), c.want) {
			t.Errorf("got %s, %v, want %s", text, err, c.want)
		}
	}
}
