package rewrite

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/gangway-serving/gangway/proxy/internal/middleware/middlewaretest"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

func TestTheRouteChangesHostAndPath(t *testing.T) {
	bed := middlewaretest.New(t, "host_rewrite_literal: engine.example.com", "prefix_rewrite: /v1/")
	sent := bed.Send(Middleware, middlewaretest.Post("/models/meta%2Fllama?a=b", "")).Forwarded(t)
	if sent.Host != "engine.example.com" || sent.URI != "/v1/models/meta%2Fllama?a=b" {
		t.Errorf("the server gets %s%s", sent.Host, sent.URI)
	}
}

func TestHeadersFollowTheRulesForProxies(t *testing.T) {
	bed := middlewaretest.New(t)
	header := http.Header{"Connection": {"X-Hop"}, "X-Hop": {"1"}, "X-Kept": {"1"}}
	bed.Next = middlewaretest.Respond(http.StatusOK, header, "")
	r := middlewaretest.Chat()
	r.Header = header.Clone()
	r.Header.Set("X-Forwarded-For", "203.0.113.9")

	got := bed.Send(Middleware, r)
	sent := got.Forwarded(t)
	for name, want := range map[string]string{"Connection": "", "X-Hop": "", "X-Kept": "1", request.IDHeader: got.Request.Log.RequestID} {
		if server, client := sent.Header.Get(name), got.Response.Header.Get(name); server != want || client != want {
			t.Errorf("%s: the server gets %q and the client %q, want %q", name, server, client, want)
		}
	}
	if address := sent.Header.Get("X-Forwarded-For"); address != middlewaretest.ClientAddress {
		t.Errorf("X-Forwarded-For is %q, want the address of the connection", address)
	}
}

func TestOnlyAnAllowedWebSocketSwitchesProtocols(t *testing.T) {
	for _, c := range []struct {
		mayUpgrade      bool
		asked, answered string
		want            int
	}{
		{true, "websocket", "websocket", http.StatusSwitchingProtocols},
		{false, "websocket", "websocket", http.StatusBadGateway},
		{true, "websocket", "h2c", http.StatusBadGateway},
		{true, "h2c", "websocket", http.StatusBadGateway},
	} {
		bed := middlewaretest.New(t)
		bed.Client.MayUpgrade = c.mayUpgrade
		bed.Next = middlewaretest.Respond(http.StatusSwitchingProtocols, http.Header{"Connection": {"Upgrade"}, "Upgrade": {c.answered}}, "")
		r := httptest.NewRequest(http.MethodGet, "/v1/realtime", http.NoBody)
		r.Header = http.Header{"Connection": {"Upgrade"}, "Upgrade": {c.asked}}
		got := bed.Send(Middleware, r)
		if got.Response.StatusCode != c.want {
			t.Errorf("%+v: the status is %d", c, got.Response.StatusCode)
		}
	}
}

func TestAMissingBackendGivesTheStatusOfTheRoute(t *testing.T) {
	bed := middlewaretest.New(t, "cluster_not_found_response_code: INTERNAL_SERVER_ERROR")
	delete(bed.Table.Clusters, middlewaretest.Cluster)
	bed.Send(Middleware, middlewaretest.Chat()).WantRefusal(t, http.StatusInternalServerError, "backend_not_found")
}
