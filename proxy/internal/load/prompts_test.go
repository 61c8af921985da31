package load

import (
	"math"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestPromptsAhead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := NewBackend()
		s := b.Server(demand.Main, "a:1")
		begin := func(p Prompt) *Work {
			w := b.NewWork(Weight{})
			w.BeginCall(s)
			w.BeginPrompt(p, time.Now())
			return &w
		}
		expectAfter := func(seconds time.Duration, want float64, what string) {
			t.Helper()
			time.Sleep(seconds * time.Second)
			if got := b.PromptsAhead(s, 0, time.Now()); math.Abs(got-want) > 1 {
				t.Fatalf("%s: %.0f bytes are ahead, want %.0f", what, got, want)
			}
		}
		first, second := begin(Prompt{ID: 1, Uncached: 1000, Streamed: true}), begin(Prompt{ID: 2, Uncached: 3000, Streamed: true})
		expectAfter(1, 4000, "before the speed is known")
		first.EndPrompt(1, true)
		expectAfter(1, 2000, "a second into the next prompt")
		expectAfter(3, 4000, "when that is overdue by a second")
		second.BeginCall(b.Server(demand.Main, "b:1"))
		expectAfter(0, 0, "after its retry elsewhere")

		begin(Prompt{ID: 3, Uncached: 2000})
		b.BeginPromptOfPeer(s, 4, 2000)
		b.BeginPromptOfPeer(s, 5, 9000)
		expectAfter(3, 10_000, "when one without a stream should be done")
		b.EndPromptOfPeer(s, 5)
		expectAfter(0, 1000, "when the client of a peer has left")
		expectAfter(2, 0, "when the news of an end is lost")
	})
}

func TestShortAnswersShowTheSpeedWithoutStreams(t *testing.T) {
	var s promptSpeed
	s.addFirstToken(1, time.Second) // One stream with a cached prompt must not decide for ever.
	for i := range 500 {
		generating := time.Duration((i+9)%10) * time.Second
		s.addWholeResponse(1000, time.Second+generating)
	}
	if got := s.bytesPerSecond(); got < 800 || got > 1000 {
		t.Errorf("%.0f bytes a second, want nearly 1000", got)
	}
}

func TestAnswersFromACacheDoNotDecideTheSpeed(t *testing.T) {
	for name, tc := range map[string]struct{ cached, computed, streams int }{
		"one, and then a stream":      {cached: 1, streams: 1},
		"one, and then other answers": {cached: 1, computed: 5},
		"many, and then only streams": {cached: 20, streams: 500},
	} {
		var s promptSpeed
		for range tc.cached {
			s.addWholeResponse(1000, time.Millisecond)
		}
		for range tc.computed {
			s.addWholeResponse(1000, time.Second)
		}
		for range tc.streams {
			s.addFirstToken(1000, time.Second)
		}
		if got := s.bytesPerSecond(); got < 900 || got > 1400 {
			t.Errorf("%s: %.0f bytes a second, want about 1000", name, got)
		}
	}
}
