package upstream

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/queue"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// fleet is two data planes with their queues and pickers, in front of simulated servers, in simulated time. A server runs a
// number of requests at once, and lets the others wait in the order of arrival.
type fleet struct {
	t       *testing.T
	planes  [2]plane
	slots   map[string]chan struct{}
	mu      sync.Mutex
	caches  map[string]*cache
	running sync.WaitGroup
}

type plane struct {
	*Cluster
	queues *queue.Queues
}

func newFleet(t *testing.T, servers, slots int, queued bool) *fleet {
	f := &fleet{t: t, slots: map[string]chan struct{}{}, caches: map[string]*cache{}}
	var addresses []routing.Server
	for i := range servers {
		address := fmt.Sprintf("127.0.0.%d:8000", i+1)
		addresses, f.slots[address], f.caches[address] = append(addresses, routing.Server{Address: address}), make(chan struct{}, slots), newCache(cacheBlocks)
	}
	for i := range f.planes {
		c := cluster(routing.Cluster{Model: true}, nil, addresses...)
		f.planes[i] = plane{c, queue.New(1 << 40)}
		if queued {
			f.planes[i].queues.Configure(map[string]queue.Backend{"llm": {
				Queue:   balancing.Queue{RequestsPerServer: slots, MaxWaiting: 1e6, Timeout: 24 * time.Hour},
				Servers: c.QueueServers(), Load: c.load,
			}})
		}
	}
	go f.divideSlots()
	return f
}

// divideSlots does the work of the control plane.
func (f *fleet) divideSlots() {
	for {
		select {
		case <-f.t.Context().Done():
			return
		case <-time.After(demand.Interval):
		}
		var reports []demand.Plane
		for i, p := range f.planes {
			reports = append(reports, demand.Plane{Name: fmt.Sprint(i), Report: p.metrics.Load().Sample()})
		}
		for i, p := range f.planes {
			p.metrics.Load().Advise(demand.Advice{"llm": demand.Advise(reports, reports[i].Name, "llm")})
		}
	}
}

// prompted is a call with what the data plane reads of its body.
type prompted struct {
	call
	prompt   *prefix.Prompt
	size     int64
	priority int
}

func readPrompts(t *testing.T, calls []call) (all []prompted) {
	var text []byte
	for _, c := range calls {
		text = c.appendBody(text[:0], true)
		p, err := payload.Scan(text, "")
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, prompted{c, prefix.Of(new(inference.Of("POST", "/v1/chat/completions")), nil, p), int64(len(text)), 0})
	}
	return all
}

// serve returns the blocks that were in the cache, and for how long the server has worked.
func (f *fleet) serve(p plane, client string, c prompted) (hits int, worked time.Duration) {
	ticket := p.queues.Enter("llm", queue.Request{Client: client, Priority: c.priority, Slot: true, TextSize: int(c.size), Affinity: queue.Affinity{Prompt: c.prompt}})
	defer ticket.Leave()
	if !ticket.Admitted() {
		if err := ticket.Wait(f.t.Context(), c.size); err != nil {
			f.t.Error(err)
		}
	}
	l, err := p.pick(&Attempts{Ticket: ticket, Prompt: c.prompt, again: ticket.Server()})
	if err != nil {
		f.t.Error(err)
		return 0, 0
	}
	defer l.release()
	f.slots[l.Address] <- struct{}{}
	defer func() { <-f.slots[l.Address] }()
	f.mu.Lock()
	hits = f.caches[l.Address].use(c.Blocks)
	f.mu.Unlock()
	worked = milliseconds(float64((len(c.Blocks)-hits)*blockTokens)*prefillMilliseconds + float64(c.Output)*decodeMilliseconds)
	time.Sleep(worked)
	return hits, worked
}

func milliseconds(n float64) time.Duration { return time.Duration(n * float64(time.Millisecond)) }

// outcome has the cache hits, the output tokens of the requests that have ended when the last one is sent, and the mean time
// of a request.
type outcome struct{ hits, tokens, seconds float64 }

// replayWithSlots sends the calls at their times, through some of the data planes, as one client.
func replayWithSlots(t *testing.T, calls []prompted, servers, slots, planes int, queued bool) (o outcome) {
	synctest.Test(t, func(t *testing.T) {
		f, start, random := newFleet(t, servers, slots, queued), time.Now(), rand.New(rand.NewPCG(3, 4))
		end := milliseconds(calls[len(calls)-1].Millisecond)
		for _, c := range calls {
			time.Sleep(milliseconds(c.Millisecond) - time.Since(start))
			p, sent := f.planes[random.IntN(planes)], time.Now()
			f.running.Go(func() {
				hits, _ := f.serve(p, "", c)
				f.mu.Lock()
				defer f.mu.Unlock()
				o.hits, o.seconds = o.hits+float64(hits), o.seconds+time.Since(sent).Seconds()/float64(len(calls))
				if time.Since(start) <= end {
					o.tokens += float64(c.Output)
				}
			})
			synctest.Wait()
		}
		f.running.Wait()
	})
	return o
}

// queueRatios returns the outcome with the queue ÷ that without.
func queueRatios(t *testing.T, calls []prompted, servers, slots, planes int) outcome {
	with, without := replayWithSlots(t, calls, servers, slots, planes, true), replayWithSlots(t, calls, servers, slots, planes, false)
	return outcome{(with.hits + 1) / (without.hits + 1), with.tokens / without.tokens, with.seconds / without.seconds}
}

// TestTheQueueKeepsCachesAndServersBusy is also the benchmark, with -prompts and -v: simulated time needs a test.
func TestTheQueueKeepsCachesAndServersBusy(t *testing.T) {
	// The generated traffic needs about 9 slots of each server, and the trace of Mooncake about 4.
	run := func(name string, servers int, calls []call, slots ...int) {
		t.Run(name, func(t *testing.T) {
			prompts := readPrompts(t, calls)
			for _, n := range slots {
				for planes := 1; planes <= 2; planes++ {
					r := queueRatios(t, prompts, servers, n, planes)
					t.Logf("%d slots, %d data planes in use: hits %.3f, tokens %.3f, time %.3f", n, planes, r.hits, r.tokens, r.seconds)
					if min(r.hits, r.tokens) < 0.95 {
						t.Fail()
					}
				}
			}
		})
	}
	if *traceFile == "" {
		run(shapes[0].name, 4, generate(shapes[0].user, 4, 150), 6, 12)
		run(shapes[1].name, 4, generate(shapes[1].user, 4, 150), 6, 12)
		return
	}
	run("trace", 8, readTrace(t, *traceFile, 8), 2, 4, 6, 8)
	for _, shape := range shapes {
		run(shape.name, 8, generate(shape.user, 8, 600), 6, 10)
	}
}

func TestFloodersShareTheSlotsOfTwoDataPlanes(t *testing.T) {
	for name, planeOf := range map[string]func(client, connection int) int{
		"on both":     func(_, connection int) int { return connection % 2 },
		"on one each": func(client, _ int) int { return client },
		"on the same": func(int, int) int { return 0 },
	} {
		synctest.Test(t, func(t *testing.T) {
			f, end, served := newFleet(t, 2, 8, true), time.Now().Add(20*time.Minute), make([]time.Duration, 2)
			for client, connections := range []int{24, 240} {
				for connection := range connections {
					f.keepBusy(planeOf(client, connection), fmt.Sprint(client), connection, end, func(worked time.Duration) { served[client] += worked })
				}
			}
			f.running.Wait()
			ratio := float64(slices.Max(served)) / float64(slices.Min(served))
			t.Logf("%s: the greater share is %.3f times the other", name, ratio)
			if ratio > 1.1 {
				t.Fail()
			}
		})
	}
}

// keepBusy sends one request after another until the end, and reports for how long a server has worked on each until then.
func (f *fleet) keepBusy(plane int, client string, connection int, end time.Time, report func(worked time.Duration)) {
	f.running.Go(func() {
		for random := rand.New(rand.NewPCG(uint64(client[0]), uint64(connection))); time.Now().Before(end); {
			_, worked := f.serve(f.planes[plane], client, prompted{call: call{Output: 20 + random.IntN(600)}})
			f.mu.Lock()
			report(max(0, worked-max(0, time.Since(end))))
			f.mu.Unlock()
		}
	})
}

func TestAFewRequestsOfOneDataPlaneLeaveTheOtherSlotsToAFlood(t *testing.T) {
	const servers, slots, length = 8, 8, 10 * time.Minute
	synctest.Test(t, func(t *testing.T) {
		f, end := newFleet(t, servers, slots, true), time.Now().Add(length)
		var served time.Duration
		for plane, connections := range []int{3 * servers * slots, slots} {
			for connection := range connections {
				f.keepBusy(plane, fmt.Sprint(plane), connection, end, func(worked time.Duration) { served += worked })
			}
		}
		f.running.Wait()
		if busy := float64(served) / float64(servers*slots*length); busy < 0.95 {
			t.Errorf("%.2f of the slots were busy", busy)
		}
	})
}

// With 3 times as many batch requests as slots, a request without a queue waits for little more than two rounds of answers.
func TestAChatPassesAFloodOnTwoDataPlanes(t *testing.T) {
	const slots, chats, interval = 4, 300, 10 * time.Second
	medianWait := func(planesOfFlood, priority int, queued bool) (median time.Duration) {
		synctest.Test(t, func(t *testing.T) {
			f, end, waits := newFleet(t, 1, slots, queued), time.Now().Add(chats*interval), make([]time.Duration, chats)
			for connection := range 3 * slots {
				f.keepBusy(connection%planesOfFlood, "batch", connection, end, func(time.Duration) {})
			}
			for i := range waits {
				time.Sleep(interval)
				f.running.Go(func() {
					sent := time.Now()
					f.serve(f.planes[i%2], "chat", prompted{priority: priority})
					waits[i] = time.Since(sent)
				})
			}
			f.running.Wait()
			median = slices.Sorted(slices.Values(waits))[chats/2]
		})
		return median
	}
	for _, tc := range []struct {
		planes, priority int
		limit            float64
	}{
		{1, 0, 0.12},
		{2, 1, 0.12},
		// With the priority of the flood, it waits for one of the slots of its own data plane, which has half of them.
		{2, 0, 0.18},
	} {
		ratio := float64(medianWait(tc.planes, tc.priority, true)) / float64(medianWait(tc.planes, tc.priority, false))
		t.Logf("%+v: a chat waits %.3f times as long as without a queue", tc, ratio)
		if ratio > tc.limit {
			t.Fail()
		}
	}
}
