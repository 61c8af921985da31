package proxy

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// keyedEngine has an API key, and while it is frozen answers only GETs.
type keyedEngine struct {
	frozen atomic.Bool
	// chats counts the requests of clients.
	chats atomic.Int32
}

func (e *keyedEngine) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	isCheck := r.UserAgent() == "gangway-health-check"
	if !isCheck {
		e.chats.Add(1)
	}
	switch body, _ := io.ReadAll(r.Body); {
	case isCheck && r.Header.Get("Authorization") != "Bearer secret":
		w.WriteHeader(http.StatusUnauthorized)
	case r.Method == http.MethodGet:
		_, _ = io.WriteString(w, `{"data":[{"id":"chat"}]}`)
	case isCheck && string(body) != `{"max_tokens":1,"model":"chat","prompt":"Hi"}`:
		w.WriteHeader(http.StatusBadRequest)
	case e.frozen.Load():
		<-r.Context().Done()
	default:
		streaming(answered)(w, r)
	}
}

func TestAnEngineThatFailsToGenerateGetsNoRequests(t *testing.T) {
	sick, well := &keyedEngine{}, &keyedEngine{}
	servers := []ir.Endpoint{backend(t, sick), backend(t, well)}
	snapshot := func(key string) *ir.Snapshot {
		s := modelWith(balancing.RoundRobin, servers)
		s.Backends[0].Balancing.HealthCheck = balancing.HealthCheck{Generate: true, Interval: 10 * time.Millisecond, Timeout: 300 * time.Millisecond, ReplaceAfter: time.Millisecond}
		s.Filters = []ir.Filter{{Name: balancing.CheckKeyFilter, Policy: "BackendLBPolicy/demo/llm", Secret: []byte(key)}}
		s.Backends[0].Filter = s.Filters[0].ID()
		return s
	}
	b := &engines{registry: prometheus.NewRegistry()}
	b.observed = newObserved(t, snapshot("wrong"), func(o *Options) { o.Registry = b.registry })
	expect := func(server int, result, code string) {
		t.Helper()
		b.expectMetric(t, "gangway_proxy_upstream_generate_check", fmt.Sprintf(`code=%q,result=%q,server="%s:%d"} 1`, code, result, servers[server].Address, servers[server].Port))
	}
	sick.frozen.Store(true)
	expect(0, "refused", "401")
	b.expectEjected(t, 0)

	b.apply(t, snapshot("secret"))
	expect(0, "hung", "")
	expect(1, "working", "")
	for range 6 {
		_, _ = io.Copy(io.Discard, b.startChat(t, streamedChat).Body)
	}
	if n := sick.chats.Load(); n != 0 {
		t.Errorf("the frozen engine got %d requests", n)
	}

	sick.frozen.Store(false)
	expect(0, "working", "")
	b.expectEjected(t, 0)
}

func TestEnginesOfBothRolesAreChecked(t *testing.T) {
	b := newRoles(t, newNIXL(t), "pa1 pa2 da1 da2")
	b.intercept(func(_ http.ResponseWriter, c *roleCall) (frozen bool) {
		frozen = strings.HasSuffix(c.server, "1") && c.request.Method == http.MethodPost
		if frozen {
			if c.request.UserAgent() != "gangway-health-check" {
				t.Errorf("the frozen engine %s got a request", c.server)
				return false
			}
			<-c.request.Context().Done()
		}
		return frozen
	})
	b.snapshot.Backends[0].Balancing = new(*b.snapshot.Backends[0].Balancing)
	b.snapshot.Backends[0].Balancing.HealthCheck = balancing.HealthCheck{Generate: true, Interval: 10 * time.Millisecond, Timeout: 300 * time.Millisecond, ReplaceAfter: time.Millisecond}
	// Of the frozen engines, only that of decode is still Ready.
	settings := b.snapshot.Backends[0].Balancing
	settings.Checked, settings.PrefillDecode = &balancing.Checked{Servers: settings.PrefillDecode.Servers}, new(*settings.PrefillDecode)
	isUnready := func(s balancing.Server) bool { return s.Address == b.addresses["pa1"] }
	settings.PrefillDecode.Servers = slices.DeleteFunc(slices.Clone(settings.Checked.Servers), isUnready)
	b.apply(t, b.snapshot)
	want := slices.Sorted(slices.Values([]string{b.addresses["pa1"], b.addresses["da1"]}))
	gangwaytesting.Eventually(t, "the report names the frozen engines", func(context.Context) error {
		return gangwaytesting.Equal(demand.Report{b.snapshot.Backends[0].Name: {Hung: want}}, b.upstream.Load().Sample())
	})
	for range 4 {
		b.post(http.StatusOK, "chat/completions", pairedChat)
	}
	b.expectOutcome("transferred", 4)
}

func TestAServerThatFailsItsProbeStaysCheckedAndGetsNoRequests(t *testing.T) {
	sick := &keyedEngine{}
	server := backend(t, sick)
	address := fmt.Sprintf("%s:%d", server.Address, server.Port)
	snapshot := func(routed []ir.Endpoint, checked ...balancing.Server) *ir.Snapshot {
		s := modelWith(balancing.RoundRobin, routed)
		s.Backends[0].Balancing.HealthCheck = balancing.HealthCheck{Generate: true, Interval: 10 * time.Millisecond, Timeout: 300 * time.Millisecond, ReplaceAfter: time.Millisecond}
		s.Backends[0].Balancing.Checked = &balancing.Checked{Servers: checked}
		s.Filters = []ir.Filter{{Name: balancing.CheckKeyFilter, Policy: "BackendLBPolicy/demo/llm", Secret: []byte("secret")}}
		s.Backends[0].Filter = s.Filters[0].ID()
		return s
	}
	unready := snapshot(nil, balancing.Server{Address: address})
	b := &engines{registry: prometheus.NewRegistry()}
	b.observed = newObserved(t, unready, func(o *Options) { o.Registry = b.registry })
	hung := func() []string { return b.upstream.Load().Sample()[unready.Backends[0].Name].Hung }

	// Not even the only server of a model gets a request, although it passes the check.
	b.expectMetric(t, "gangway_proxy_upstream_generate_check", fmt.Sprintf(`code="",result="working",server=%q} 1`, address))
	if status := b.startChat(t, streamedChat).StatusCode; status != http.StatusServiceUnavailable || sick.chats.Load() != 0 {
		t.Errorf("status %d, and the server got %d requests", status, sick.chats.Load())
	}

	sick.frozen.Store(true)
	gangwaytesting.Eventually(t, "the report names it", func(context.Context) error { return gangwaytesting.Equal([]string{address}, hung()) })
	for _, step := range []struct {
		name     string
		snapshot *ir.Snapshot
		want     []string
	}{
		{"it passes a probe", snapshot([]ir.Endpoint{server}, balancing.Server{Address: address}), []string{address}},
		{"it fails the next", unready, []string{address}},
		{"its container restarts", snapshot(nil), nil},
	} {
		b.apply(t, step.snapshot)
		if got := hung(); !slices.Equal(got, step.want) {
			t.Errorf("%s: the report has %v, want %v", step.name, got, step.want)
		}
	}
}
