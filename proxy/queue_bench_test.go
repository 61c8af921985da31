package proxy

import (
	"bufio"
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

const (
	// llamaSlots is the --parallel of startLlamaCpp.
	llamaSlots = 4
	// batchSeconds is the mean time of an answer of batch work, whatever the speed of the machine.
	batchSeconds = 1.5
	// settleTime is for the data planes to divide the slots, and for the requests that came before that to end.
	settleTime = 5 * time.Second
)

// BenchmarkFullEngine floods llama.cpp through two data planes, with and without a queue.
func BenchmarkFullEngine(b *testing.B) {
	if *llamaModel == "" {
		b.Skip("it needs llama.cpp and -gguf; make bench-queue provides both")
	}
	settings := balancing.Queue{RequestsPerServer: llamaSlots, MaxWaiting: 2000, Timeout: time.Hour}
	without, with := newFloodBed(b, balancing.Queue{}), newFloodBed(b, settings)
	b.Run("tokens", func(b *testing.B) {
		// Each has its own engine. They run at the same time, so that other load affects all alike.
		var plain, queued, onePlane float64
		var wg sync.WaitGroup
		third := newFloodBed(b, settings)
		wg.Go(func() { plain = without.throughput(2, 30*time.Second) })
		wg.Go(func() { queued = with.throughput(2, 30*time.Second) })
		wg.Go(func() { onePlane = third.throughput(1, 30*time.Second) })
		wg.Wait()
		b.ReportMetric(plain, "tokens/s")
		b.ReportMetric(queued/plain, "queue/none")
		b.ReportMetric(onePlane/plain, "one-plane/none")
		b.ReportMetric(0, "ns/op")
	})
	settings.ReservedPercent, settings.ReservedFor = 25, 1
	reserved, capacity := newFloodBed(b, settings), without.throughput(2, 5*time.Second)
	for _, f := range []*floodBed{without, with, reserved} {
		f.batchTokens = min(int(capacity/llamaSlots*batchSeconds), 2000)
	}
	for _, shape := range []struct {
		name  string
		batch func(*floodBed, context.Context)
	}{
		{"3 times the rate", func(f *floodBed, ctx context.Context) { f.arrive(ctx, 3*capacity/float64(f.batchTokens)) }},
		{"3 times the slots", func(f *floodBed, ctx context.Context) { f.keepBusy(ctx, 3*llamaSlots, 2) }},
	} {
		b.Run(shape.name, func(b *testing.B) {
			idle := without.chatBeside(func(*floodBed, context.Context) {})
			plain := without.chatBeside(shape.batch)
			b.ReportMetric(idle, "ms-idle")
			b.ReportMetric(plain, "ms-none")
			b.ReportMetric(with.chatBeside(shape.batch)/plain, "queue/none")
			b.ReportMetric(reserved.chatBeside(shape.batch)/idle, "reserve/idle")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// floodBed is an engine behind two data planes, with the clients batch and chat, of which chat has the higher priority.
type floodBed struct {
	b      *testing.B
	planes [2]*bed
	http   [2]*http.Client
	// batchTokens is the mean length of the answers of batch work.
	batchTokens int
	tokens      atomic.Int64
	open        sync.WaitGroup
}

func newFloodBed(b *testing.B, queue balancing.Queue) *floodBed {
	s := addTokenPolicy(queued(snapshot(startLlamaCpp(b)), func(s *balancing.Settings) { s.Queue = queue }),
		tokenpolicy.Config{Clients: map[string]tokenpolicy.Terms{"chat": {Priority: new(int32(1))}}}, "chat", "batch")
	f := &floodBed{b: b, batchTokens: 100}
	for i := range f.planes {
		f.planes[i] = newBed(b, s)
		f.http[i] = f.planes[i].client(b)
	}
	go func() { // This is the work of the control plane.
		for tick := time.Tick(demand.Interval); b.Context().Err() == nil; <-tick {
			var reports []demand.Plane
			for i, p := range f.planes {
				reports = append(reports, demand.Plane{Name: fmt.Sprint(i), Report: p.upstream.Load().Sample()})
			}
			for i, p := range f.planes {
				p.upstream.Load().Advise(demand.Advice{"llm": demand.Advise(reports, reports[i].Name, "llm")})
			}
		}
	}()
	return f
}

// ask returns the time to the first token.
func (f *floodBed) ask(ctx context.Context, plane int, client string, tokens int) (first time.Duration) {
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://llm/v1/completions",
		strings.NewReader(fmt.Sprintf(`{"prompt":%q,"max_tokens":%d,"ignore_eos":true,"stream":true}`, randomLetters(60), tokens)))
	if err != nil {
		panic(err)
	}
	r.Header.Set("Authorization", "Bearer sk-"+client)
	start := time.Now()
	response, err := f.http[plane].Do(r)
	if err == nil {
		defer response.Body.Close()
		for lines := bufio.NewScanner(response.Body); lines.Scan(); {
			if strings.HasPrefix(lines.Text(), `data: {"choices":[{`) {
				f.tokens.Add(1)
				if first == 0 {
					first = time.Since(start)
				}
			}
		}
	}
	if first == 0 && ctx.Err() == nil {
		f.b.Errorf("no token: %v, %v", response, err)
	}
	return first
}

func (f *floodBed) askForBatch(ctx context.Context, plane int) {
	f.ask(ctx, plane, "batch", f.batchTokens/2+rand.N(f.batchTokens))
}

func (f *floodBed) keepBusy(ctx context.Context, connections, planes int) {
	for i := range connections {
		f.open.Go(func() {
			for ctx.Err() == nil {
				f.askForBatch(ctx, i%planes)
			}
		})
	}
}

func (f *floodBed) arrive(ctx context.Context, perSecond float64) {
	f.open.Go(func() {
		for ctx.Err() == nil {
			f.open.Go(func() { f.askForBatch(ctx, rand.N(2)) })
			time.Sleep(time.Duration(rand.ExpFloat64() / perSecond * float64(time.Second)))
		}
	})
}

// during measures while the batch work runs, and returns when the engine is idle again.
func (f *floodBed) during(batch func(*floodBed, context.Context), measure func() float64) float64 {
	ctx, stop := context.WithCancel(f.b.Context())
	defer f.ask(f.b.Context(), 0, "chat", 1)
	defer f.open.Wait()
	defer stop()
	batch(f, ctx)
	time.Sleep(settleTime)
	return measure()
}

// throughput returns the tokens a second.
func (f *floodBed) throughput(planes int, window time.Duration) float64 {
	return f.during(func(f *floodBed, ctx context.Context) { f.keepBusy(ctx, 3*llamaSlots, planes) }, func() float64 {
		start, before := time.Now(), f.tokens.Load()
		time.Sleep(window)
		return float64(f.tokens.Load()-before) / time.Since(start).Seconds()
	})
}

// chatBeside returns the median milliseconds to the first token of chats that come at a fixed rate.
func (f *floodBed) chatBeside(batch func(*floodBed, context.Context)) float64 {
	waits := make([]time.Duration, 15)
	return f.during(batch, func() float64 {
		var chats sync.WaitGroup
		for i := range waits {
			chats.Go(func() { waits[i] = f.ask(f.b.Context(), i%2, "chat", 2) })
			time.Sleep(400 * time.Millisecond)
		}
		chats.Wait()
		return slices.Sorted(slices.Values(waits))[len(waits)/2].Seconds() * 1000
	})
}
