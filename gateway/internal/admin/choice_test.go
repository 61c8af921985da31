package admin

import (
	"encoding/json"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

const qwenBackend = "Service/demo/a/80"

// serverWithChoice returns a Server in which the model qwen has two servers and these settings.
func serverWithChoice(t *testing.T, o Options, settings *balancing.Settings) *Server {
	s := newServer(t, o, modelsFile)
	g := (*s.gateways.Load())()[0]
	g.backends[qwenBackend] = adminapi.Backend{Name: qwenBackend, Servers: []string{"10.0.0.1:80", "10.0.0.2:80"}}
	for i := range g.snapshot.Backends {
		g.snapshot.Backends[i].Model, g.snapshot.Backends[i].Balancing = true, settings
	}
	return s
}

// serverWithDataPlane is serverWithChoice with two Pods of data planes. One has connected, and plane is its admin port.
func serverWithDataPlane(t *testing.T, plane *httptest.Server, settings *balancing.Settings) *Server {
	named := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: "demo", Name: name, Labels: map[string]string{gatewayv1.GatewayNameLabelKey: "llm"}}
	}
	s := serverWithChoice(t, Options{Live: new(kubetest.Cache).Put(
		&corev1.Pod{ObjectMeta: named("connected"), Status: corev1.PodStatus{PodIP: "127.0.0.1"}},
		&coordinationv1.Lease{ObjectMeta: named("connected"), Spec: coordinationv1.LeaseSpec{RenewTime: new(metav1.NowMicro())}},
		&corev1.Pod{ObjectMeta: named("only-labelled"), Status: corev1.PodStatus{PodIP: "127.0.0.1"}},
	)}, settings)
	s.dataPlanePort = plane.Listener.Addr().(*net.TCPAddr).Port
	return s
}

func explainQwen(t *testing.T, s *Server, request string) adminapi.WeightedBackend {
	t.Helper()
	return get[adminapi.Explanation](t, s, "/v1/explain?model=qwen&url=llm/v1/"+request).Items[0].Backends[0]
}

func TestExplainNamesTheRuleThatChoosesTheServer(t *testing.T) {
	byHeader := &balancing.Settings{Type: balancing.ConsistentHash, HashKey: balancing.KeyHeader, HashHeader: "x-user"}
	for _, tc := range []struct {
		settings      *balancing.Settings
		envoy         bool
		request, want string
	}{
		{nil, false, "completions", "PrefixAware: the server with the lowest expected time to first token"},
		{nil, false, "embeddings", "PrefixAware: the least busy server, because the operation has no prompt"},
		{nil, false, "responses/resp_1/cancel", ": the server that stored the response"},
		{nil, true, "completions", "LeastRequest: the server with the fewest"},
		{&balancing.Settings{Type: balancing.RoundRobin}, false, "completions", "RoundRobin: round robin across the servers"},
		{&balancing.Settings{Session: balancing.Session{Name: "X-S"}}, false, "completions", "PrefixAware: the server of the session in X-S, otherwise the server with the lowest expected time"},
		{&balancing.Settings{Type: balancing.ConsistentHash}, false, "completions", "ConsistentHash: the same server for the same client address"},
		{byHeader, false, "completions&header=X-User:a", "ConsistentHash: the same server for the same header x-user"},
		{byHeader, false, "completions", "ConsistentHash: the server with the fewest open requests, because the request has no header x-user"},
	} {
		s := serverWithChoice(t, Options{}, tc.settings)
		(*s.gateways.Load())()[0].envoy = tc.envoy
		b := explainQwen(t, s, tc.request)
		if got := b.Balancer + ": " + b.Choice; !strings.HasPrefix(got, tc.want) {
			t.Errorf("%s: got %q, want %q", tc.request, got, tc.want)
		}
	}
}

func TestExplainAsksTheDataPlanesThatHaveConnected(t *testing.T) {
	want := []adminapi.Backlog{{Server: "10.0.0.1:80", Sequences: 1, PromptBytes: 9000}, {Server: "10.0.0.2:80", LeastBusy: true}}
	plane := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == adminapi.BacklogsPath && r.URL.Query().Get("backend") == qwenBackend {
			_ = json.NewEncoder(w).Encode(want)
		}
	}))
	defer plane.Close()
	s := serverWithDataPlane(t, plane, nil)
	must(t, gangwaytesting.Equal([]adminapi.Backlogs{{Pod: "connected", Servers: want}}, explainQwen(t, s, "completions").DataPlanes))

	plane.Close()
	if b := explainQwen(t, s, "completions"); b.Choice == "" || !strings.Contains(b.DataPlanes[0].Problem, "proxy Pod connected is unavailable") {
		t.Errorf("without an answer of the data plane: %+v", b)
	}
}
