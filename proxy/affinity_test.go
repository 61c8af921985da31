package proxy

import (
	"context"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"strconv"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// indexedServers respond with their index.
func indexedServers(t *testing.T, n int) (servers []ir.Endpoint) {
	for i := range n {
		servers = append(servers, backend(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprint(w, i) })))
	}
	return servers
}

// answeringServers returns the indexes of those that answer 20 requests.
func answeringServers(t *testing.T, c *http.Client, headers ...string) (servers []int) {
	t.Helper()
	seen := map[int]bool{}
	for range 20 {
		_, body := do(t, c, "GET http://llm.example.com/", headers...)
		i, err := strconv.Atoi(body)
		if err != nil {
			t.Fatal(err)
		}
		if !seen[i] {
			seen[i], servers = true, append(servers, i)
		}
	}
	return servers
}

func TestSessionKeepsItsBackendAndServerUntilThatLeaves(t *testing.T) {
	servers := indexedServers(t, 4)
	route := &ir.Route{
		Name: "split", Match: all, Session: &balancing.Session{Name: "chat", Seed: "uid"},
		Backends: []ir.WeightedBackend{{Backend: "llm", Weight: 1}, {Backend: "next", Weight: 1}},
	}
	s := withRoutes([]*ir.Route{route}, servers[:2]...)
	s.Backends = append(s.Backends, ir.Backend{Name: "next", Protocol: ir.HTTP1})
	s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: "next", Addresses: servers[2:]})
	b := newBed(t, s)
	c := b.client(t)
	if got := answeringServers(t, c, "Cookie: chat=nonsense"); len(got) < 2 {
		t.Errorf("without a session, only %v answer", got)
	}
	c.Jar, _ = cookiejar.New(nil)
	first := answeringServers(t, c)
	route.Backends[first[0]/2].Weight = 0
	replica := newBed(t, s).client(t)
	replica.Jar = c.Jar
	if got := answeringServers(t, replica); len(first) != 1 || len(got) != 1 || got[0] != first[0] {
		t.Errorf("%v answer, and %v behind another data plane and without weight", first, got)
	}
	servers[first[0]].Draining = true
	b.apply(t, s)
	if got := answeringServers(t, c); len(got) != 1 || got[0]/2 == first[0]/2 {
		t.Errorf("%v answer while server %d terminates", got, first[0])
	}
}

func TestAffinityOfABackend(t *testing.T) {
	s := snapshot(indexedServers(t, 3)...)
	b := newBed(t, s)
	c := b.client(t)
	for settings, withoutHeaders := range map[balancing.Settings]int{
		{Session: balancing.Session{Name: "x-chat", Header: true}}:                           3,
		{Type: balancing.ConsistentHash, HashKey: balancing.KeyHeader, HashHeader: "x-user"}: 3,
		{Type: balancing.ConsistentHash, HashKey: balancing.KeySourceIP}:                     1,
		{Type: balancing.ConsistentHash, HashKey: balancing.KeyHostname}:                     1,
	} {
		s.Backends[0].Balancing = &settings
		b.apply(t, s)
		response, _ := do(t, c, "GET http://llm.example.com/")
		with, without := answeringServers(t, c, "X-User: a", "X-Chat: "+response.Header.Get("X-Chat")), answeringServers(t, c)
		if len(with) != 1 || len(without) != withoutHeaders {
			t.Errorf("%+v: %v answer, and %v without the headers", settings, with, without)
		}
	}
}

func TestServerThatFailsItsHealthCheckIsAvoided(t *testing.T) {
	hanging := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/health" {
			<-r.Context().Done()
		}
		_, _ = fmt.Fprint(w, 1)
	}))
	s := snapshot(indexedServers(t, 1)[0], hanging)
	s.Backends[0].Balancing = &balancing.Settings{HealthCheck: balancing.HealthCheck{
		Path: "/health", Interval: 20 * time.Millisecond, Timeout: 300 * time.Millisecond, HealthyThreshold: 1, UnhealthyThreshold: 1,
	}}
	c := newBed(t, s).client(t)
	gangwaytesting.Eventually(t, "only the healthy server answers", func(context.Context) error {
		return gangwaytesting.Equal([]int{0}, answeringServers(t, c))
	})
}

func TestLimitsOfABackend(t *testing.T) {
	s := snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	})))
	s.Backends[0].Balancing = &balancing.Settings{MaxInflight: 1, ConnectTimeout: time.Minute, IdleTimeout: time.Hour}
	b := newBed(t, s)
	if c := b.config.Table.Clusters["llm"]; c.ConnectTimeout != time.Minute || c.IdleTimeout != time.Hour {
		t.Errorf("the cluster is %+v", c)
	}
	stream, err := b.client(t).Get("http://llm.example.com/")
	if err != nil {
		t.Fatal(err)
	}
	defer stream.Body.Close()
	if r, body := do(t, b.client(t), "GET http://llm.example.com/"); r.StatusCode != http.StatusServiceUnavailable || r.Header.Get("Retry-After") == "" {
		t.Errorf("beside an open stream: %s, %v, %s", r.Status, r.Header, body)
	}
}
