package upstream

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// loading answers as an engine does after its container was restarted, while the endpoints still call it ready.
func loading(t *testing.T, requests *atomic.Int32) routing.Server {
	return serve(t, func(w http.ResponseWriter, _ *http.Request) {
		requests.Add(1)
		w.WriteHeader(http.StatusServiceUnavailable)
		_, _ = io.WriteString(w, "loading")
	})
}

// answering checks that it gets the whole body.
func answering(t *testing.T) routing.Server {
	return serve(t, func(w http.ResponseWriter, r *http.Request) {
		if n, err := io.Copy(io.Discard, r.Body); err == nil && n == r.ContentLength {
			_, _ = io.WriteString(w, "ok")
		}
	})
}

// inOrder makes a Cluster try its servers in the order of the list.
func inOrder(c *Cluster) *Cluster {
	for _, s := range c.servers {
		// The server that has had its turn last goes last.
		d := &Delivery{}
		for _, other := range c.servers {
			if other.Record != s.Record {
				d.tried = append(d.tried, other.Record)
			}
		}
		choice(c, d)
	}
	return c
}

func TestWhichRequestsGoPastALoadingServer(t *testing.T) {
	for _, tc := range []struct {
		request      string
		size         int
		model, http2 bool
		want         string
	}{
		{request: "POST /v1/chat/completions", size: 10, model: true, want: "ok"},
		{request: "POST /v1/chat/completions", size: 10, model: true, http2: true, want: "ok"},
		{request: "POST /v1/embeddings", size: 100_000, model: true, want: "ok"},
		{request: "GET /v1/models", model: true, want: "ok"},
		{request: "POST /v1/responses", size: 10, model: true, want: "loading"},
		{request: "POST /v1/chat/completions", size: 10, want: "loading"},
		{request: "GET /", want: "loading"},
	} {
		var refused atomic.Int32
		c := inOrder(cluster(routing.Cluster{Model: tc.model, HTTP2: tc.http2}, nil, loading(t, &refused), answering(t)))
		if got, err := try(t, c, tc.request, tc.size); got != tc.want || err != nil || refused.Load() != 1 {
			t.Errorf("%+v: response %q after %d refusals: %v", tc, got, refused.Load(), err)
		}
		if open := c.load.Calls(c.countedAs()); open != 0 {
			t.Errorf("%+v: %d requests are still open", tc, open)
		}
	}
}

func TestAnOverloadedModelGetsFewAttempts(t *testing.T) {
	for servers, want := range map[int]int32{1: 1, 2: 2, 3: 3, 8: 3} {
		var refused atomic.Int32
		var all []routing.Server
		for range servers {
			all = append(all, loading(t, &refused))
		}
		got, err := try(t, cluster(routing.Cluster{Model: true}, nil, all...), "POST /v1/completions", 10)
		if got != "loading" || err != nil || refused.Load() != want {
			t.Errorf("%d servers: response %q after %d attempts, want %d: %v", servers, got, refused.Load(), want, err)
		}
	}
}

// The answer of the engine tells the client more than a failure at a server that is known to be sick.
func TestARefusedRequestGoesToNoSickServer(t *testing.T) {
	check := balancing.HealthCheck{Path: "/health", Interval: time.Millisecond, Timeout: time.Hour, HealthyThreshold: 1, UnhealthyThreshold: 1}
	passesChecks := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != check.Path {
			w.WriteHeader(http.StatusServiceUnavailable)
			_, _ = io.WriteString(w, "loading")
		}
	})
	c := cluster(routing.Cluster{Model: true, Balancing: balancing.Settings{HealthCheck: check}}, nil, refusing(t), passesChecks)
	defer c.stop(nil)
	gangwaytesting.Eventually(t, "a server fails its check", func(context.Context) error { return gangwaytesting.Equal(1, c.health.Ejected()) })
	if got, err := try(t, c, "POST /v1/completions", 10); got != "loading" || err != nil {
		t.Errorf("response %q: %v", got, err)
	}
}

func TestARefusedRequestGoesOnlyToServersOfItsPicker(t *testing.T) {
	var refused atomic.Int32
	first, second := loading(t, &refused), answering(t)
	for want, picked := range map[int][]string{
		http.StatusServiceUnavailable: {first.Address},
		http.StatusOK:                 {first.Address, second.Address},
	} {
		a, c := &Delivery{}, cluster(routing.Cluster{Model: true}, nil, first, second)
		response, err := a.Send(c, Request{Preferred: picked}, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/v1/models", http.NoBody))
		if err != nil {
			t.Fatal(err)
		}
		name(t, response)
		if response.StatusCode != want {
			t.Errorf("status %d with %d picked servers, want %d", response.StatusCode, len(picked), want)
		}
	}
}

// Without a Content-Length, a body turns out to be too large only while it is sent.
func TestARefusedRequestWhoseBodyWasNotKeptGetsTheRefusal(t *testing.T) {
	reading := serve(t, func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		w.WriteHeader(http.StatusServiceUnavailable)
	})
	content := body.New(strings.NewReader(strings.Repeat("x", 2<<20)), -1, &body.Budget{Each: 1 << 20, Total: 1 << 20})
	defer content.Close()
	r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/v1/completions", http.NoBody)
	r.Body, r.ContentLength = content, -1
	response, err := roundTrip(inOrder(cluster(routing.Cluster{Model: true}, nil, reading, answering(t))), r)
	if err != nil {
		t.Fatal(err)
	}
	name(t, response)
	if response.StatusCode != http.StatusServiceUnavailable {
		t.Errorf("status %d", response.StatusCode)
	}
}
