package envoy

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const base = "http://llm.example.com"

var adminURL = fmt.Sprint("http://pod:", ir.AdminPort)

func TestProbesAndMetricsAreServedWithoutTheAdminAPI(t *testing.T) {
	d := start(t, trusted{})
	d.apply(t, httpGateway)
	d.await(t, request{url: adminURL + "/readyz"}, http.StatusOK)
	if metrics := d.await(t, request{url: adminURL + "/metrics"}, http.StatusOK); !strings.Contains(metrics.body, "envoy_server_live") {
		t.Errorf("the metrics are %.200s", metrics.body)
	}
	if r := d.send(t, request{url: adminURL + "/quitquitquit", body: "now"}); r.status != http.StatusNotFound {
		t.Errorf("status %d of the admin API, want 404", r.status)
	}
}

func TestEnvoyAcceptsAllGatewaysOfTheTestData(t *testing.T) {
	// With ranges, Envoy gets both kinds of filter chains for HTTP: for proxies, and for other peers.
	d := start(t, trusted{hops: "1", ranges: "127.0.0.0/8"})
	server := netip.MustParseAddrPort(listen(t, echo("any")))
	accepted := 0
	check := func(file string, r *input.Resources) {
		for name, s := range translateForEnvoy(r).Snapshots {
			// Health checks must not reach the addresses of the test data.
			for i := range s.Endpoints {
				s.Endpoints[i].Addresses = []ir.Endpoint{{Address: server.Addr().String(), Port: int32(server.Port())}}
			}
			if refusals := d.publish(t, s); len(refusals) > 0 {
				t.Fatalf("%s: Envoy refuses Gateway %s: %v", file, name, refusals)
			}
			accepted++
		}
	}
	for _, file := range glob(t, "*.in.yaml") {
		check(file, read(t, readFile(t, file)))
	}
	// These files have a route without a Gateway.
	forAllKinds := gatewayWith(`listeners: [{name: http, port: 80, protocol: HTTP}, {name: tcp, port: 81, protocol: TCP},
  {name: udp, port: 82, protocol: UDP}, {name: tls, port: 443, protocol: TLS, tls: {mode: Passthrough}}]`)
	for _, file := range glob(t, "rules/*.in.yaml") {
		r := read(t, forAllKinds, readFile(t, testdata+"rules/services.yaml"), readFile(t, file))
		attachRoutes(r)
		check(file, r)
	}
	t.Logf("Envoy has accepted %d Gateways", accepted)
}

func attachRoutes(r *input.Resources) {
	parents := []gatewayv1.ParentReference{{Name: gatewayv1.ObjectName(gateway.Name)}}
	for _, route := range r.HTTPRoutes {
		route.Spec.ParentRefs = parents
	}
	for _, route := range r.GRPCRoutes {
		route.Spec.ParentRefs = parents
	}
	for _, route := range r.TLSRoutes {
		route.Spec.ParentRefs = parents
	}
	for _, route := range r.TCPRoutes {
		route.Spec.ParentRefs = parents
	}
	for _, route := range r.UDPRoutes {
		route.Spec.ParentRefs = parents
	}
}

func glob(t *testing.T, pattern string) []string {
	t.Helper()
	files, err := filepath.Glob(testdata + pattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("the test data has no %s (%v)", pattern, err)
	}
	return files
}

func TestRouting(t *testing.T) {
	d := start(t, trusted{})
	d.apply(t, httpGateway, echoService(t, "default"), echoService(t, "matched"), route("llm",
		to("default"),
		to("matched")+", matches: [{path: {value: /prefix}}, {path: {type: Exact, value: /exact}}, {path: {type: RegularExpression, value: '/v[0-9]+'}}]",
		to("matched")+", matches: [{headers: [{name: team, value: red}]}, {headers: [{name: X-Gateway-Model-Name, value: small}]}]",
		to("matched")+", matches: [{queryParams: [{name: model, value: 'org/größe 1+1=50%'}]}]",
		to("matched")+", matches: [{queryParams: [{name: pattern, type: RegularExpression, value: 'a/.*'}]}]",
		to("matched")+", matches: [{headers: [{name: X-Real-IP, value: 192.0.2.1}]}]",
	))
	d.await(t, request{url: base}, http.StatusOK)
	for _, c := range []struct {
		name, want string
		request
	}{
		{"prefix", "matched", request{url: base + "/prefix/a"}},
		{"part of a segment", "default", request{url: base + "/prefixes"}},
		{"dots", "matched", request{url: base + "/a/../exact"}},
		{"below an exact path", "default", request{url: base + "/exact/a"}},
		{"expression", "matched", request{url: base + "/v12"}},
		{"header", "matched", request{url: base, header: map[string]string{"Team": "red"}}},
		{"other header", "default", request{url: base, header: map[string]string{"Team": "blue"}}},
		{"model in the header", "matched", request{url: base, header: map[string]string{"X-Gateway-Model-Name": "small"}}},
		{"escaped query", "matched", request{url: base + "/?model=org%2Fgr%C3%B6%C3%9Fe+1%2B1%3D50%25"}},
		{"query with other escapes", "matched", request{url: base + "/?a=b&model=%6frg/gr%c3%b6%c3%9fe%201%2b1=50%25"}},
		{"query with a plus for a plus", "default", request{url: base + "/?model=org%2Fgr%C3%B6%C3%9Fe+1+1%3D50%25"}},
		{"query in upper case", "default", request{url: base + "/?model=ORG%2Fgr%C3%B6%C3%9Fe+1%2B1%3D50%25"}},
		{"expression for a query", "matched", request{url: base + "/?pattern=a/b"}},
		// docs/envoy.md lists these differences.
		{"difference: model in the body", "default", request{url: base + "/v1/chat/completions", body: modelserver.ChatBody("small", "Hi", false)}},
		{"difference: expression for an escaped query", "default", request{url: base + "/?pattern=a%2Fb"}},
		{"difference: header that describes the client", "default", request{url: base, header: map[string]string{"X-Real-IP": "192.0.2.1"}}},
		{"difference: escaped name in a query", "default", request{url: base + "/?p%61ttern=a/b"}},
	} {
		if r := d.send(t, c.request); r.received.Server != c.want {
			t.Errorf("%s: status %d from server %q, want %q", c.name, r.status, r.received.Server, c.want)
		}
	}
}

func TestNoRequestFailsWhileTheConfigurationChanges(t *testing.T) {
	d := start(t, trusted{})
	var requests [3]atomic.Int64
	var servers [3]string
	for i := range servers {
		model := modelserver.New(modelserver.Options{Models: []string{"llm"}})
		servers[i] = listen(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			requests[i].Add(1)
			model.ServeHTTP(w, r)
		}))
	}
	d.apply(t, httpGateway, service("old", servers[0]), route("llm", to("old")))
	d.await(t, request{url: base + "/v1/models"}, http.StatusOK)
	stop := modelserver.StartLoad(t.Context(), d.client(), base, "llm")
	defer stop()
	for _, step := range []struct {
		change  string
		server  int
		objects []string
	}{
		{"the endpoints", 1, []string{service("old", servers[1]), route("llm", to("old"))}},
		{"the backend", 2, []string{service("new", servers[2]), route("llm", to("new"))}},
		{"the cluster", 0, []string{service("new", servers[0]), route("llm", to("new")), roundRobin("new")}},
		{"the first backend", 1, []string{service("old", servers[1]), route("llm", to("old"))}},
	} {
		d.apply(t, append(step.objects, httpGateway)...)
		before := requests[step.server].Load()
		gangwaytesting.Eventually(t, "requests follow a change of "+step.change, func(context.Context) error {
			if got := requests[step.server].Load() - before; got < 20 {
				return fmt.Errorf("server %d has got %d", step.server, got)
			}
			return nil
		})
	}
	if load := stop(); len(load.Failed) > 0 {
		t.Errorf("%d of %d requests failed, the first with %s", len(load.Failed), load.Sent, load.Failed[0])
	}
}

func TestRequestsWithLargeBodiesAreRepeated(t *testing.T) {
	d := start(t, trusted{})
	var refused atomic.Int64
	busy := listen(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		refused.Add(1)
		w.WriteHeader(http.StatusServiceUnavailable)
	}))
	healthy := listen(t, echo("healthy"))
	d.apply(t, httpGateway,
		service("dead", gangwaytesting.FreeAddress(t), healthy), roundRobin("dead"), service("busy", busy, healthy), roundRobin("busy"),
		route("llm",
			to("dead")+", matches: [{path: {value: /dead}}]",
			to("busy")+", matches: [{path: {value: /busy}}], retry: {codes: [503], attempts: 1}",
		),
		route("checked", to("busy")+", matches: [{path: {value: /checked}}], retry: {codes: [503], attempts: 1}"), denyText("checked", "password"))
	d.await(t, request{url: base}, http.StatusNotFound)
	body := strings.Repeat("a", 3<<20)
	for _, path := range []string{"/dead", "/busy", "/checked"} {
		for i := range 20 {
			if r := d.send(t, request{url: base + path, body: body}); r.received.Bytes != int64(len(body)) {
				t.Errorf("%s, request %d: status %d: %.100s", path, i, r.status, r.body)
			}
		}
	}
	if refused.Load() == 0 {
		t.Error("the busy server got no request")
	}
	metrics := d.send(t, request{url: adminURL + "/metrics"})
	if !regexp.MustCompile(`envoy_cluster_upstream_cx_connect_fail\{.*/dead/.*\} [1-9]`).MatchString(metrics.body) {
		t.Error("the dead server got no request")
	}
}

func TestPluginChecksBodies(t *testing.T) {
	d := start(t, trusted{})
	d.apply(t, httpGateway, echoService(t, "llm"), route("open", to("llm")),
		route("checked", to("llm")+", matches: [{path: {value: /checked}}]"), denyText("checked", "password"))
	d.await(t, request{url: base}, http.StatusOK)
	h2c := d.client()
	h2c.Transport.(*http.Transport).Protocols = &http.Protocols{}
	h2c.Transport.(*http.Transport).Protocols.SetUnencryptedHTTP2(true)
	large := strings.Repeat("a", 3<<20)
	for protocol, client := range map[string]*http.Client{"HTTP/1.1": d.client(), "HTTP/2": h2c} {
		for _, c := range []struct {
			path, body string
			want       int
		}{
			{"/checked", "hello", http.StatusOK},
			{"/checked", "my password", http.StatusBadRequest},
			{"/open", "my password", http.StatusOK},
			{"/checked", large, http.StatusOK},
			{"/checked", large + "password", http.StatusBadRequest},
			{"/checked", strings.Repeat("a", 30<<20), http.StatusOK},
			{"/open", strings.Repeat("a", 40<<20), http.StatusOK},
		} {
			r := d.send(t, request{url: base + c.path, body: c.body, client: client})
			if r.status != c.want || c.want == http.StatusOK && r.received.Bytes != int64(len(c.body)) {
				t.Errorf("%s, %d bytes to %s: status %d, want %d: %.100s", protocol, len(c.body), c.path, r.status, c.want, r.body)
			}
		}
	}
}

// Envoy cannot check API keys, so it must not let anybody in.
func TestRouteWithAPIKeysIsClosed(t *testing.T) {
	d := start(t, trusted{})
	d.apply(t, httpGateway, echoService(t, "llm"), route("open", to("llm")),
		route("guarded", to("llm")+", matches: [{queryParams: [{name: model, value: org/large}]}]"),
		routePolicy("TokenPolicy", "guarded", "apiKeys: {secret: keys}"), object("v1", "Secret", "keys", "data: {alice: c2stMDEyMzQ1Njc4OWFiY2RlZg==}"))
	d.await(t, request{url: base}, http.StatusOK)
	for _, query := range []string{"model=org/large", "model=org%2Flarge"} {
		r := d.send(t, request{url: base + "/?" + query, header: map[string]string{"Authorization": "Bearer sk-0123456789abcdef"}})
		if r.status != http.StatusServiceUnavailable {
			t.Errorf("%s: status %d, want 503", query, r.status)
		}
	}
}

func TestOnlyUpgradesToWebSocketAreForwarded(t *testing.T) {
	d := start(t, trusted{})
	switchesToAnything := listen(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Upgrade") == "" {
			return
		}
		c, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			t.Error(err)
			return
		}
		defer c.Close()
		fmt.Fprintf(c, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: %s\r\n\r\n", r.Header.Get("Upgrade"))
	}))
	d.apply(t, httpGateway, service("llm", switchesToAnything), route("llm", to("llm")))
	d.await(t, request{url: base}, http.StatusOK)
	for upgrade, want := range map[string]int{
		"TLS/1.2": http.StatusOK, "h2c": http.StatusOK, "TLS/1.2, HTTP/1.1": http.StatusOK, "websockets": http.StatusOK,
		"websocket": http.StatusSwitchingProtocols, "WebSocket": http.StatusSwitchingProtocols,
	} {
		if r := d.send(t, request{url: base, header: map[string]string{"Connection": "Upgrade", "Upgrade": upgrade}}); r.status != want {
			t.Errorf("Upgrade: %s gets status %d, want %d", upgrade, r.status, want)
		}
	}
}
