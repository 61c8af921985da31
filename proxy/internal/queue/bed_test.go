package queue

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// pool stands for a Cluster that picks the least busy server. A request with a Prompt prefers the first one.
type pool struct {
	mu  sync.Mutex
	ids []uint64
}

func (p *pool) set(ids ...uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.ids = ids
}

func (p *pool) Usable(yield func(uint64, bool)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, id := range p.ids {
		yield(id, false)
	}
}

func (p *pool) Choose(a Affinity, load func(uint64) (int, bool)) (best uint64, only bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case slices.Contains(p.ids, a.Session):
		return a.Session, true
	case a.Prompt != nil && len(p.ids) > 0:
		return p.ids[0], false
	}
	least := 0
	for _, id := range p.ids {
		if requests, full := load(id); !full && (best == 0 || requests < least) {
			best, least = id, requests
		}
	}
	return best, false
}

// bed is a data plane with the cluster "llm", in the simulated time of a test.
type bed struct {
	*Queues
	Backend
	pool
	t     *testing.T
	start time.Time
	wg    sync.WaitGroup

	startsMu sync.Mutex
	// starts has the clients in the order in which their requests began.
	starts []string
}

// simulate fails if anything is left when all requests have ended.
func simulate(t *testing.T, settings balancing.Queue, servers int, test func(*bed)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		settings.MaxWaiting, settings.Timeout = cmp.Or(settings.MaxWaiting, 1000), cmp.Or(settings.Timeout, time.Hour)
		b := &bed{Queues: New(1 << 20), t: t, start: time.Now()}
		b.Backend = Backend{Queue: settings, Ready: true, Servers: &b.pool, Share: func(slots int) int { return slots }}
		for i := range servers {
			b.ids = append(b.ids, uint64(i+1))
		}
		b.apply()
		q := b.backends["llm"]
		test(b)
		b.wg.Wait()
		b.Queues.mu.Lock()
		defer b.Queues.mu.Unlock()
		q.survey()
		left := [...]int{
			q.waiting, q.tickets, q.used.all, q.used.unreserved, q.clients.active, len(q.servers) - len(q.usable),
			b.waiting, int(b.bytes), len(b.backlogged), len(b.byModel), len(b.limits),
		}
		if slices.ContainsFunc(left[:], func(n int) bool { return n != 0 }) {
			t.Errorf("something is left: %v", left)
		}
	})
}

func (b *bed) apply() { b.Configure(map[string]Backend{"llm": b.Backend}) }

// call is a request of a test.
type call struct {
	Request
	size int64
	// runs is for how long it holds its slot, and leaves when its client gives up waiting.
	runs, leaves time.Duration

	// decided is when its wait has ended, from the start of the test.
	decided time.Duration
	server  uint64
	err     error
}

func of(client string, priority int, runs time.Duration) call {
	return call{Request: Request{Client: client, Priority: priority, Slot: true}, runs: runs}
}

// send returns when the request runs or waits. Its results are valid after wg.Wait.
func (b *bed) send(c call) *call {
	b.wg.Go(func() { b.run(&c, b.Enter("llm", c.Request)) })
	synctest.Wait()
	return &c
}

func (b *bed) flood(n int, c call) (all []*call) {
	for range n {
		all = append(all, b.send(c))
	}
	return all
}

func (b *bed) run(c *call, t *Ticket) {
	defer t.Leave()
	if !t.Admitted() {
		ctx, cancel := context.WithTimeout(b.t.Context(), cmp.Or(c.leaves, 1000*time.Hour))
		defer cancel()
		c.err = t.Wait(ctx, c.size)
	}
	if c.decided, c.server = time.Since(b.start), t.Server(); c.err == nil {
		b.startsMu.Lock()
		b.starts = append(b.starts, c.Client)
		b.startsMu.Unlock()
		time.Sleep(c.runs)
	}
}

func (b *bed) expectOrder(want string) {
	b.t.Helper()
	if b.wg.Wait(); strings.Join(b.starts, "") != want {
		b.t.Errorf("the order is %s, want %s", strings.Join(b.starts, ""), want)
	}
}

// expect checks when a request was admitted, or with a Refusal how it was refused.
func (b *bed) expect(c *call, at time.Duration, want *Refusal) {
	b.t.Helper()
	b.wg.Wait()
	got, _ := errors.AsType[*Refusal](c.err)
	if got != nil {
		got.SlotTime = 0
	}
	if c.decided != at || (c.err == nil) != (want == nil) || want != nil && (got == nil || *got != *want) {
		b.t.Errorf("the request of %s has the result %#v at %s, want %#v at %s", c.Client, c.err, c.decided, want, at)
	}
}
