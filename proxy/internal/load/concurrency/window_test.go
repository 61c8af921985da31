package concurrency

import (
	"math"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

func TestTheWindowIsWhatAnEngineReadsInItsTime(t *testing.T) {
	full := load.Progress{WasFull: true}
	for name, tc := range map[string]struct {
		// The engine counts input after each period, and output after each second.
		input, output   float64
		period, seconds int
		waiting         int
		progress        load.Progress
		want            float64
	}{
		"a slow engine":                     {input: 1000, output: 2, waiting: 3, progress: full, want: 6000},
		"a fast engine":                     {input: 100_000, output: 50, waiting: 3, progress: full, want: 600_000},
		"prompts that are counted at once":  {input: 50_000, period: 10, output: 2, waiting: 1, progress: full, want: 30_000},
		"an engine that could read more":    {input: 20_000, output: 50, seconds: 2, progress: full, want: 120_000},
		"light traffic":                     {input: 1000, output: 2, want: FirstWindow},
		"an engine that is full of answers": {input: 1000, output: 2000, waiting: 3, progress: full, want: FirstWindow},
		"a cache that has more than is known": {
			input: 1000, output: 2, waiting: 3, progress: load.Progress{WasFull: true, Begun: 400_000}, want: 300_000,
		},
		"an engine that counts no prompts": {output: 2, waiting: 3, progress: full, want: 0},
	} {
		withServer(t, flag64, func(t *testing.T, s *server) {
			engine, r := &stub{progress: tc.progress}, loadmetrics.Reading{Running: 1, Waiting: tc.waiting, CountsOutput: true}
			if tc.seconds == 0 {
				tc.seconds = 60
			}
			for second := range tc.seconds {
				r.Output += tc.output
				if second%max(1, tc.period) == 0 {
					r.Input += tc.input
				}
				s.window.add(r, engine)
				time.Sleep(time.Second)
			}
			if math.Abs(float64(engine.window)-tc.want) > tc.want/100 {
				t.Errorf("%s: the window has %d bytes, want %g", name, engine.window, tc.want)
			}
		})
	}
}

func TestAFrozenEngineBeginsNoPrompts(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		engine, froze := &stub{}, time.Now()
		for range 10 {
			s.window.add(loadmetrics.Reading{Running: 3, Input: 100, Output: 100, CountsOutput: true}, engine)
			time.Sleep(time.Second)
		}
		if engine.gauges.CountedUntil.After(froze) {
			t.Errorf("its gauges count for requests until %v after it froze", engine.gauges.CountedUntil.Sub(froze))
		}
	})
}

const countsAll = "vllm:num_requests_running{} 1\nvllm:prompt_tokens_total{} 9\nvllm:generation_tokens_total{} 9\n"

func TestOnlyAFullWindowCausesFurtherReadings(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stub{hasDemand: true, path: "/metrics", body: countsAll, fullWindows: make(chan struct{})}
		go Watch(t.Context(), s, Watched{Server: s, Estimate: Siblings{}.NewEstimate(flag64)})
		readingsInTenSeconds := func(isFull bool) (n int) {
			s.locked(func() { s.asked = 0 })
			for range 1000 {
				if isFull {
					s.fullWindows <- struct{}{}
				}
				time.Sleep(10 * time.Millisecond)
			}
			s.locked(func() { n = s.asked })
			return n
		}
		if calm, full := readingsInTenSeconds(false), readingsInTenSeconds(true); calm > 11 || full < 30 || full > 51 {
			t.Errorf("%d readings, and %d with a full window; want about 10 and 40", calm, full)
		}
	})
}

func TestAWindowOutlastsOnlyOneFailedReading(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stub{hasDemand: true, path: "/metrics", body: countsAll}
		go Watch(t.Context(), s, Watched{Server: s, Estimate: Siblings{}.NewEstimate(flag64)})
		time.Sleep(interval / 2)
		s.locked(func() { s.path = "" })
		for _, want := range []int{FirstWindow, 0} {
			time.Sleep(interval)
			s.locked(func() {
				if s.window != want {
					t.Errorf("the window has %d bytes, want %d", s.window, want)
				}
			})
		}
	})
}
