package simulation

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"reflect"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
)

// world is one running simulation of a scenario. It owns the network, the proxy Pods, the control plane, the models and
// the clients. A test drives it in steps: sendRequests sends the requests that are due, generate advances the clock and
// the engines, and manage, once per second, scales the models and publishes their configuration.
type world struct {
	*scenario
	order        *turnstile
	network      network
	controlPlane *controlPlane
	dataPlanes   [planes]dataPlane
	restart      restart
	callers      []*caller
	log          accessLog
	// audit is the audit log's endpoint, or nil if the scenario has no audit log.
	audit *auditEndpoint

	// mu guards the fields below, and the state of all engines and requests.
	mu          sync.Mutex
	now         time.Duration
	deployments []*deployment
	// requests contains all requests by number. The numbers begin at 1.
	requests map[int]*request
	// engineGotUser is true if a request has reached an engine with userHeader still set.
	engineGotUser atomic.Bool
}

// simulate starts a world for the scenario with a simulated clock, and calls play to drive its steps. It returns the
// finished world for inspection.
func simulate(t *testing.T, s *scenario, seed uint64, play func(*testing.T, *world)) *world {
	t.Helper()
	w := &world{scenario: s, requests: map[int]*request{}, log: accessLog{lines: map[int][]accesslog.Record{}}}
	w.order = &turnstile{seed: seed}
	w.network.order = w.order
	// On one processor, goroutines that wake each other mostly run in the same order.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	original := tcpconn.DialContext
	defer func() { tcpconn.DialContext = original }()
	tcpconn.DialContext = func(d *net.Dialer, ctx context.Context, _, address string) (net.Conn, error) {
		ctx, cancel := context.WithTimeout(ctx, d.Timeout)
		defer cancel()
		return w.network.dial(ctx, address)
	}
	synctest.Test(t, func(t *testing.T) {
		// The simulated clock stops after the last cleanup, so first let all goroutines that wait for a timer end.
		t.Cleanup(func() { time.Sleep(time.Minute) })
		w.start(t, rand.New(rand.NewPCG(seed, 0)))
		play(t, w)
	})
	return w
}

func (w *world) letClientsLeave() {
	for number := 1; number <= len(w.requests); number++ {
		_ = w.requests[number].conn.Close()
		w.order.settle()
	}
	for range time.Second / step {
		w.generate()
	}
}

// run runs a scenario with a fixed set of engines, and fails the test for each invariant in promises that the proxy
// Pods violate.
func run(t *testing.T, s *scenario, seed uint64) *world {
	t.Helper()
	w := simulate(t, s, seed, func(t *testing.T, w *world) {
		for w.now < s.Duration {
			w.sendRequests(t)
			w.check()
			w.noteState()
			w.generate()
			w.check()
		}
		// When all clients have disconnected, all slots must be free.
		w.letClientsLeave()
		w.check()
	})
	for _, d := range w.deployments {
		for _, report := range d.story.failures {
			t.Error(report)
		}
	}
	if t.Failed() {
		t.Logf("The scenario, with seed %d:\n%s", seed, s)
	}
	return w
}

func (w *world) start(t *testing.T, random *rand.Rand) {
	for i, m := range w.Models {
		d := newDeployment(m, 10*i+1)
		d.published = d.currentState(0)
		w.deployments = append(w.deployments, d)
		for _, e := range d.engines {
			w.startEngine(t, e)
		}
		if d.provider != nil {
			w.startEngine(t, d.provider)
		}
		for _, c := range m.Clients {
			w.callers = append(w.callers, &caller{client: c, deployment: d, random: rand.New(rand.NewPCG(random.Uint64(), 0))})
		}
	}
	w.controlPlane = startControlPlane(t, &w.network, w.Models)
	if w.HasAuditLog {
		w.audit = newAuditEndpoint(t, w)
	}
	for plane := range planes {
		w.dataPlanes[plane] = w.startDataPlane(t, plane)
		// Stagger the proxy Pods, because real Pods do not send their load reports at the same moment.
		time.Sleep(time.Duration(w.order.positionOf("the start of", plane) % uint64(demand.Interval)))
	}
	time.Sleep(rebalanceTime)
	w.audit.begin()
}

func (w *world) startEngine(t *testing.T, e *engine) {
	for _, p := range e.pods() {
		p.listener = w.network.listen(p.address())
		server := &http.Server{Handler: engineAPI{w, p}}
		go func() { _ = server.Serve(p.listener) }()
		t.Cleanup(func() { _ = server.Close() })
	}
}

// activate scales a model with ScalesFromZero up to its engines, if a proxy Pod has received a request for it.
func (w *world) activate(d *deployment) {
	for _, p := range w.runningPods() {
		if d.ScalesFromZero && p.Demand()[d.key()] == demand.Active {
			d.wanted = max(d.wanted, d.Engines)
		}
	}
}

// manage runs the autoscaler and the rollouts, starts and stops engines, and publishes the changes to the proxy Pods.
// Call it once per simulated second.
func (w *world) manage(t *testing.T) {
	w.order.settle()
	w.locked(func() {
		for _, d := range w.deployments {
			existing := slices.Clone(d.engines)
			w.activate(d)
			d.autoscale(w.controlPlane.total(d.model))
			d.analyzeVersion(w.controlPlane.evidence(d.model), w.now)
			for _, e := range d.manage(w.now) {
				w.startEngine(t, e)
			}
			for _, e := range existing {
				if !slices.Contains(d.engines, e) {
					e.stop()
				}
			}
		}
	})
	w.publish(t)
}

// publish gives the proxy Pods a new configuration if a model's state or the audit log's endpoint has changed.
func (w *world) publish(t *testing.T) {
	hasChanged := w.audit.publish(w.now)
	w.locked(func() {
		for _, d := range w.deployments {
			next := d.currentState(w.now)
			hasChanged = hasChanged || !reflect.DeepEqual(next, d.published)
			d.published = next
		}
	})
	if !hasChanged {
		return
	}
	w.order.settle()
	for _, p := range w.runningPods() {
		if err := p.Apply(resources(w.configuration())); err != nil {
			t.Fatal(err)
		}
		w.order.settle()
	}
}

func (w *world) locked(f func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f()
}

// settled waits until the proxy Pods have done everything that they can do at the current time, and then calls f while
// holding w.mu.
func (w *world) settled(f func()) {
	w.order.settle()
	w.locked(f)
}

func (w *world) sendRequests(t *testing.T) {
	for _, c := range w.callers {
		var due []*call
		w.locked(func() { due = c.due(w.now, w.Duration) })
		for _, call := range due {
			w.send(t, call)
			w.order.settle() // Waiting here makes the order of arrival depend only on the seed.
		}
	}
}

func (w *world) send(t *testing.T, c *call) {
	plane := c.pickPlane()
	pod := w.dataPlanes[plane].pod
	r := &request{call: c, number: len(w.requests) + 1, plane: plane, pod: pod, sent: w.now, conn: must(w.network.dial(t.Context(), planeAddress(pod)))}
	d := c.deployment
	w.locked(func() {
		c.attempts++
		c.last, w.requests[r.number] = r, r
		d.requests = append(d.requests, r)
		d.story.note(w.now, "%v is sent", r)
	})
	go func() {
		result := r.exchange()
		w.locked(func() {
			r.result, r.closed, c.ended = result, w.now, w.now
			d.story.note(w.now, "%v %s %s", r, result.outcome, result.code)
		})
	}()
}

func (w *world) noteState() {
	if w.now%(time.Second/2) != 0 {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, d := range w.deployments {
		d.story.noteState(w.now, d.engines, d.requests)
	}
}

// generate advances the clock and all engines by one step.
func (w *world) generate() {
	time.Sleep(step)
	w.order.settle()
	w.locked(func() {
		w.now += step
		for _, d := range w.deployments {
			d.generate(w.now)
		}
	})
	w.order.settle()
}

// check waits until the proxy Pods have done everything that they can do at the current time, and then checks the
// invariants in promises for each model.
func (w *world) check() {
	w.order.settle()
	var usedSlots [planes]map[string]int
	for plane, p := range w.dataPlanes {
		usedSlots[plane] = p.usedSlots()
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, d := range w.deployments {
		d.countSlots(w.now)
		m := moment{deployment: d, now: w.now, usedSlots: usedSlots, scenario: w.scenario, teams: w.deployments}
		for _, p := range promises {
			if err := p.check(m); err != nil {
				d.story.fail(w.now, p.name, fmt.Errorf("team %s: %w", d.Team, err))
			}
		}
	}
	for _, d := range w.deployments {
		d.forgetChecked()
	}
}

// must returns value, and panics if err is not nil. Use it for errors that only a bug in the simulation can cause.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
