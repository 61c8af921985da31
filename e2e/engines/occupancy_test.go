package engines

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	knownengine "github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// sizeSetUps give each engine 3 slots, after another value, and in a rare spelling if it has one.
var sizeSetUps = map[*engine]struct {
	flags []string
	says  demand.Size
}{
	vllm: {
		append([]string{"--max-num-seqs=9", "--max_num_se", "3"}, realengine.VLLM.SmallCache...),
		demand.Size{Slots: 256, Origin: demand.VLLMDefault}, // It does not show its flag.
	},
	sglang: {
		append([]string{"--max-running-requests=9", "--max-running-requests", "3"}, realengine.SGLang.SmallCache...),
		demand.Size{Slots: 3, Origin: demand.Reported},
	},
	llamaCpp: {[]string{"--parallel", "9", "-np", "3"}, demand.Size{Slots: 3, Origin: demand.Reported}},
}

// TestOccupancy holds what the queue and the autoscaler believe of an engine's flags and signals.
func TestOccupancy(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		setUp := sizeSetUps[e]
		if size := knownengine.SizeOf(&corev1.PodSpec{Containers: []corev1.Container{{Args: setUp.flags}}}); size.Slots != 3 {
			t.Errorf("Gangway reads %+v in %q", size, setUp.flags)
		}
		s := e.start(t, slowTokens, setUp.flags...)
		signal := s.onlySignal(t)
		await := func(what string, running, waiting int) {
			t.Helper()
			gangwaytesting.Eventually(t, what, func(context.Context) error {
				got := s.read(t, signal)
				if got.Size != setUp.says || got.Running != running || got.Waiting != waiting || (got.Cache > 0) != (running > 0) {
					return fmt.Errorf("got %+v, want %d running and %d waiting of %+v", got, running, waiting, setUp.says)
				}
				return nil
			})
		}
		await("the engine is idle", 0, 0)
		if signal.OnlySize {
			return
		}
		for what, load := range map[string]struct{ promptTokens, running int }{"its slots are full": {4, 3}, "its cache is full": {400, 2}} {
			var calls []*call
			before := s.read(t, signal)
			for number := range 7 {
				calls = append(calls, s.begin(t, enginerecordings.Request{API: "completions"}, realengine.UncachedCompletion(number, load.promptTokens, 100)))
			}
			await(what, load.running, len(calls)-load.running)
			gangwaytesting.Eventually(t, "its counters show the work", func(context.Context) error {
				// Only generated tokens can make the output more than the number of calls.
				got := s.read(t, signal)
				if !got.CountsOutput || got.Input <= before.Input || got.Output <= before.Output+float64(len(calls)) {
					return fmt.Errorf("got %+v after %+v", got, before)
				}
				return nil
			})
			for _, c := range calls {
				c.leave()
			}
			await("the engine is idle again", 0, 0)
		}
	})
}

func (s *server) read(t *testing.T, signal loadmetrics.Signal) loadmetrics.Reading {
	t.Helper()
	return signal.Read([]byte(s.ask(t, http.MethodGet, signal.Path, "").Body))
}

// onlySignal returns the one that the engine answers. It must not be taken for another engine.
func (s *server) onlySignal(t *testing.T) loadmetrics.Signal {
	t.Helper()
	var answered []loadmetrics.Signal
	for _, signal := range loadmetrics.Signals {
		if s.read(t, signal).Size.IsKnown() {
			answered = append(answered, signal)
		}
	}
	if len(answered) != 1 {
		t.Fatalf("the engine answers %+v, want one signal", answered)
	}
	return answered[0]
}
