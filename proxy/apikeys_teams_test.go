package proxy

import (
	"encoding/base64"
	"net/http"
	"net/http/httputil"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// twoTeams has the model qwen of the namespace ai with alice's key, and a default of the host without a policy. It
// returns the default's route, and what the servers receive.
func twoTeams(t *testing.T, routeNamespace, backendNamespace string) (*ir.Snapshot, *ir.Route, chan string) {
	received := make(chan string, 2)
	server := backend(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		text, _ := httputil.DumpRequest(r, true)
		received <- string(text)
	}))
	other := &ir.Route{Name: routeNamespace + "/default/0/0", Match: all, Backends: []ir.WeightedBackend{{Backend: "Service/" + backendNamespace + "/engine/80", Weight: 1}}}
	s := withRoutes([]*ir.Route{other})
	addModel(s, exactly("qwen"), "Service/ai/engine/80", server).Name = "ai/qwen/0/0"
	s.Backends = append(s.Backends, ir.Backend{Name: "Service/b/engine/80", Protocol: ir.HTTP1})
	s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: "Service/b/engine/80", Addresses: []ir.Endpoint{server}})
	return addTokenPolicy(s, tokenpolicy.Config{}, "alice", "a+b/c,d="), other, received
}

func TestAKeyIsRemovedWhereverItTravels(t *testing.T) {
	s, _, received := twoTeams(t, "b", "b")
	c := newBed(t, s).client(t)
	basic := base64.StdEncoding.EncodeToString([]byte("user:sk-alice"))
	for _, tc := range []struct{ query, headers, kept string }{
		{"", asAlice, ""},
		{"", "Authorization: token\tsk-alice", ""},
		{"", "Authorization: Bearer sk-a+b/c,d=", ""},
		{"", "Authorization: Basic " + basic, ""},
		{"", "Authorization: Bearer of-b\n" + asAlice, "Authorization: Bearer of-b\r\n"},
		{"", "X-Api-Key: sk-alice, of-b\nApi-Key: sk-alice", "X-Api-Key: of-b\r\n"},
		{"", "X-Goog-Api-Key: sk-alice\nX-Auth-Token: Bearer sk-alice", ""},
		{"", `Cookie: api_key="sk-alice"; theme=dark`, "Cookie: theme=dark\r\n"},
		{"", "Sec-WebSocket-Protocol: realtime, openai-insecure-api-key.sk-alice, beta", "Protocol: realtime, beta\r\n"},
		{"&api-key=sk-alice&a=%7e&key=sk%2Dalice", "", "&a=%7e HTTP"},
		{"&access_token=sk-a+b/c,d=&Authorization=Bearer+sk-alice&key=of-b", "", "&key=of-b HTTP"},
	} {
		// The first request is misspelled. The second one has a key for its own model, and a copy of it.
		for model, more := range map[string]string{"qwen3": "", "qwen": "\nApi-Key: sk-alice"} {
			headers := strings.FieldsFunc(tc.headers+more, func(r rune) bool { return r == '\n' })
			if r, text := do(t, c, "GET http://llm.example.com/v1/realtime?model="+model+tc.query, headers...); r.StatusCode != http.StatusOK {
				t.Fatalf("%s %q: %s", model, tc, text)
			}
			if got := <-received; strings.Contains(got, "sk-") || strings.Contains(got, "alice") || strings.Contains(got, basic) || !strings.Contains(got, tc.kept) {
				t.Errorf("%s %q: the server got\n%s", model, tc, got)
			}
		}
	}
}

func TestAKeyStaysInItsNamespace(t *testing.T) {
	const ofB = "Service/b/engine/80"
	for name, tc := range map[string]struct {
		route, backend string
		change         func(*ir.Snapshot, *ir.Route)
		passes         bool
	}{
		"an engine of its namespace that checks keys itself": {route: "ai", backend: "ai", passes: true},
		"a granted backend":       {route: "ai", backend: "b"},
		"a route of another team": {route: "b", backend: "ai"},
		"a mirror": {route: "ai", backend: "ai", change: func(_ *ir.Snapshot, r *ir.Route) {
			r.Mirrors = []ir.Mirror{{Backend: ofB, Numerator: 1, Denominator: 1}}
		}},
		"a reserve": {route: "ai", backend: "ai", change: func(_ *ir.Snapshot, r *ir.Route) {
			r.Backends = append(r.Backends, ir.WeightedBackend{Backend: ofB})
		}},
		"a plugin": {route: "ai", backend: "ai", change: func(s *ir.Snapshot, r *ir.Route) {
			s.Filters = append(s.Filters, ir.Filter{Name: "wasm", Policy: "WasmPlugin/b/p", Config: []byte(`{"failOpen":true}`)})
			r.Filters = []ir.FilterRef{{Name: "wasm", Policy: "WasmPlugin/b/p"}}
		}},
		"a team that has the same key": {route: "b", backend: "b", passes: true, change: func(s *ir.Snapshot, _ *ir.Route) {
			s.Filters = append(s.Filters, s.Filters[0])
			s.Filters[1].Policy = "TokenPolicy/b/p"
		}},
	} {
		s, route, received := twoTeams(t, tc.route, tc.backend)
		if tc.change != nil {
			tc.change(s, route)
		}
		newBed(t, s).expectChat(t, http.StatusOK, `{"model":"qwen3"}`, asAlice)
		for range 1 + len(route.Mirrors) {
			if got := <-received; strings.Contains(got, "sk-alice") != tc.passes {
				t.Errorf("%s: the server got\n%s", name, got)
			}
		}
	}
}

func TestAKeyCannotRemoveOtherHeaders(t *testing.T) {
	s, _, received := twoTeams(t, "b", "b")
	s.Filters[0].Secret = []byte(`{"` + tokenpolicy.Hash("application/json") + `":"a","` + tokenpolicy.Hash("Bearer") + `":"a"}`)
	newBed(t, s).expectChat(t, http.StatusOK, `{"model":"other"}`, "Content-Type: application/json", asBob)
	if got := <-received; !strings.Contains(got, "application/json") || !strings.Contains(got, asBob) {
		t.Errorf("the server got\n%s", got)
	}
}
