package upstream

import (
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"

	"github.com/gangway-serving/gangway/internal/inference"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// cluster returns a Cluster with these servers.
func cluster(settings routing.Cluster, last *Cluster, servers ...routing.Server) *Cluster {
	settings.Name, settings.Service, settings.ConnectTimeout = "llm", "llm", time.Minute
	clusters := map[string]*Cluster{}
	if last != nil {
		clusters["llm"] = last
	}
	t := &routing.Table{Clusters: map[string]*routing.Cluster{"llm": &settings}, Endpoints: map[string]*routing.Endpoints{"llm": {Servers: servers}}}
	return Clusters(t, clusters, NewMetrics(nil))["llm"]
}

func serve(t *testing.T, h http.HandlerFunc) routing.Server {
	t.Helper()
	s := httptest.NewUnstartedServer(h)
	s.Config.Protocols = new(http.Protocols)
	s.Config.Protocols.SetHTTP1(true)
	s.Config.Protocols.SetUnencryptedHTTP2(true)
	s.Start()
	t.Cleanup(s.Close)
	return routing.Server{Address: s.Listener.Addr().String()}
}

// named responds with its name.
func named(name string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil || r.Method == http.MethodPost && string(body) != "body" {
			w.WriteHeader(http.StatusBadRequest)
		}
		_, _ = io.WriteString(w, name+" "+r.Proto)
	}
}

// refusing returns an address at which no server listens.
func refusing(t *testing.T) routing.Server {
	t.Helper()
	return routing.Server{Address: gangwaytesting.FreeAddress(t)}
}

// send sends a request without closing the response.
func send(t *testing.T, c *Cluster) *http.Response {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://llm.example.com/", strings.NewReader("body"))
	if err != nil {
		t.Fatal(err)
	}
	response, err := c.RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	if response.StatusCode != http.StatusOK {
		t.Fatalf("status %s", response.Status)
	}
	return response
}

// name reads a response and returns the name of its server.
func name(t *testing.T, r *http.Response) string {
	t.Helper()
	defer r.Body.Close() //nolint:errcheck // Read only.
	body, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(body)
}

func TestTheServerWithTheFewestRequestsIsSelected(t *testing.T) {
	c := cluster(routing.Cluster{}, nil, serve(t, named("a")), serve(t, named("b")), serve(t, named("c")))
	for range 20 {
		open, seen := []*http.Response{}, map[string]bool{}
		for range 3 {
			open = append(open, send(t, c))
		}
		for _, r := range open {
			seen[name(t, r)] = true
		}
		if len(seen) != 3 {
			t.Fatalf("three open requests are at the servers %v", seen)
		}
	}
	for _, s := range c.servers {
		if n := s.Load.Sequences(); n != 0 {
			t.Errorf("%d requests are open after all responses were closed", n)
		}
	}
}

func TestRequestsOfARefusingServerAreSentToAnother(t *testing.T) {
	servers := []routing.Server{refusing(t), refusing(t), serve(t, named("a"))}
	synctest.Test(t, func(t *testing.T) { // Its clock stands still, so no probe is due during the test.
		c := cluster(routing.Cluster{}, nil, servers...)
		defer c.servers[2].port.CloseIdle()
		for range 20 {
			if got := name(t, send(t, c)); got != "a HTTP/1.1" {
				t.Fatalf("response of %s", got)
			}
		}
		if ejected, tries := c.health.Ejected(), int(testutil.ToFloat64(c.metrics.connectionFailures)); ejected == 0 || tries != ejected {
			t.Errorf("%d servers are ejected, after %d tries", ejected, tries)
		}
	})
}

func TestAllServersAreTriedIfAllAreEjected(t *testing.T) {
	address := refusing(t)
	c := cluster(routing.Cluster{}, nil, address)
	r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", http.NoBody)
	if _, err := c.RoundTrip(r); !errors.Is(err, ErrNoServer) { //nolint:bodyclose // There is no response.
		t.Fatalf("error %v, want %v", err, ErrNoServer)
	}
	l, err := net.Listen("tcp", address.Address)
	if err != nil {
		t.Fatal(err)
	}
	s := &httptest.Server{Listener: l, Config: &http.Server{Handler: named("a"), ReadHeaderTimeout: time.Minute}}
	s.Start()
	t.Cleanup(s.Close)
	if c.health.Ejected() != 1 {
		t.Fatal("the server is not ejected")
	}
	name(t, send(t, c))
	if c.health.Ejected() != 0 {
		t.Error("the server is still ejected after a response")
	}
}

func TestDrainingServersAreTheLastChoice(t *testing.T) {
	a, b := serve(t, named("a")), serve(t, named("b"))
	a.Draining = true
	c := cluster(routing.Cluster{}, nil, a, b)
	for range 10 {
		if got := name(t, send(t, c)); got != "b HTTP/1.1" {
			t.Fatalf("response of %s", got)
		}
	}
	c = cluster(routing.Cluster{}, c, a, refusing(t))
	if got := name(t, send(t, c)); got != "a HTTP/1.1" {
		t.Fatalf("response of %s", got)
	}
}

func TestHTTP2WithoutTLS(t *testing.T) {
	c := cluster(routing.Cluster{HTTP2: true}, nil, refusing(t), serve(t, named("a")))
	for range 10 {
		if got := name(t, send(t, c)); got != "a HTTP/2.0" {
			t.Fatalf("response of %s", got)
		}
	}
}

func TestARequestThatWasSentIsNotRepeated(t *testing.T) {
	var requests atomic.Int32
	closing := func(http.ResponseWriter, *http.Request) {
		requests.Add(1)
		panic(http.ErrAbortHandler)
	}
	c := cluster(routing.Cluster{}, nil, serve(t, closing), serve(t, closing))
	r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", strings.NewReader("body"))
	_, err := c.RoundTrip(r) //nolint:bodyclose // There is no response.
	if err == nil || errors.Is(err, ErrNoServer) || requests.Load() != 1 {
		t.Errorf("%d requests with the error %v", requests.Load(), err)
	}
}

func TestNewEndpointsKeepTheStateOfServers(t *testing.T) {
	a, b := serve(t, named("a")), serve(t, named("b"))
	old := cluster(routing.Cluster{}, nil, a)
	open := send(t, old)
	c := cluster(routing.Cluster{}, old, a, b)
	if c.transport != old.transport {
		t.Error("the connections were not kept")
	}
	for range 10 {
		if got := name(t, send(t, c)); got != "b HTTP/1.1" {
			t.Fatalf("response of %s, which has an open request", got)
		}
	}
	name(t, open)
	if n := c.servers[0].Load.Sequences(); n != 0 {
		t.Errorf("%d requests are open", n)
	}
	if http2 := cluster(routing.Cluster{HTTP2: true}, c, a); http2.transport == c.transport {
		t.Error("the connections are of another protocol")
	}
}

// closing is a body that http.Server closes after its last byte, because a response has begun.
type closing struct{ *strings.Reader }

func (c closing) Read(p []byte) (int, error) {
	if c.Len() == 0 {
		return 0, http.ErrBodyReadAfterClose
	}
	return c.Reader.Read(p)
}

func TestACompleteBodyIsNotReadAgain(t *testing.T) {
	c := cluster(routing.Cluster{}, nil, serve(t, named("a")))
	r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", closing{strings.NewReader("body")})
	r.ContentLength = 4
	response, err := c.RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	if got := name(t, response); got != "a HTTP/1.1" {
		t.Errorf("response of %s", got)
	}
}

// roundTrip sends a request with its operation, as the proxy does.
func roundTrip(c *Cluster, r *http.Request) (*http.Response, error) {
	return new(Delivery).Send(c, Request{Operation: new(inference.Of(r.Method, r.URL.EscapedPath()))}, r)
}
