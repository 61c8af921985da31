//go:build unix

package ratelimit

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
)

// slow has room for all requests of a test, and drains by one token a second.
var slow = Limits{Rates: [limitCount]int64{TokensPerMinute: 60}, Burst: 1e9}

// alice is in the last shard of a cluster of two.
var alice = Key{Owner: "alice"}

// outage is a Limiter whose server can pause.
type outage struct {
	*Limiter
	t      *testing.T
	server *redis.Server
	// other is the ValkeyStore of another process.
	other *ValkeyStore
	start time.Time
}

func newOutage(t *testing.T) *outage {
	server := redis.Start(t)
	return newOutageBehind(t, server.URL, server)
}

// newOutageBehind takes the URL of a store, and its server that has the counter of alice.
func newOutageBehind(t *testing.T, url string, server *redis.Server) *outage {
	s := open(t, strings.Replace(url, "=1m", "=500ms", 1), "")
	awaitUp(t, s)
	return &outage{NewLimiter(s), t, server, open(t, url, ""), time.Now()}
}

func (o *outage) signal(s syscall.Signal) {
	if err := o.server.Process.Signal(s); err != nil {
		o.t.Fatal(err)
	}
}

func (o *outage) reserve(tokens int64) *Reservation {
	res, _ := o.Reserve(Request{Key: alice, Limits: slow, Tokens: tokens})
	return res
}

// expect waits until the server has all changes, and compares what another process sees.
func (o *outage) expect(used, settled float64) {
	o.t.Helper()
	gangwaytesting.Eventually(o.t, "the server has the counts", func(context.Context) error {
		state, _, err := o.other.apply(alice, slow, change{})
		got, drained := state[TokensPerMinute], time.Since(o.start).Seconds()
		o.mu.Lock()
		defer o.mu.Unlock()
		differs := max(math.Abs(got.used-used), math.Abs(got.settled-settled)) > drained
		if err == nil && (differs || !o.counter(alice, time.Now()).backlog.empty()) {
			return fmt.Errorf("got %+v, want %v and %v without a backlog", got, used, settled)
		}
		return err
	})
}

// The first command of a pause times out, and the server executes it afterwards.
func TestChangesDuringAPauseCountOnce(t *testing.T) {
	t.Parallel()
	for _, first := range []string{"Reserve", "Settle", "Raise", "Cancel"} {
		t.Run(first, func(t *testing.T) {
			t.Parallel()
			o := newOutage(t)
			settled, raised, canceled := o.reserve(150_000), o.reserve(50_000), o.reserve(70_000)
			var reserved *Reservation
			steps := map[string]func(){
				"Reserve": func() { reserved = o.reserve(200_000) }, "Settle": func() { settled.Settle(30_000) },
				"Raise": func() { raised.Raise(90_000) }, "Cancel": canceled.Cancel,
			}
			o.signal(syscall.SIGSTOP)
			steps[first]()
			delete(steps, first)
			for _, step := range steps {
				step()
			}
			o.reserve(400_000).Settle(2000)
			o.signal(syscall.SIGCONT)
			o.expect(322_000, 32_000)
			reserved.Settle(10_000)
			raised.Settle(80_000)
			o.expect(122_000, 122_000)
		})
	}
}

func TestParallelRequestsAcrossPauses(t *testing.T) {
	t.Parallel()
	t.Run("one server", func(t *testing.T) { testParallelRequestsAcrossPauses(t, newOutage(t)) })
	t.Run("cluster", func(t *testing.T) {
		servers := redis.StartCluster(t, 2)
		testParallelRequestsAcrossPauses(t, newOutageBehind(t, servers[0].URL, servers[1]))
	})
}

func testParallelRequestsAcrossPauses(t *testing.T, o *outage) {
	var total atomic.Int64
	var clients sync.WaitGroup
	ctx, stop := context.WithCancel(t.Context())
	for seed := range uint64(8) {
		clients.Go(func() {
			for random := rand.New(rand.NewPCG(seed, 0)); ctx.Err() == nil; {
				res, tokens := o.reserve(100_000), 1000+random.Int64N(1000)
				time.Sleep(time.Duration(random.IntN(20)) * time.Millisecond) // The model answers.
				res.Settle(tokens)
				total.Add(tokens)
			}
		})
	}
	for range 2 {
		o.signal(syscall.SIGSTOP)
		gangwaytesting.Eventually(t, "the store is down", func(context.Context) error { return gangwaytesting.Equal(false, o.store.Up()) })
		o.signal(syscall.SIGCONT)
		awaitUp(t, o.store)
	}
	stop()
	clients.Wait()
	o.expect(float64(total.Load()), float64(total.Load()))
}

func TestWhatHasDrainedIsNotOwed(t *testing.T) {
	t.Parallel()
	o := newOutage(t)
	o.signal(syscall.SIGSTOP)
	o.reserve(1).Settle(5000)
	o.mu.Lock()
	o.counters[alice].changed = time.Now().Add(-time.Hour)
	o.mu.Unlock()
	o.signal(syscall.SIGCONT)
	o.expect(1400, 1400)
}

func TestWithdrawnCommandHasNoEffect(t *testing.T) {
	t.Parallel()
	s := open(t, redis.Start(t).URL, "")
	w := s.writers.next(slotOf(alice.storeKey()))
	if executed, err := s.withdraw(&noResponseError{writer: writer{w.key, w.slot, w.number + 1}}); executed || err != nil {
		t.Fatalf("got %v: %v", executed, err)
	}
	s.writers.release(w)
	if _, _, err := s.apply(alice, slow, change{}); err == nil || !strings.Contains(err.Error(), "withdrawn") {
		t.Errorf("a command that arrives late gets %v", err)
	}
}
