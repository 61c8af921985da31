package proxy

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/prometheus/common/expfmt"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// replica is one server of a fleet.
type replica struct {
	number int
	server *httptest.Server
}

// exit closes its port and its connections, as the end of its process does.
func (r *replica) exit() {
	_ = r.server.Listener.Close() // It may have exited before.
	r.server.CloseClientConnections()
}

// fleet is a model with several servers, for the clients alice and bob.
type fleet struct {
	*engines
	snapshot *ir.Snapshot
	mu       sync.Mutex
	// reached has the number of the replica of each call so far.
	reached []int
}

// fleetCall is a request as a replica has got it.
type fleetCall struct {
	*replica
	*http.Request
	body string
}

// newFleet starts the replicas, which take turns.
func newFleet(t *testing.T, replicas int, serve func(http.ResponseWriter, fleetCall), changes ...func(*ir.Snapshot)) *fleet {
	t.Helper()
	return newFleetWith(t, func(*Options) {}, replicas, serve, changes...)
}

func newFleetWith(t *testing.T, option func(*Options), replicas int, serve func(http.ResponseWriter, fleetCall), changes ...func(*ir.Snapshot)) *fleet {
	t.Helper()
	b := &fleet{engines: &engines{registry: prometheus.NewRegistry()}}
	var servers []ir.Endpoint
	for number := range replicas {
		r := &replica{number: number}
		r.server = httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
			text, _ := io.ReadAll(request.Body)
			if request.Method == http.MethodPost {
				b.mu.Lock()
				b.reached = append(b.reached, number)
				b.mu.Unlock()
			}
			serve(w, fleetCall{r, request, string(text)})
		}))
		r.server.Start()
		t.Cleanup(r.server.Close)
		servers = append(servers, endpoint(t, r.server.Listener.Addr()))
	}
	s := modelWith(balancing.RoundRobin, servers)
	withClients(s)
	// A test that is slow must not see the end of an ejection.
	s.Backends[0].Balancing.Outliers = balancing.Outliers{Failures: 3, Interval: time.Hour, BaseEjection: time.Hour, MaxPercent: 50}
	for _, change := range changes {
		change(s)
	}
	b.snapshot = s
	b.observed = newObserved(t, s, option, func(o *Options) { o.Registry = b.registry })
	return b
}

// orderTurns lets the replicas take their next turns by their numbers. The first turns of a data plane are random.
func (b *fleet) orderTurns(t *testing.T) *fleet {
	t.Helper()
	servers := b.snapshot.Endpoints[0].Addresses
	for next := range servers {
		for i := range servers {
			servers[i].Draining = i > next
		}
		b.apply(t, b.snapshot)
		do(t, b.client(t), "GET http://llm:80/health", asAlice)
		<-b.records
	}
	return b
}

// takeReached returns the replicas that were called since the last time.
func (b *fleet) takeReached() []int {
	b.mu.Lock()
	defer b.mu.Unlock()
	reached := b.reached
	b.reached = nil
	return reached
}

// send sends a request as a client, and returns when the headers of the response have come. The default path is that of a chat.
func (b *fleet) send(ctx context.Context, t *testing.T, client, path, body string) (*http.Response, error) {
	t.Helper()
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://llm:80"+cmp.Or(path, "/v1/chat/completions"), strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Authorization", "Bearer sk-"+client)
	request.Header.Set("Content-Type", "application/json")
	return b.client(t).Do(request)
}

// open is send for a request that must get a response.
func (b *fleet) open(t *testing.T, client, path, body string) *http.Response {
	t.Helper()
	response, err := b.send(t.Context(), t, client, path, body)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = response.Body.Close() })
	return response
}

// ask returns a response with as much of its body as comes.
func (b *fleet) ask(t *testing.T, client, path, body string) (*http.Response, string) {
	t.Helper()
	response := b.open(t, client, path, body)
	text, _ := io.ReadAll(response.Body) // Tests of streams that are cut look at the text.
	return response, string(text)
}

// hasEjected reports whether any server has been ejected so far.
func (b *fleet) hasEjected(t *testing.T) bool {
	t.Helper()
	text, err := testutil.CollectAndFormat(b.registry, expfmt.TypeTextPlain, "gangway_proxy_upstream_ejections_total")
	if err != nil {
		t.Fatal(err)
	}
	return !strings.HasSuffix(string(text), "total 0\n")
}

// closing ends the connection without finishing the response.
func closing(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }

// inTurn answers with each of the handlers.
func inTurn(handlers ...http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		for _, h := range handlers {
			h(w, r)
		}
	}
}

func withClients(s *ir.Snapshot) { addTokenPolicy(s, tokenpolicy.Config{}, "alice", "bob") }
