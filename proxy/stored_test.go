package proxy

import (
	"bytes"
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/service/ext_proc/v3"
	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"
	sdk "github.com/openai/openai-go/v3/responses"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func firstRoute(s *ir.Snapshot) *ir.Route { return s.Tables[0].Hosts[0].Routes[0] }

func TestStoredResponsesAreFoundThroughAnyDataPlane(t *testing.T) {
	withoutRoutes := func(s *ir.Snapshot) { s.Tables[0].Hosts[0].Routes = nil }
	for name, change := range map[string]func(t *testing.T, s *ir.Snapshot){
		"three servers": func(*testing.T, *ir.Snapshot) {},
		"a host with many models": func(t *testing.T, s *ir.Snapshot) {
			withoutRoutes(s)
			addModel(s, exactly("chat"), "llm")
			addModel(s, exactly("other"), "other", backend(t, newStore()))
		},
		"the default of a host": func(t *testing.T, s *ir.Snapshot) { addModel(s, exactly("other"), "other", backend(t, newStore())) },
		"a pattern of models": func(t *testing.T, s *ir.Snapshot) {
			withoutRoutes(s)
			addModel(s, ir.Value{Kind: ir.Regex, Value: "ch.*"}, "llm")
		},
		"weighted backends": func(t *testing.T, s *ir.Snapshot) {
			_, next := newStores(t, 2)
			firstRoute(s).Backends = append(firstRoute(s).Backends, ir.WeightedBackend{Backend: "next", Weight: 1})
			s.Backends, s.Endpoints = append(s.Backends, ir.Backend{Name: "next", Protocol: ir.HTTP1}), append(s.Endpoints, ir.Endpoints{Backend: "next", Addresses: next})
		},
		"limits of tokens": func(_ *testing.T, s *ir.Snapshot) { addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e9}, "alice") },
		"compressed answers": func(t *testing.T, s *ir.Snapshot) {
			for i := range s.Endpoints[0].Addresses {
				server := newStore()
				server.compresses = true
				s.Endpoints[0].Addresses[i] = backend(t, server)
			}
		},
		"a provider": func(t *testing.T, s *ir.Snapshot) {
			firstRoute(s).Backends = nil
			addProvider(t, s, newStore().ServeHTTP)
		},
		"a provider beside a model": func(t *testing.T, s *ir.Snapshot) {
			addProvider(t, s, newStore().ServeHTTP, func(c *aiservice.Config) { c.Fallback = false })
			firstRoute(s).Backends[1].Weight = 1
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, servers := newStores(t, 3)
			s, key := snapshot(servers...), option.WithAPIKey("sk-alice")
			change(t, s)
			storing(s)
			useAllOperations(newProviderBed(t, s).responses(t, "chat", key), newProviderBed(t, s).responses(t, "chat", key))
		})
	}
}

func TestStoredResponsesBehindARewrite(t *testing.T) {
	_, servers := newStores(t, 3)
	s := storing(snapshot(servers...))
	firstRoute(s).Match.Path.Value, firstRoute(s).Rewrite = "/chats", &ir.Rewrite{Path: &ir.PathChange{Prefix: new("/v1")}}
	c := newBed(t, s).responses(t, "chat", option.WithBaseURL("http://llm.example.com/chats"))
	useAllOperations(c, c)
}

func TestStoredResponsesOfAServiceThatAModelSelects(t *testing.T) {
	_, servers := newStores(t, 3)
	s := storing(withRoutes(nil))
	addModel(s, exactly("chat"), "service", servers...)
	c := newBed(t, s).responses(t, "chat")
	useAllOperations(c, c)
}

func TestIDsAreShortWordsThatHideThoseOfServers(t *testing.T) {
	for name, size := range map[string]int{"vLLM": 16, "OpenAI": 25} {
		server := newStore()
		server.idSize = size
		id := newBed(t, storing(snapshot(backend(t, server)))).responses(t, "chat").create("one", "").ID
		if !regexp.MustCompile(`^resp_\w{1,59}$`).MatchString(id) || strings.Contains(id, server.ownIDs()[0][5:13]) {
			t.Errorf("%s: the id %s became %s", name, server.ownIDs(), id)
		}
	}
}

func TestIDsStayUnchangedWithoutAModelOrAKey(t *testing.T) {
	for name, change := range map[string]func(*ir.Snapshot){
		"no model": func(s *ir.Snapshot) { s.Backends[0].Model = false },
		"no key":   func(s *ir.Snapshot) { s.Filters = nil },
	} {
		server := newStore()
		s := storing(snapshot(backend(t, server)))
		change(s)
		if id := newBed(t, s).responses(t, "chat").create("one", "").ID; id != server.ownIDs()[0] {
			t.Errorf("%s: the id %s became %s", name, server.ownIDs(), id)
		}
	}
}

func TestIDsWithoutASealAreRoutedAsOtherRequests(t *testing.T) {
	server, provider := newStore(), newStore()
	c := newBed(t, storing(snapshot(backend(t, server)))).responses(t, "chat")
	c.create("one", "")
	own := server.ownIDs()[0]
	if got, err := c.get(own); err != nil || got.ID != own {
		t.Errorf("retrieve %s: %v: %v", own, got, err)
	}
	if got := c.create("two", own); got.PreviousResponseID != own || got.Instructions.OfString != "one two" || slices.Contains(server.ownIDs(), got.ID) {
		t.Errorf("the response after %s is %s", own, got.RawJSON())
	}
	// It could be the response of anybody in the provider's account.
	c = newProviderBed(t, storing(onlyProvider(t, provider.ServeHTTP))).responses(t, "chat")
	c.create("one", "")
	_, err := c.get(provider.ownIDs()[0])
	wantRefusal(t, "retrieve", err, http.StatusNotFound, "unsupported_operation")
	if requestsOf(provider) != 1 {
		t.Error("the provider got the request")
	}
}

func TestForgedAndForeignIDsReachNoServer(t *testing.T) {
	for _, manyModels := range []bool{false, true} {
		stores, servers := newStores(t, 2)
		s := snapshot(servers...)
		if manyModels {
			s = withRoutes(nil, servers...)
			addModel(s, exactly("chat"), "llm")
		}
		storing(addTokenPolicy(s, tokenpolicy.Config{}, "alice", "bob"))
		b, asAlice := newBed(t, s), option.WithAPIKey("sk-alice")
		alice := b.responses(t, "chat", asAlice)
		id := alice.create("one", "").ID

		b.responses(t, "chat", option.WithAPIKey("sk-bob")).wantRefused(id, http.StatusNotFound, "did not issue this ID to this API client")
		b.responses(t, "chat").wantRefused(id, http.StatusUnauthorized, "API key")
		for _, forged := range []string{id[:len(id)-1], id + "0", id[:7] + "0" + id[7:], strings.ToLower(id), "resp_gw", id + strings.Repeat("z", 20_000)} {
			alice.wantRefused(forged, http.StatusNotFound, "was not found")
		}
		// Another policy has another alice, a route without one has none, and another Gateway has another key.
		route, key := firstRoute(s), &s.Filters[1]
		refs := route.Filters
		route.Filters = nil
		newBed(t, s).responses(t, "chat", asAlice).wantRefused(id, http.StatusNotFound, "was not found")
		key.Secret, route.Filters = []byte("another uid"), refs
		newBed(t, s).responses(t, "chat", asAlice).wantRefused(id, http.StatusNotFound, "was not found")
		key.Secret, route.Filters = []byte("uid"), nil
		newBed(t, addTokenPolicy(s, tokenpolicy.Config{}, "alice")).responses(t, "chat", asAlice).wantRefused(id, http.StatusNotFound, "was not found")
		if n := requestsOf(stores...); n != 1 {
			t.Errorf("the servers got %d requests, want only the first", n)
		}
	}
}

func TestAnIDSelectsTheRouteAndPoliciesOfItsModel(t *testing.T) {
	server := newStore()
	s := withRoutes(nil, backend(t, server))
	addModel(s, exactly("unlimited"), "llm")
	addModel(s, exactly("chat"), "llm")
	c := newBed(t, storing(addTokenPolicy(s, tokenpolicy.Config{RequestsPerMinute: 1}))).responses(t, "chat")
	id := c.create("one", "").ID
	_, err := c.Get(t.Context(), id, sdk.ResponseGetParams{}, option.WithHeader("X-Gateway-Model-Name", "unlimited"))
	wantRefusal(t, "retrieve", err, http.StatusTooManyRequests, "is used up")
}

func TestPreviousResponseOfAnotherModel(t *testing.T) {
	stores, servers := newStores(t, 4)
	s, provider := withRoutes(nil, servers[:3]...), newStore()
	addModel(s, exactly("chat"), "llm")
	addModel(s, exactly("adapter"), "llm")
	addModel(s, exactly("other"), "other", servers[3])
	// Two models of one provider.
	addModel(s, exactly("large"), "").Backends = nil
	large := addProvider(t, s, provider.ServeHTTP).Filters[0]
	small := ir.Filter{Name: large.Name, Policy: "AIService/demo/small", Config: large.Config}
	addModel(s, exactly("small"), "small")
	s.Filters, s.Backends = append(s.Filters, small), append(s.Backends, ir.Backend{Name: "small", Protocol: ir.HTTP1, Filter: small.ID()})
	b := newProviderBed(t, storing(s))

	for first, second := range map[string]string{"chat": "adapter", "adapter": "", "large": "small"} {
		for range 6 {
			id, c := b.responses(t, first).create("one", "").ID, b.responses(t, second)
			next := c.create("two", id)
			if got, err := c.get(next.ID); err != nil || next.PreviousResponseID != id || got.Instructions.OfString != "one two" {
				t.Fatalf("%q after %q: %s: %v", second, first, next.RawJSON(), err)
			}
		}
		other := b.responses(t, "other")
		_, err := other.New(t.Context(), other.params("two", b.responses(t, first).create("one", "").ID))
		wantRefusal(t, "other after "+first, err, http.StatusNotFound, "stored for another model")
		wantRefusal(t, "other after "+first, err, http.StatusNotFound, `"code":"previous_response_not_found"`)
	}
	if requestsOf(stores[3]) != 0 {
		t.Error("the other model got a request")
	}
}

func TestPinnedRequestGoesToNoOtherServer(t *testing.T) {
	others, servers := newStores(t, 3)
	own, mirror, reserve := others[0], newStore(), newStore()
	s := storing(addProvider(t, withRetry(0, &ir.Retry{Attempts: 2, Statuses: []int{500}}, servers[0]), reserve.ServeHTTP))
	b := newProviderBed(t, s)
	c := b.responses(t, "chat")
	id := c.create("one", "").ID
	s.Endpoints[0].Addresses, firstRoute(s).Mirrors = servers, []ir.Mirror{{Backend: "mirror", Numerator: 1, Denominator: 1}}
	s.Backends = append(s.Backends, ir.Backend{Name: "mirror", Protocol: ir.HTTP1})
	s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: "mirror", Addresses: []ir.Endpoint{backend(t, mirror)}})
	b.apply(t, s)
	for _, status := range []int{429, 503, 500} {
		own.fails.Store(int32(status))
		own.requests.Store(0)
		c.wantRefused(id, status, "The engine is dead")
	}
	if n := requestsOf(own); n != 5*3 {
		t.Errorf("five requests with two retries made %d attempts", n)
	}
	// These failures have ejected the server.
	own.fails.Store(0)
	if _, err := c.get(id); err != nil {
		t.Errorf("retrieve from an ejected server: %v", err)
	}
	s.Endpoints[0].Addresses[0].Draining = true
	b.apply(t, s)
	c.create("two", id)

	s.Endpoints[0].Addresses = servers[1:]
	b.apply(t, s)
	c.wantRefused(id, http.StatusNotFound, "the server that stored it is gone")
	c.wantRefused(id, http.StatusNotFound, `response_not_found"`)
	if n := requestsOf(others[1], others[2], mirror, reserve); n != 0 {
		t.Errorf("the other servers got %d requests", n)
	}
}

func TestServerOfAResponseAcceptsNoConnections(t *testing.T) {
	own, other := httptest.NewServer(newStore()), newStore()
	s := storing(snapshot(endpoint(t, own.Listener.Addr())))
	id := newBed(t, s).responses(t, "chat").create("one", "").ID
	own.Close()
	s.Endpoints[0].Addresses = append(s.Endpoints[0].Addresses, backend(t, other))
	newBed(t, s).responses(t, "chat").wantRefused(id, http.StatusServiceUnavailable, "the server that stored the response is not accepting connections")
	if requestsOf(other) != 0 {
		t.Error("another server got a request")
	}
}

func TestResponseOfAFallbackStaysWithItsProvider(t *testing.T) {
	own, first, second := newStore(), newStore(), newStore()
	s := addProvider(t, addProvider(t, snapshot(backend(t, own)), first.ServeHTTP), second.ServeHTTP)
	c := newProviderBed(t, storing(s)).responses(t, "chat")
	own.fails.Store(500)
	first.fails.Store(500)
	id := c.create("one", "").ID
	own.fails.Store(0)
	first.fails.Store(0)
	before := requestsOf(own, first)
	next := c.create("two", id)
	_, err := c.Get(t.Context(), next.ID, sdk.ResponseGetParams{Include: []sdk.ResponseIncludable{"a"}}, option.WithQuery("key", "private"))
	if err != nil || next.Instructions.OfString != "one two" || requestsOf(own, first) != before {
		t.Errorf("the next response is %s: %v", next.RawJSON(), err)
	}
	if uri := second.lastURI.Load().(string); !strings.HasSuffix(uri, "?v=1&include%5B%5D=a") {
		t.Errorf("the provider got %s", uri)
	}
	if count, err := c.InputTokens.Count(t.Context(), sdk.InputTokenCountParams{PreviousResponseID: openai.String(id)}); err != nil || count.InputTokens != 3 {
		t.Errorf("count the tokens after %s: %v: %v", id, count, err)
	}
}

func TestStoredResponseHasPrecedenceOverASession(t *testing.T) {
	stores, servers := newStores(t, 2)
	s := storing(snapshot(servers[0]))
	firstRoute(s).Session = &balancing.Session{Name: "chat", Seed: "uid"}
	id := newBed(t, s).responses(t, "chat").create("one", "").ID

	s.Endpoints[0].Addresses = servers[1:]
	b := newBed(t, s)
	browser := b.client(t)
	browser.Jar, _ = cookiejar.New(nil)
	c := b.responses(t, "chat", option.WithHTTPClient(browser))
	c.create("starts a session", "")
	s.Endpoints[0].Addresses = servers
	b.apply(t, s)
	c.create("two", id)
	c.create("continues the session", "")
	if a, b := requestsOf(stores[0]), requestsOf(stores[1]); a != 2 || b != 2 {
		t.Errorf("the servers got %d and %d requests, want 2 each", a, b)
	}
}

func TestStoredResponseHasPrecedenceOverAPicker(t *testing.T) {
	var servers []ir.Endpoint
	for _, s := range []*store{newStore(), newStore()} {
		servers = append(servers, backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			text, _ := io.ReadAll(r.Body)
			r.Body = io.NopCloser(bytes.NewReader(bytes.ToLower(text))) // The picker has put it in upper case.
			s.ServeHTTP(w, r)
		})))
	}
	var asked atomic.Int32
	picker := &testPicker{pick: func(context.Context, map[string]string, string) (string, *extprocv3.ImmediateResponse, error) {
		return hostPort(servers[min(asked.Add(1)-1, 1)]), nil, nil
	}}
	c := newBed(t, storing(withPicker(picker.start(t), false, servers...))).responses(t, "chat")
	if _, err := c.get(c.create("two", c.create("one", "").ID).ID); err != nil || asked.Load() != 2 {
		t.Errorf("the picker was asked %d times, want once for each prompt: %v", asked.Load(), err)
	}
}

func TestStoredResponseWakesNoModel(t *testing.T) {
	server := backend(t, newStore())
	id := newBed(t, storing(sleepingModel(time.Hour, server))).responses(t, "chat").create("one", "").ID

	b := newBed(t, storing(sleepingModel(time.Hour)))
	c := b.responses(t, "chat")
	c.wantRefused(id, http.StatusNotFound, "the server that stored it is gone")
	server.Draining = true
	b.apply(t, storing(sleepingModel(time.Hour, server)))
	if _, err := c.get(id); err != nil || b.Demand()["llm"] == demand.Active {
		t.Errorf("while the model goes to sleep: the demand is %v: %v", b.Demand(), err)
	}
	// A client that waits for a response in the background keeps its model awake.
	server.Draining = false
	b.apply(t, storing(sleepingModel(time.Hour, server)))
	if _, err := c.get(id); err != nil || b.Demand()["llm"] != demand.Active {
		t.Errorf("while the model serves: the demand is %v: %v", b.Demand(), err)
	}
}

func TestPreviousResponseInOtherRequests(t *testing.T) {
	_, servers := newStores(t, 3)
	b := newBed(t, storing(snapshot(servers...)))
	c := b.responses(t, "chat")
	for range 6 {
		id := c.create("one", "").ID
		if count, err := c.InputTokens.Count(t.Context(), sdk.InputTokenCountParams{PreviousResponseID: openai.String(id)}); err != nil || count.InputTokens != 3 {
			t.Fatalf("count the tokens after %s: %v: %v", id, count, err)
		}
		var compressed bytes.Buffer
		w := gzip.NewWriter(&compressed)
		fmt.Fprintf(w, `{ "previous_response_id" : "\u0072%s", "input":"two"}`, id[1:])
		w.Close()
		got := c.create("", "", option.WithRequestBody("application/json", compressed.Bytes()), option.WithHeader("Content-Encoding", "gzip"))
		if got.PreviousResponseID != id {
			t.Fatalf("a compressed request after %s got %s", id, got.RawJSON())
		}
	}
	if _, err := c.get(c.create(strings.Repeat("x", maxBuffered), "").ID); err != nil {
		t.Errorf("retrieve the response to a request that does not fit into memory: %v", err)
	}
}

func TestPreflightForAStoredResponse(t *testing.T) {
	s := withRoutes(nil, backend(t, newStore()))
	addModel(s, exactly("chat"), "llm").CORS = &ir.CORS{AllowOrigins: []string{"*"}, AllowMethods: []string{"*"}}
	b := newBed(t, storing(addTokenPolicy(s, tokenpolicy.Config{}, "alice")))
	url := "http://llm.example.com/v1/responses/" + b.responses(t, "chat", option.WithAPIKey("sk-alice")).create("one", "").ID
	for request, header := range map[string]string{"OPTIONS " + url: "Access-Control-Request-Method: GET", "GET " + url + "/": asAlice} {
		if r, text := do(t, b.client(t), request, "Origin: https://a.example.com", header); r.StatusCode != http.StatusOK || r.Header.Get("Access-Control-Allow-Origin") == "" {
			t.Errorf("%s: %s %v %s", request, r.Status, r.Header, text)
		}
	}
}

func TestEventWithAnIDWaitsForNoLaterOne(t *testing.T) {
	server := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		w.Header().Set("Content-Type", "text/event-stream")
		_, _ = io.WriteString(w, `data: {"type":"response.created","response":{"id":"resp_1"}}`+"\n\n"+`data: {"type":"response.output_text.delta","delta":"resp_1"}`+"\n\n")
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	}))
	c := newBed(t, storing(snapshot(server))).responses(t, "chat")
	stream := c.NewStreaming(t.Context(), c.params("one", ""))
	defer stream.Close()
	changesID := stream.Next() && stream.Current().Response.ID != "resp_1"
	keepsText := stream.Next() && stream.Current().Delta == "resp_1"
	if !changesID || !keepsText {
		t.Errorf("got %s: %v", stream.Current().RawJSON(), stream.Err())
	}
}

// The API server of a broken engine still answers for what it has stored.
func TestPollsDoNotKeepABrokenServerInUse(t *testing.T) {
	stores, servers := newStores(t, 2)
	broken, s := stores[0], storing(snapshot(servers[0]))
	id := newBed(t, s).responses(t, "chat").create("one", "").ID
	s.Endpoints[0].Addresses = servers
	s.Backends[0].Balancing = &balancing.Settings{Type: balancing.RoundRobin, Outliers: balancing.Outliers{Failures: 3, BaseEjection: time.Hour, MaxPercent: 50}}
	c, failures := newBed(t, s).responses(t, "chat"), int32(0)
	for range 20 {
		broken.fails.Store(500)
		before := broken.requests.Load()
		c.create("two", "")
		failures += broken.requests.Load() - before
		broken.fails.Store(0)
		if _, err := c.get(id); err != nil {
			t.Fatal(err)
		}
	}
	if failures != 3 {
		t.Errorf("the broken server failed %d requests, want the 3 that eject it", failures)
	}
}
