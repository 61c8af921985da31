package upstream

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/autoscale"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/queue"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// This file has a model under an autoscaler. Its two data planes have the real queue, picker and reports. Its servers, the
// control plane between them, and the clock are simulated.

const (
	loadingTime = 5 * time.Minute
	// A server runs this many requests at once, and lets the others wait. One for prefill has fewer.
	serverSlots, prefillSlots = 32, 4
)

// job is a request, with the times that servers need for its prompt and its answer.
type job struct{ at, prefill, decode time.Duration }

// scaler returns the replicas for an Observation. exact is the number of requests that a metric would have at that moment.
type scaler func(o autoscale.Observation, exact int) int

// simulatedRole has the servers of a role, the oldest first.
type simulatedRole struct {
	scaler
	slots   int
	servers []simulatedServer
	// history has one entry for each second.
	history []moment
}

type simulatedServer struct {
	address string
	ready   time.Time
}

type moment struct{ replicas, serving, requests, waiting int }

func (r *simulatedRole) serving() (addresses []string) {
	for _, s := range r.servers {
		if !s.ready.After(time.Now()) {
			addresses = append(addresses, s.address)
		}
	}
	return addresses
}

type simulatedPlane struct {
	metrics  *Metrics
	queues   *queue.Queues
	clusters map[string]*Cluster
}

type simulatedModel struct {
	// roles are by demand.Role. The second is optional.
	roles []*simulatedRole
	// queue is zero if requests wait in the engines.
	queue  balancing.Queue
	planes [2]simulatedPlane

	mu      sync.Mutex
	engines map[string]chan struct{}
	// open includes waiting, which is in the data planes and in the engines.
	open, waiting, failed int
	waits                 []time.Duration
}

// newSimulatedModel takes the scalers of the main role and of prefill. Each role starts with that many servers.
func newSimulatedModel(replicas int, scalers ...scaler) *simulatedModel {
	m := &simulatedModel{queue: balancing.Queue{RequestsPerServer: serverSlots, MaxWaiting: 1e6, Timeout: time.Hour}, engines: map[string]chan struct{}{}}
	for i, s := range scalers {
		m.roles = append(m.roles, &simulatedRole{scaler: s, slots: [...]int{serverSlots, prefillSlots}[i], servers: make([]simulatedServer, replicas)})
	}
	return m
}

// play sends the jobs, and returns when all have ended.
func (m *simulatedModel) play(t *testing.T, jobs []job) *simulatedModel {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		for i := range m.planes {
			m.planes[i] = simulatedPlane{metrics: NewMetrics(nil), queues: queue.New(1 << 40)}
		}
		for _, r := range m.roles {
			for i := range r.servers {
				r.servers[i] = m.newServer(r, time.Now())
			}
		}
		m.configure()
		var requests sync.WaitGroup
		start, random, reports := time.Now(), rand.New(rand.NewPCG(5, 6)), []demand.Plane(nil)
		for second := time.Second; len(jobs) > 0 || m.count(0, 0) > 0; second += time.Second {
			for ; len(jobs) > 0 && jobs[0].at < second; jobs = jobs[1:] {
				j, plane := jobs[0], &m.planes[random.IntN(len(m.planes))]
				time.Sleep(time.Until(start.Add(j.at)))
				requests.Go(func() { m.send(t.Context(), plane, j) })
			}
			time.Sleep(time.Until(start.Add(second)))
			synctest.Wait()
			reports = m.control(reports)
		}
		requests.Wait()
	})
	slices.Sort(m.waits)
	return m
}

func (m *simulatedModel) newServer(r *simulatedRole, ready time.Time) simulatedServer {
	address := fmt.Sprintf("10.0.%d.%d:8000", len(m.engines)/256, len(m.engines)%256)
	m.engines[address] = make(chan struct{}, r.slots)
	return simulatedServer{address, ready}
}

// control does the work of one second with the reports of the second before, and returns the new ones.
func (m *simulatedModel) control(reports []demand.Plane) (next []demand.Plane) {
	m.mu.Lock()
	defer m.mu.Unlock()
	total, changed := demand.Sum(reports, "llm"), false
	for role, r := range m.roles {
		serving := len(r.serving())
		replicas := r.scaler(autoscale.Observation{
			Time: time.Now(), Requests: total.Requests[role], Complete: total.Missing == "", Replicas: len(r.servers), Serving: serving,
		}, m.open)
		for r.servers = r.servers[:min(replicas, len(r.servers))]; len(r.servers) < replicas; {
			r.servers = append(r.servers, m.newServer(r, time.Now().Add(loadingTime)))
		}
		serving = min(serving, replicas)
		changed = changed || len(r.history) == 0 || r.history[len(r.history)-1].serving != serving
		r.history = append(r.history, moment{replicas, serving, m.open, m.waiting})
	}
	if changed {
		m.configure()
	}
	for i, p := range m.planes {
		name := fmt.Sprint(i)
		next = append(next, demand.Plane{Name: name, Report: p.metrics.Load().Sample()})
		p.metrics.Load().Advise(demand.Advice{"llm": demand.Advise(reports, name, "llm")})
	}
	return next
}

// configure gives the data planes the servers that have loaded.
func (m *simulatedModel) configure() {
	settings, endpoints := &routing.Cluster{Name: "llm", Service: "llm", Model: true}, &routing.Endpoints{}
	settings.Balancing.Type = balancing.LeastRequest
	pairs := &balancing.PrefillDecode{}
	for role, r := range m.roles {
		for _, address := range r.serving() {
			pairs.Servers = append(pairs.Servers, balancing.Server{Address: address, Role: [...]string{balancing.Decode, balancing.Prefill}[role]})
			endpoints.Servers = append(endpoints.Servers, routing.Server{Address: address})
		}
	}
	if len(m.roles) > 1 {
		settings.Balancing.PrefillDecode = pairs
	}
	table := &routing.Table{Clusters: map[string]*routing.Cluster{"llm": settings}, Endpoints: map[string]*routing.Endpoints{"llm": endpoints}}
	for i := range m.planes {
		p := &m.planes[i]
		p.clusters = Clusters(table, p.clusters, p.metrics)
		counts := p.metrics.Load().Of("llm")
		p.queues.Configure(map[string]queue.Backend{"llm": {
			Queue: m.queue, Servers: p.clusters["llm"].QueueServers(), Load: counts,
		}})
	}
}

// count changes the numbers of requests, and returns that of the open ones.
func (m *simulatedModel) count(open, waiting int) int {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.open, m.waiting = m.open+open, m.waiting+waiting
	return m.open
}

// send does for a job what a data plane and its servers do.
func (m *simulatedModel) send(ctx context.Context, p *simulatedPlane, j job) {
	start := time.Now()
	m.count(1, 1)
	defer m.count(-1, -1)
	ticket := p.queues.Enter("llm", queue.Request{Slot: true})
	defer ticket.Leave()
	l, err := m.lease(ctx, p, ticket)
	if err == nil && l.prefill != nil {
		m.work(l.prefill, j.prefill)
		m.work(l, j.decode)
	} else if err == nil {
		m.work(l, j.prefill+j.decode)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if err != nil {
		m.failed++
	} else {
		m.waits = append(m.waits, time.Since(start)-j.prefill-j.decode)
	}
}

func (m *simulatedModel) lease(ctx context.Context, p *simulatedPlane, ticket *queue.Ticket) (*lease, error) {
	if !ticket.Admitted() {
		if err := ticket.Wait(ctx, 0); err != nil {
			return nil, err
		}
	}
	m.mu.Lock()
	c := p.clusters["llm"]
	m.mu.Unlock()
	if c.prefill == nil {
		return c.pick(&Attempts{Ticket: ticket, again: ticket.Server()})
	}
	l, err := c.pickPair(&Attempts{Ticket: ticket})
	if err != nil {
		return nil, err
	}
	ticket.NoteCall(l.id)
	return l, nil
}

// work waits for a slot of an engine, and keeps it for a time.
func (m *simulatedModel) work(l *lease, d time.Duration) {
	defer l.release()
	m.mu.Lock()
	engine := m.engines[l.Address]
	m.mu.Unlock()
	engine <- struct{}{}
	m.count(0, -1)
	time.Sleep(d)
	m.count(0, 1)
	<-engine
}
