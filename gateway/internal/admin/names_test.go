package admin

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// renamed returns the names of a model that goes from llama to qwen, for which the alias chat stands.
func renamed(oldServers, newServers string) *balancing.Names {
	revision := func(model, hosts string) balancing.Revision {
		r := balancing.Revision{Models: []string{model}, Others: balancing.RefusesOthers}
		for host := range strings.FieldsSeq(hosts) {
			r.Servers = append(r.Servers, host+":80")
		}
		return r
	}
	return &balancing.Names{Revisions: []balancing.Revision{revision("llama", oldServers), revision("qwen", newServers)}}
}

// serverWithSettings returns a Server in which all models have these settings, and the servers of their Names.
func serverWithSettings(t *testing.T, settings *balancing.Settings, sleeps bool) *Server {
	s := serverWithChoice(t, Options{}, settings)
	g := (*s.gateways.Load())()[0]
	endpoints := ir.Endpoints{Backend: qwenBackend}
	for _, r := range settings.Names.Revisions {
		for _, address := range r.Servers {
			endpoints.Addresses = append(endpoints.Addresses, ir.Endpoint{Address: strings.TrimSuffix(address, ":80"), Port: 80})
		}
	}
	g.snapshot.Endpoints = []ir.Endpoints{endpoints}
	if sleeps {
		at := slices.IndexFunc(g.snapshot.Backends, func(b ir.Backend) bool { return b.Name == qwenBackend })
		g.snapshot.Backends[at].ScaleToZero.Model = "demo/a"
	}
	g.addBackends()
	return s
}

func TestExplainChoosesServersByName(t *testing.T) {
	canary := &balancing.Settings{Names: renamed("a b", "c")}
	adapter := &balancing.Settings{Names: renamed("a", "b")}
	adapter.Names.Revisions[1].Models, adapter.Names.Revisions[1].Adapters = []string{"llama"}, []string{"qwen"}
	ranks := &balancing.Settings{Names: renamed("a", "b"), Ranks: &balancing.Ranks{Ports: map[string]balancing.PortRanks{"b:80": {Count: 2}}}}
	pairs := func(oldServers, newServers string) *balancing.Settings {
		return &balancing.Settings{Names: renamed(oldServers, newServers), PrefillDecode: &balancing.PrefillDecode{Protocol: balancing.SGLang, Servers: []balancing.Server{
			{Address: "d0:80", Role: balancing.Decode, Group: "0"},
			{Address: "d1:80", Role: balancing.Decode, Group: "1"},
			{Address: "p0:80", Role: balancing.Prefill, Group: "0"},
			{Address: "p1:80", Role: balancing.Prefill, Group: "1"},
		}}}
	}
	for name, tc := range map[string]struct {
		settings      *balancing.Settings
		sleeps, envoy bool
		request, want string
	}{
		"the new name":          {settings: canary, request: "completions&model=qwen", want: "c, avoids a b"},
		"several servers":       {settings: &balancing.Settings{Names: renamed("c", "a b")}, request: "completions&model=qwen", want: "a b, avoids c, has a choice"},
		"a name in the query":   {settings: canary, request: "realtime?model=qwen", want: "c, avoids a b"},
		"an alias":              {settings: canary, request: "completions&model=chat", want: "a b c, as llama to a b, has a choice"},
		"a stored response":     {settings: canary, request: "responses/resp_1/cancel&model=qwen", want: "a b c, has a choice"},
		"Envoy":                 {settings: canary, envoy: true, request: "completions&model=qwen", want: "a b c, has a choice"},
		"an adapter":            {settings: adapter, request: "completions&model=qwen", want: "b, avoids a"},
		"an adapter's alias":    {settings: adapter, request: "completions&model=chat", want: "b, avoids a"},
		"ranks":                 {settings: ranks, request: "completions&model=qwen", want: "b, avoids a, has a choice"},
		"a pair":                {settings: pairs("d0 p0", "d1 p1"), request: "completions&model=qwen", want: "d1, after p1, avoids d0 p0"},
		"roles in other groups": {settings: pairs("d0 p1", "d1 p0"), request: "completions&model=qwen", want: "d1, after p0, avoids d0 p1, status 503"},
		"no server yet":         {settings: &balancing.Settings{Names: renamed("a b", "")}, request: "completions&model=qwen", want: ", avoids a b, status 503"},
		"a name that wakes":     {settings: &balancing.Settings{Names: renamed("a b", "")}, sleeps: true, request: "completions&model=qwen", want: ", avoids a b, waits"},
	} {
		t.Run(name, func(t *testing.T) {
			s := serverWithSettings(t, tc.settings, tc.sleeps)
			g := (*s.gateways.Load())()[0]
			g.envoy = tc.envoy
			all := addressesOf(new(g.backends[qwenBackend]))
			if got := describeServers(&get[adminapi.Explanation](t, s, "/v1/explain?url=llm/v1/"+tc.request).Items[0]); got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
			if after := addressesOf(new(g.backends[qwenBackend])); !slices.Equal(after, all) {
				t.Errorf("the explanation has changed the servers of the backend from %q to %q", all, after)
			}
		})
	}
}

func describeServers(e *adminapi.Explanation) string {
	b := e.Backends[0]
	list := func(addresses []string) string { return strings.ReplaceAll(strings.Join(addresses, " "), ":80", "") }
	text := list(b.Servers)
	if b.PrefillDecode != nil {
		text += ", after " + list(b.PrefillDecode.Prefill)
	}
	if len(b.Avoided) > 0 {
		text += ", avoids " + list(b.Avoided)
	}
	for name, servers := range b.Substitutes {
		text += ", as " + name + " to " + list(servers)
	}
	if b.Choice != "" {
		text += ", has a choice"
	}
	if strings.Contains(b.Note, "scales up from zero") {
		text += ", waits"
	}
	if e.Status != 0 {
		text += fmt.Sprint(", status ", e.Status)
	}
	return text
}

func TestExplainAsksForTheLoadOfTheServersOfAName(t *testing.T) {
	asked := make(chan string, 1)
	plane := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == adminapi.BacklogsPath {
			asked <- r.URL.Query().Get("model")
		}
		_ = json.NewEncoder(w).Encode([]adminapi.Backlog{{Server: "10.0.0.2:80"}, {Server: "10.0.0.3:80"}})
	}))
	defer plane.Close()
	s := serverWithDataPlane(t, plane, &balancing.Settings{Names: renamed("10.0.0.1", "10.0.0.2 10.0.0.3")})
	(*s.gateways.Load())()[0].backends[qwenBackend] = adminapi.Backend{Name: qwenBackend, Servers: []string{"10.0.0.1:80", "10.0.0.2:80", "10.0.0.3:80"}}
	want := []adminapi.Backlogs{{Pod: "connected", Servers: []adminapi.Backlog{{Server: "10.0.0.2:80"}, {Server: "10.0.0.3:80"}}}}
	must(t, gangwaytesting.Equal(want, explainQwen(t, s, "completions").DataPlanes))
	must(t, gangwaytesting.Equal("qwen", <-asked))
}
