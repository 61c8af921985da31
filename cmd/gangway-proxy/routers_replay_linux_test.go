package main

import (
	"bufio"
	"bytes"
	"context"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/gangway-serving/gangway/internal/testing/prompts"
)

var (
	traceFile   = flag.String("prompts", "", "a `file` with a trace in the format of Mooncake for BenchmarkRouters; the default is generated chats")
	replaySpeed = flag.Int("speed", 10, "how many times as fast as life BenchmarkRouters replays; above 10, smg's timer for load cannot follow")
)

// maxLateness is how many simulated milliseconds 99% of the calls may be sent late. Beyond it, they come in bursts that the
// traffic does not have.
const maxLateness = 500

// compareFirstTokens replays the same calls through each router, with one replica and with two. Each has its own engines. All
// run at the same time, so that other load on the machine affects them alike.
func compareFirstTokens(b *testing.B, routers []router) {
	if *replaySpeed < 1 {
		b.Fatalf("-speed is %d; use 1 or more", *replaySpeed)
	}
	traffic, calls := "generated chats", prompts.Chats.Generate(engineCount, 600)
	if *traceFile != "" {
		traffic, calls = "the trace", prompts.ReadTrace(b, *traceFile, engineCount)
	}
	var single, double []*replay
	for _, r := range routers {
		single = append(single, newSimulatedReplay(b, r, 1, calls, engineCount))
		double = append(double, newSimulatedReplay(b, r, 2, calls, engineCount))
	}
	runTogether(b, slices.Concat(single, double))

	oneCache, possibleHits := prompts.NewCache(engineCount*prompts.CacheBlocks), 0
	for _, call := range calls {
		possibleHits += oneCache.Use(call.Blocks)
	}
	table := newComparison(b, fmt.Sprintf("%d requests of %s", len(calls), traffic), routers)
	report := func(replicas string, of []*replay) {
		table.add(replicas+": mean first token, s", slices.Min, func(i int) float64 { return mean(of[i].firstTokens) / 1000 })
		table.add(replicas+": 95th percentile, s", slices.Min, func(i int) float64 { return percentile(of[i].firstTokens, 95) / 1000 })
		table.add(replicas+": hits ÷ one cache", slices.Max, func(i int) float64 {
			return mean(of[i].hits) * float64(len(calls)) / float64(max(1, possibleHits))
		})
		table.add(replicas+": mean time outside the engine, ms", nil, func(i int) float64 { return mean(of[i].transits) })
		table.add(replicas+": clock late (99th percentile), simulated ms", nil, func(i int) float64 { return percentile(of[i].lateness, 99) })
	}
	report("one replica", single)
	report("two replicas", double)
}

func percentile(values []float64, percent int) float64 {
	return slices.Sorted(slices.Values(values))[len(values)*percent/100]
}

// replay sends calls at their times, each to a random replica of a router.
type replay struct {
	calls    []prompts.Call
	clock    *clock
	replicas []*contender
	// send sends the call with an index, and notes its results.
	send func(ctx context.Context, index int, address string) error

	// These have an element for each call. Times are milliseconds.
	firstTokens, transits, lateness, hits []float64
}

func newReplay(calls []prompts.Call, speed float64) *replay {
	perCall := func() []float64 { return make([]float64, len(calls)) }
	return &replay{calls: calls, clock: &clock{speed: speed}, firstTokens: perCall(), transits: perCall(), lateness: perCall(), hits: perCall()}
}

// newSimulatedReplay starts the replicas of a router before simulated engines of their own.
func newSimulatedReplay(b *testing.B, through router, replicas int, calls []prompts.Call, engines int) *replay {
	r := newReplay(calls, float64(*replaySpeed))
	r.send = r.sendToSimulation
	var addresses []*net.TCPAddr
	for range engines {
		e := &simulatedEngine{clock: r.clock, calls: calls, engine: prompts.NewEngine(), open: map[int]prompts.Answer{}}
		addresses = append(addresses, serveAsVLLM(b, e.chat, e.load))
	}
	r.replicas = through.start(b, addresses, replicas, *replaySpeed)
	return r
}

// runTogether ends the benchmark at the first request that fails, and fails it if a clock was late.
func runTogether(b *testing.B, replays []*replay) {
	group, ctx := errgroup.WithContext(b.Context())
	for i, r := range replays {
		// With one start, all routers would compete for the CPU at each call.
		r.clock.start = time.Now().Add(time.Duration(i) * 370 * time.Millisecond)
		group.Go(func() error { return r.run(ctx) })
	}
	if err := group.Wait(); err != nil {
		b.Fatal(err)
	}
	for _, r := range replays {
		if late := percentile(r.lateness, 99); late > maxLateness {
			b.Errorf("the run was disturbed: the clock of %s was %.0f simulated ms late, and may be %d; stop other programs, or lower SPEED",
				r.replicas[0].name, late, maxLateness)
		}
	}
}

func (r *replay) run(ctx context.Context) error {
	group, ctx := errgroup.WithContext(ctx)
	random := rand.New(rand.NewPCG(3, 4))
	for i := 0; i < len(r.calls) && ctx.Err() == nil; i++ {
		due, replica := r.calls[i].Millisecond-r.calls[0].Millisecond, r.replicas[random.IntN(len(r.replicas))]
		r.clock.sleepUntil(due)
		group.Go(func() error {
			r.lateness[i] = r.clock.now() - due
			if err := r.send(ctx, i, replica.address); err != nil {
				return fmt.Errorf("request %d through %s: %w", i+1, replica.name, err)
			}
			return nil
		})
	}
	return group.Wait()
}

func (r *replay) sendToSimulation(ctx context.Context, index int, address string) error {
	call := r.calls[index]
	body := call.AppendBody(make([]byte, 0, (len(call.Blocks)+1)*(prompts.BlockBytes+64)), true)
	body = fmt.Appendf(bytes.TrimSuffix(body, []byte("}")), `,"stream":true,"seed":%d}`, index)
	wait, first, err := streamAnswer(ctx, "http://"+address+"/v1/chat/completions", body)
	if err != nil {
		return err
	}
	var inEngine float64
	var hits int
	if _, err := fmt.Sscanf(first, firstEvent, &inEngine, &hits); err != nil {
		return fmt.Errorf("the answer begins with %q: %w", first, err)
	}
	// Only the engines are faster than life. The router's own time counts as it was, and not multiplied by the speed.
	r.transits[index] = wait - inEngine/r.clock.speed
	r.firstTokens[index], r.hits[index] = inEngine+r.transits[index], float64(hits)
	return nil
}

// replayClient closes an unused connection long before a router would, so that no request is lost between the two.
var replayClient = &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 1000, IdleConnTimeout: 2 * time.Second}}

// streamAnswer reads a whole stream. It returns its first line, and the real milliseconds until that came.
func streamAnswer(ctx context.Context, url string, body []byte) (wait float64, first string, err error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return 0, "", err
	}
	request.Header.Set("Content-Type", "application/json")
	sent := time.Now()
	response, err := replayClient.Do(request)
	if err != nil {
		return 0, "", err
	}
	defer response.Body.Close() //nolint:errcheck // Read only.
	stream := bufio.NewReader(response.Body)
	first, _ = stream.ReadString('\n') // After an error, the end of the stream is missing too.
	wait = time.Since(sent).Seconds() * 1000
	rest, err := io.ReadAll(stream)
	if err == nil && !bytes.Contains(rest, []byte("data: [DONE]")) {
		err = fmt.Errorf("the answer has status %d, and is no complete stream: %s%s", response.StatusCode, first, rest)
	}
	return wait, first, err
}
