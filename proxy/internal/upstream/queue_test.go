package upstream

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/testing/prompts"
)

// TestTheQueueKeepsCachesAndServersBusy is also the benchmark, with -prompts and -v: simulated time needs a test.
func TestTheQueueKeepsCachesAndServersBusy(t *testing.T) {
	// The generated traffic needs about 9 slots of each server, and the trace of Mooncake about 4.
	run := func(name string, servers int, calls []prompts.Call, slots ...int) {
		t.Run(name, func(t *testing.T) {
			read := readPrompts(t, calls, true)
			for _, n := range slots {
				for planes := 1; planes <= 2; planes++ {
					s := setup{servers: servers, planes: 2, idlePlanes: 2 - planes, slots: n}
					without := replay(t, read, s)
					s.queued = true
					with := replay(t, read, s)
					hits, tokens := (with.hits+1)/(without.hits+1), with.tokens/without.tokens
					t.Logf("%d slots, %d data planes in use: hits %.3f, tokens %.3f, time %.3f", n, planes, hits, tokens, with.seconds/without.seconds)
					if min(hits, tokens) < 0.95 {
						t.Fail()
					}
				}
			}
		})
	}
	if *traceFile == "" {
		run(prompts.Shapes[0].Name, 4, prompts.Shapes[0].Generate(4, 150), 6, 12)
		run(prompts.Shapes[1].Name, 4, prompts.Shapes[1].Generate(4, 150), 6, 12)
		return
	}
	run("trace", 8, prompts.ReadTrace(t, *traceFile, 8), 2, 4, 6, 8)
	for _, shape := range prompts.Shapes {
		run(shape.Name, 8, shape.Generate(8, 600), 6, 10)
	}
}

func TestFloodersShareTheSlotsOfTwoDataPlanes(t *testing.T) {
	for name, planeOf := range map[string]func(client, connection int) int{
		"on both":     func(_, connection int) int { return connection % 2 },
		"on one each": func(client, _ int) int { return client },
		"on the same": func(int, int) int { return 0 },
	} {
		synctest.Test(t, func(t *testing.T) {
			f, end, served := newFleet(t, setup{servers: 2, planes: 2, slots: 8, queued: true}), time.Now().Add(20*time.Minute), make([]time.Duration, 2)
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
			worked := f.serve(f.planes[plane], client, prompted{Call: prompts.Call{Output: 20 + random.IntN(600)}}).worked
			f.mu.Lock()
			report(max(0, worked-max(0, time.Since(end))))
			f.mu.Unlock()
		}
	})
}

func TestAFewRequestsOfOneDataPlaneLeaveTheOtherSlotsToAFlood(t *testing.T) {
	const servers, slots, length = 8, 8, 10 * time.Minute
	synctest.Test(t, func(t *testing.T) {
		f, end := newFleet(t, setup{servers: servers, planes: 2, slots: slots, queued: true}), time.Now().Add(length)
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
			f, end, waits := newFleet(t, setup{servers: 1, planes: 2, slots: slots, queued: queued}), time.Now().Add(chats*interval), make([]time.Duration, chats)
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
