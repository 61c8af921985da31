package autoscalingtest

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/autoscale"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

const (
	backend    = "llm"
	dataPlanes = 2
)

// model is one run of a shape.
type model struct {
	shape
	clock
	// traffic is only for the clients, so that all rules get the same requests.
	traffic, spread *rand.Rand
	// roles are by demand.Role. The second is optional.
	roles   []*role
	planes  [dataPlanes]load.Counts
	reports []demand.Plane

	queue []*attempt
	// open counts the requests in the data planes, and running those of them that an engine works on.
	open, running int
	lastOpen      time.Duration
	exact         []int
	// waits has one entry for each answer.
	waits []time.Duration
	sent  int
}

// request has the times that servers need for its prompt and its answer.
type request struct {
	prefill, decode time.Duration
	// then is called after the answer. Optional.
	then func()

	id           load.Fingerprint
	sent, worked time.Duration
}

// attempt is one try of a request.
type attempt struct {
	*request
	plane   int
	backend *load.Backend
	work    load.Work
}

// play runs a shape with the rules for the main role and for prefill, until all requests have their answers.
func play(t *testing.T, s shape, seed uint64, rules ...rule) *model {
	t.Helper()
	s.maxReplicas = cmp.Or(s.maxReplicas, 16)
	s.gpus = cmp.Or(s.gpus, s.maxReplicas)
	m := &model{shape: s, traffic: rand.New(rand.NewPCG(seed, 1)), spread: rand.New(rand.NewPCG(seed, 2))}
	synctest.Test(t, func(*testing.T) {
		for name, rule := range rules {
			r := &role{name: demand.Role(name), rule: rule, replicas: s.replicas}
			r.resize(s.replicas, 0, &m.planes)
			m.roles = append(m.roles, r)
		}
		for _, start := range s.clients {
			start(m)
		}
		m.after(time.Second, m.control)
		m.runAll()
	})
	if len(m.waits) != m.sent {
		t.Fatalf("%d of %d requests were answered", len(m.waits), m.sent)
	}
	slices.Sort(m.waits)
	return m
}

// control does the work of the control plane for one second, with the reports of the second before.
func (m *model) control() {
	m.exact = append(m.exact, m.open)
	total := demand.Sum(m.reports, backend)
	asleep := m.idle > 0 && m.open == 0 && m.now-m.lastOpen > m.idle
	for _, r := range m.roles {
		wanted := r.rule(autoscale.Observation{
			Time: time.Now(), Requests: total.InSequences()[r.name], Complete: total.Missing == "",
			Replicas: r.replicas, Serving: len(r.serving(m.now)), LacksCapacity: r.replicas > m.gpus, ScaledToZero: len(r.servers) == 0,
		}, m.exact)
		r.replicas = min(max(1, wanted), m.maxReplicas)
		servers := min(r.replicas, m.gpus)
		if asleep {
			servers = 0
		}
		r.resize(servers, m.now+loadingTime, &m.planes)
		r.history = append(r.history, moment{r.replicas, servers, m.open - m.running})
	}
	m.reports = nil
	for i := range m.planes {
		m.reports = append(m.reports, demand.Plane{Report: m.planes[i].Sample()})
	}
	m.dispatch()
	if m.now < m.length {
		m.after(time.Second, m.control)
	}
}

func (m *model) send(r *request) {
	m.sent++
	r.id, r.sent = load.Fingerprint(m.sent), m.now
	m.try(r)
}

func (m *model) try(r *request) {
	a := &attempt{request: r, plane: m.spread.IntN(dataPlanes)}
	a.backend = m.planes[a.plane].Of(backend)
	a.work = a.backend.NewWork(load.Weight{})
	m.open++
	m.queue = append(m.queue, a)
	m.dispatch()
	if len(m.queue) == 0 {
		return
	}
	a.work.Wait(load.Slots{})
	if m.timeout > 0 {
		m.after(m.timeout, func() { m.expire(a) })
	}
}

// expire refuses an attempt if it still waits, in which case it is the oldest. Its client tries again after about a second.
func (m *model) expire(a *attempt) {
	if len(m.queue) == 0 || m.queue[0] != a {
		return
	}
	m.queue = m.queue[1:]
	m.open--
	a.work.Release()
	a.backend.NoteRefusal(load.Weight{}, a.id)
	m.after(scale(time.Second, 0.5+m.spread.Float64()), func() { m.try(a.request) })
}

// dispatch starts the requests for which there is a slot, the oldest first.
func (m *model) dispatch() {
	for len(m.queue) > 0 {
		s := m.roles[demand.Main].leastBusy(m.now)
		if s == nil || s.open >= s.slots && !m.noQueue {
			return
		}
		a := m.queue[0]
		m.queue = m.queue[1:]
		m.start(a, s)
	}
}

func (m *model) start(a *attempt, s *server) {
	s.open++
	a.work.Release()
	a.work.BeginCall(s.counts[a.plane])
	finish := func() { m.finish(a) }
	if len(m.roles) == 1 {
		m.compute(a, s, a.prefill+a.decode, finish)
		return
	}
	first, firstCall := m.roles[demand.Prefill].leastBusy(m.now), a.backend.NewWork(load.Weight{})
	first.open++
	firstCall.BeginCall(first.counts[a.plane])
	m.compute(a, first, a.prefill, func() {
		firstCall.EndCall(true)
		m.compute(a, s, a.decode, finish)
	})
}

// compute waits for a slot of an engine, and keeps it for a time.
func (m *model) compute(a *attempt, s *server, d time.Duration, then func()) {
	s.acquire(func() {
		if m.slowsWithBatch {
			d = scale(d, 0.5+0.5*float64(s.running)/targetRequests)
		}
		a.worked += d
		m.running++
		m.after(d, func() {
			m.running--
			s.release()
			then()
		})
	})
}

func (m *model) finish(a *attempt) {
	a.work.MeasureResponseTime()
	a.work.EndCall(true)
	m.open--
	m.lastOpen = m.now
	m.waits = append(m.waits, m.now-a.sent-a.worked)
	m.dispatch()
	if a.then != nil {
		a.then()
	}
}
