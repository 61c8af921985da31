package queue

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// prefillSpeed is in bytes per second.
const prefillSpeed = 100_000

// prefillBed sends all requests to one engine, which processes their prompts in order of arrival.
type prefillBed struct {
	*bed
	engine *load.Server

	mu sync.Mutex
	// busyUntil is when the engine has processed all prompts that it has received.
	busyUntil time.Time
	prompts   uint64
}

// promptCall is a request with a prompt. sent is when it left the queue, from the start of the test.
type promptCall struct {
	name, client string
	priority     int
	prefill      time.Duration
	unstreamed   bool
	leaves       time.Duration

	sent time.Duration
	err  error
}

func simulatePrefill(t *testing.T, settings balancing.Queue, test func(*prefillBed)) {
	t.Helper()
	simulate(t, settings, 1, func(b *bed) {
		if settings.RequestsPerServer == 0 {
			b.Queue = balancing.Queue{}
		}
		b.ShortPromptsFirst = true
		b.apply()
		p := &prefillBed{bed: b, engine: b.known[0]}
		p.measureSpeed()
		test(p)
	})
}

func (b *prefillBed) measureSpeed() {
	b.ask(promptCall{prefill: second})
	b.wg.Wait()
	b.start, b.starts = time.Now(), nil
}

func (b *prefillBed) promptOf(prefill time.Duration) *prefix.Prompt {
	text := strings.Repeat("a", int(prefill.Seconds()*prefillSpeed))
	body, err := payload.Scan(fmt.Appendf(nil, `{"messages":[{"role":"user","content":%q}]}`, text), "")
	if err != nil {
		b.t.Fatal(err)
	}
	return prefix.Of(new(inference.Of("POST", "/v1/chat/completions")), nil, body)
}

// ask returns when the request runs or waits. Its results are valid after wg.Wait.
func (b *prefillBed) ask(c promptCall) *promptCall {
	r := Request{
		Client: c.client, Priority: c.priority, Slot: true,
		Prompt: b.promptOf(c.prefill),
	}
	b.wg.Go(func() {
		ctx, cancel := context.WithTimeout(b.t.Context(), cmp.Or(c.leaves, time.Hour))
		defer cancel()
		t := b.Enter("llm", r)
		defer t.Leave()
		if !t.Admitted() {
			c.err = t.Wait(ctx, 1)
		}
		c.sent = time.Since(b.start)
		if c.err == nil {
			b.process(&c, t)
		}
	})
	synctest.Wait()
	return &c
}

func (b *prefillBed) process(c *promptCall, t *Ticket) {
	b.mu.Lock()
	b.starts = append(b.starts, c.name)
	b.prompts++
	b.busyUntil = time.Now().Add(max(0, time.Until(b.busyUntil)) + c.prefill)
	prompt, done := load.Prompt{ID: b.prompts, Uncached: int(c.prefill.Seconds() * prefillSpeed), Streamed: !c.unstreamed}, b.busyUntil
	b.mu.Unlock()

	t.Work().BeginCall(b.engine)
	t.Work().BeginPrompt(prompt, time.Now())
	time.Sleep(time.Until(done))
	t.Work().EndPrompt(prompt.ID, true)
	t.Work().EndCall(true)
}

func (b *prefillBed) expectSent(c *promptCall, from, until time.Duration) {
	b.t.Helper()
	b.wg.Wait()
	if c.err != nil || c.sent < from || c.sent > until {
		b.t.Errorf("request %q has the result %v after %v, want it sent after %v to %v", c.name, c.err, c.sent, from, until)
	}
}

// withAndWithoutQueue uses one slot, so that requests wait in both cases.
func withAndWithoutQueue(t *testing.T, test func(*prefillBed)) {
	for name, settings := range map[string]balancing.Queue{"without a queue": {}, "with a queue": {RequestsPerServer: 1}} {
		t.Run(name, func(t *testing.T) { simulatePrefill(t, settings, test) })
	}
}

const shortTime = 10 * time.Millisecond

func TestShorterPromptsGoFirst(t *testing.T) {
	withAndWithoutQueue(t, func(b *prefillBed) {
		b.ask(promptCall{name: "a", prefill: second})
		b.ask(promptCall{name: "d", prefill: second})
		b.ask(promptCall{name: "c", prefill: second / 2})
		b.ask(promptCall{name: "b", prefill: shortTime})
		b.expectOrder("abcd")
	})
}

func TestWithoutTheSettingPromptsKeepTheirOrder(t *testing.T) {
	withAndWithoutQueue(t, func(b *prefillBed) {
		b.ShortPromptsFirst = false
		b.apply()
		b.ask(promptCall{name: "a", prefill: second})
		b.ask(promptCall{name: "b", prefill: second})
		b.ask(promptCall{name: "c", prefill: shortTime})
		b.expectOrder("abc")
	})
}

func TestALongPromptYieldsOnlyForALimitedTime(t *testing.T) {
	withAndWithoutQueue(t, func(b *prefillBed) {
		const medium = second / 2
		b.ask(promptCall{prefill: second})
		long := b.ask(promptCall{name: "long", prefill: 5 * second})
		for range 2 * maxBuffering / medium {
			b.ask(promptCall{prefill: medium})
			time.Sleep(medium)
		}
		b.expectSent(long, 2*second, maxYield)
	})
}

// If a client cancels requests that wait for long, its newest requests are served first. That order must not favor long prompts.
func TestShorterPromptsGoFirstWhileTheOrderIsReversed(t *testing.T) {
	withAndWithoutQueue(t, func(b *prefillBed) {
		b.ask(promptCall{name: "a", client: "other", prefill: 7 * second})
		for range giveUpsToReverse {
			b.ask(promptCall{prefill: second, leaves: 6 * second})
		}
		time.Sleep(5 * second)
		for _, c := range []promptCall{
			{name: "c", prefill: second / 4}, {name: "b", prefill: second / 4}, {name: "e", prefill: second}, {name: "d", prefill: second / 2},
		} {
			b.ask(c)
			time.Sleep(shortTime)
		}
		b.expectOrder("abcde")
	})
}

func TestPriorityAndFairnessComeBeforeTheSize(t *testing.T) {
	withAndWithoutQueue(t, func(b *prefillBed) {
		b.ask(promptCall{name: "a", client: "job", prefill: second})
		b.ask(promptCall{name: "d", client: "low", priority: -1, prefill: second / 2})
		b.ask(promptCall{name: "b", client: "high", priority: 1, prefill: 2 * second})
		b.ask(promptCall{name: "c", client: "job", prefill: shortTime})
		b.expectOrder("abcd")
	})
	withAndWithoutQueue(t, func(b *prefillBed) {
		for range 8 {
			b.ask(promptCall{name: "j", client: "job", prefill: second / 2})
		}
		other := b.ask(promptCall{name: "o", client: "other", prefill: second})
		b.expectSent(other, 0, second)
	})
}

func TestTheEngineNeverRunsOutOfPrompts(t *testing.T) {
	simulatePrefill(t, balancing.Queue{}, func(b *prefillBed) {
		var all time.Duration
		for i := range 20 {
			prefill := time.Duration(1+i%7) * 60 * time.Millisecond
			b.ask(promptCall{prefill: prefill})
			all += prefill
		}
		b.wg.Wait()
		if took := time.Since(b.start); took != all {
			t.Errorf("%v of prefill took %v", all, took)
		}
	})
}

func TestOnlyLongStreamedPromptsCauseBuffering(t *testing.T) {
	for name, ahead := range map[string]promptCall{"short": {prefill: shortTime}, "unstreamed": {prefill: second, unstreamed: true}} {
		t.Run(name, func(t *testing.T) {
			simulatePrefill(t, balancing.Queue{}, func(b *prefillBed) {
				for range 100 {
					b.ask(ahead)
				}
				b.expectSent(b.ask(promptCall{prefill: second}), 0, 0)
			})
		})
	}
}

func TestOneServerWithRoomIsEnough(t *testing.T) {
	simulatePrefill(t, balancing.Queue{}, func(b *prefillBed) {
		b.ask(promptCall{prefill: 5 * second})
		waiting := b.ask(promptCall{prefill: second})
		time.Sleep(second)
		b.set(1, 2)
		b.expectSent(waiting, second, second+reviewInterval)
	})
}

func TestBufferingWatchesThePrefillServers(t *testing.T) {
	simulatePrefill(t, balancing.Queue{}, func(b *prefillBed) {
		b.engine = b.Load.Server(demand.Prefill, "127.0.1.1:8000")
		b.prefill, b.HasPrefill = []*load.Server{b.engine}, true
		b.apply()
		b.measureSpeed()
		b.ask(promptCall{prefill: second})
		b.expectSent(b.ask(promptCall{prefill: second}), second-maxBacklog, second)
	})
}

func TestBufferingNeverRejectsARequest(t *testing.T) {
	for name, test := range map[string]struct {
		happen func(*prefillBed)
		sent   time.Duration
	}{
		"the backlog lasts":      {func(*prefillBed) {}, maxBuffering},
		"the proxy stops":        {func(b *prefillBed) { b.Stop() }, 0},
		"the backend is removed": {func(b *prefillBed) { b.Configure(nil) }, 0},
		"the setting is removed": {func(b *prefillBed) { b.ShortPromptsFirst = false; b.apply() }, 0},
		"a queue is added":       {func(b *prefillBed) { b.Queue = balancing.Queue{RequestsPerServer: 9, Timeout: second}; b.apply() }, 0},
		"all servers leave":      {func(b *prefillBed) { b.set(); b.apply() }, 0},
		"too many requests wait": {func(b *prefillBed) { b.MaxWaiting = 1; b.ask(promptCall{prefill: 2 * second}) }, 0},
		"memory runs out":        {func(b *prefillBed) { b.maxBytes = 1; b.ask(promptCall{prefill: 2 * second}) }, 0},
	} {
		t.Run(name, func(t *testing.T) {
			simulatePrefill(t, balancing.Queue{}, func(b *prefillBed) {
				b.ask(promptCall{prefill: 2 * maxBuffering})
				buffered := b.ask(promptCall{prefill: second})
				test.happen(b)
				b.expectSent(buffered, test.sent, test.sent)
			})
		})
	}
}

func TestABufferedRequestDoesNotDisplaceAQueuedOne(t *testing.T) {
	simulatePrefill(t, balancing.Queue{}, func(b *prefillBed) {
		b.MaxWaiting = 2
		sleeping := Backend{ScaleToZero: demand.Settings{Model: "other", Hold: second, MaxHeld: 9}, Load: load.NewBackend()}
		b.Configure(map[string]Backend{"llm": b.Backend, "other": sleeping})
		b.ask(promptCall{prefill: 5 * second})
		buffered := b.ask(promptCall{prefill: second})
		queued := []call{of("a", 0, 0), of("a", 0, 0)}
		for i := range queued {
			b.wg.Go(func() { b.run(&queued[i], b.Enter("other", queued[i].Request)) })
		}
		b.expectSent(buffered, 0, 0)
		for i := range queued {
			b.expect(&queued[i], second, &Refusal{Reason: TimedOut, ScaledToZero: true})
		}
	})
}

func TestABufferedRequestWaitsForAColdStartIfItsModelLosesAllServers(t *testing.T) {
	simulatePrefill(t, balancing.Queue{}, func(b *prefillBed) {
		b.ScaleToZero = demand.Settings{Model: "llm", Hold: time.Hour, MaxHeld: 1}
		b.apply()
		b.ask(promptCall{prefill: 5 * second})
		buffered := b.ask(promptCall{prefill: second})
		b.Ready = false
		b.apply()
		time.Sleep(2 * maxBuffering)
		b.Ready = true
		b.apply()
		b.expectSent(buffered, 2*maxBuffering, 2*maxBuffering)
	})
}

func TestBufferingDoesNotChangeTheLoadReport(t *testing.T) {
	report := func(isOn bool) (loads []demand.Requests) {
		simulatePrefill(t, balancing.Queue{}, func(b *prefillBed) {
			b.ShortPromptsFirst = isOn
			b.apply()
			b.counts.Sample() // This ends the period of the request that measured the speed.
			for range 12 {
				b.ask(promptCall{prefill: 1010 * time.Millisecond})
			}
			b.Queues.mu.Lock()
			buffered := b.waiting
			b.Queues.mu.Unlock()
			if isOn != (buffered > 0) {
				t.Errorf("with the setting %v, %d requests are buffered", isOn, buffered)
			}
			for range 12 {
				time.Sleep(second)
				loads = append(loads, b.counts.Sample()["llm"].Requests[demand.Main])
			}
		})
		return loads
	}
	if with, without := report(true), report(false); !slices.Equal(with, without) || with[3].Open == 0 {
		t.Errorf("the reports are %+v with the setting, and %+v without it", with, without)
	}
}

func TestAClientCanLeaveTheBuffer(t *testing.T) {
	simulatePrefill(t, balancing.Queue{}, func(b *prefillBed) {
		b.ask(promptCall{name: "a", prefill: 5 * second})
		b.ask(promptCall{name: "x", priority: 1, prefill: second, leaves: second})
		b.expectSent(b.ask(promptCall{name: "b", prefill: shortTime}), second, second)
		b.expectOrder("ab")
	})
}
