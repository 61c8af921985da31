package queue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// cluster stands for one that picks the least busy server. A request with a Prompt prefers the first one. Tests name the servers
// by numbers from 1.
type cluster struct {
	counts  load.Counts
	known   []*load.Server
	prefill []*load.Server

	mu     sync.Mutex
	usable []balancer.Usable
}

func newCluster(servers int) *cluster {
	c := &cluster{}
	for n := 1; n <= 8; n++ {
		c.known = append(c.known, c.counts.Of("llm").Server(demand.Main, addressOf(n)))
	}
	c.set([]int{1, 2, 3, 4, 5, 6, 7, 8}[:servers]...)
	return c
}

func addressOf(server int) string { return fmt.Sprintf("127.0.0.%d:8000", server) }

func idOf(server int) uint64 { return affinity.Hash(addressOf(server)) }

func (c *cluster) set(servers ...int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.usable = nil
	for _, n := range servers {
		c.usable = append(c.usable, balancer.Usable{Server: c.known[n-1]})
	}
}

func (c *cluster) awaitProbe(server int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.usable[server-1].AwaitsProbe = true
}

// call notes that a server gets a request, as an attempt does.
func (c *cluster) call(t *Ticket, server int) (end func(answered bool)) {
	t.Work().BeginCall(c.known[server-1])
	t.NoteCall(idOf(server))
	return t.Work().EndCall
}

func (c *cluster) AppendUsable(list []balancer.Usable) []balancer.Usable {
	c.mu.Lock()
	defer c.mu.Unlock()
	return append(list, c.usable...)
}

func (c *cluster) AppendPrefill(list []*load.Server) []*load.Server {
	return append(list, c.prefill...)
}

func (c *cluster) AppendPromptServers(list []*load.Server) []*load.Server {
	if len(c.prefill) > 0 {
		return c.AppendPrefill(list)
	}
	for _, s := range c.AppendUsable(nil) {
		list = append(list, s.Server)
	}
	return list
}

func (*cluster) Uncached(_ uint64, p *prefix.Prompt) int { return p.Size() }

func (c *cluster) Choose(a balancer.Affinity, offer func(uint64) balancer.Offer) (best uint64, only bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if slices.ContainsFunc(c.usable, func(s balancer.Usable) bool { return s.ID() == a.Session }) {
		return a.Session, true
	}
	least := math.MaxInt
	for _, s := range c.usable {
		o := offer(s.ID())
		if a.Prompt != nil && o.ForPrompt {
			return s.ID(), false
		}
		if sequences := s.Sequences() + o.Waiting; o.Now && sequences < least {
			best, least = s.ID(), sequences
		}
	}
	return best, false
}

// bed is a data plane with the cluster "llm", in the simulated time of a test.
type bed struct {
	*Queues
	Backend
	*cluster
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
		b := newBed(t, settings, servers)
		defer b.expectNothingLeft(b.backends["llm"])
		test(b)
	})
}

func newBed(t *testing.T, settings balancing.Queue, servers int) *bed {
	settings.MaxWaiting, settings.Timeout = cmp.Or(settings.MaxWaiting, 1000), cmp.Or(settings.Timeout, time.Hour)
	b := &bed{Queues: New(1 << 20), cluster: newCluster(servers), t: t, start: time.Now()}
	b.Backend = Backend{Queue: settings, Ready: true, Servers: b.cluster, Load: b.counts.Of("llm")}
	b.apply()
	return b
}

func (b *bed) expectNothingLeft(q *queue) {
	b.wg.Wait()
	b.Queues.mu.Lock()
	defer b.Queues.mu.Unlock()
	left := []int{
		q.waiting, q.tickets, q.clients.active, len(q.slots.moved), q.main.sequences,
		b.waiting, int(b.bytes), len(b.backlogged), len(b.byModel), len(b.limits),
	}
	for _, s := range b.known {
		left = append(left, s.Slots(), s.UnreservedSlots(), s.Sequences())
	}
	if slices.ContainsFunc(left, func(n int) bool { return n != 0 }) {
		b.t.Errorf("something is left: %v", left)
	}
}

// advise tells the data plane of the claims of one other.
func (b *bed) advise(claims ...demand.Claim) {
	b.counts.Advise(demand.Advice{"llm": {SlotClaims: [][]demand.Claim{nil, claims}}})
}

func (b *bed) apply() { b.Configure(map[string]Backend{"llm": b.Backend}) }

// call is a request of a test.
type call struct {
	Request
	// name stands for it in the order of starts. The default is its client.
	name string
	size int64
	// runs is for how long it holds its slot, and leaves when its client gives up.
	runs, leaves time.Duration

	// decided is when its wait has ended, from the start of the test.
	decided time.Duration
	server  int
	err     error
}

func of(client string, priority int, runs time.Duration) call {
	return call{Client: client, Priority: priority, Slot: true, runs: runs}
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
	ctx, cancel := context.WithTimeout(b.t.Context(), cmp.Or(c.leaves, 1000*time.Hour))
	defer cancel()
	defer t.Leave()
	if !t.Admitted() {
		t.TextSize = cmp.Or(t.TextSize, int(c.size))
		c.err = t.Wait(ctx, c.size)
	}
	c.decided = time.Since(b.start)
	if c.err != nil {
		return
	}
	b.startsMu.Lock()
	b.starts = append(b.starts, cmp.Or(c.name, c.Client))
	b.startsMu.Unlock()
	c.server = 1 + slices.IndexFunc(b.known, func(s *load.Server) bool { return s.ID() == t.Server() })
	if c.server != 0 {
		end := b.call(t, c.server)
		defer func() { end(c.err == nil) }()
	}
	select {
	case <-time.After(c.runs):
	case <-ctx.Done():
		c.err = ctx.Err()
	}
}

func (b *bed) expectOrder(want string) {
	b.t.Helper()
	b.wg.Wait()
	if strings.Join(b.starts, "") != want {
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
