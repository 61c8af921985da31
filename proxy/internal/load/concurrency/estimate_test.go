package concurrency

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

var (
	flag64      = demand.Size{Slots: 64, Origin: demand.VLLMFlag}
	vllmDefault = demand.Size{Slots: 256, Origin: demand.VLLMDefault}
)

func measured(slots int) demand.Size { return demand.Size{Slots: slots, Origin: demand.Measured} }

// server is a vLLM with its Estimate.
type server struct {
	*Estimate
	siblings      Siblings
	input, output float64
}

// withServer runs a test on the first server of a model, with a simulated clock.
func withServer(t *testing.T, flag demand.Size, test func(*testing.T, *server)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		siblings := Siblings{}
		test(t, &server{Estimate: siblings.NewEstimate(flag), siblings: siblings})
	})
}

func (s *server) newSibling(flag demand.Size) *server {
	return &server{Estimate: s.siblings.NewEstimate(flag), siblings: s.siblings}
}

// second is what an engine does in one.
type second struct {
	running, waiting     int
	cache, input, output float64
	// isHeld says that the window keeps requests in the queue.
	isHeld bool
}

func (s *server) read(did second, wantsMore bool) {
	s.input, s.output = s.input+did.input, s.output+did.output
	s.group.noteServer()
	s.add(loadmetrics.Reading{
		Size: vllmDefault, Running: did.running, Waiting: did.waiting, Cache: did.cache, Input: s.input, Output: s.output, CountsOutput: true,
	}, wantsMore, did.isHeld)
}

// do lets the engine do the same for some seconds.
func (s *server) do(seconds int, did second) {
	for range seconds {
		s.read(did, false)
		time.Sleep(time.Second)
	}
}

// serve lets some clients use the engine behind a queue. Its cache has room for some of them. It returns the slots after each second.
func (s *server) serve(seconds, clients, room int) (slots []int) {
	for range seconds {
		sent := min(clients, s.Slots())
		running := min(sent, room)
		s.read(second{running: running, waiting: sent - running, cache: float64(running) / float64(room), output: 40 * float64(running)}, clients > sent)
		time.Sleep(time.Second)
		slots = append(slots, s.Slots())
	}
	return slots
}

func (s *server) fillAtTen() { s.serve(21, 100, 10) }

// expect ignores the traffic of the size.
func (s *server) expect(t *testing.T, slots int, size demand.Size) {
	t.Helper()
	if got := s.Size(); s.Slots() != slots || got.Slots != size.Slots || got.Origin != size.Origin {
		t.Errorf("%d slots and the size %+v, want %d and %+v", s.Slots(), got, slots, size)
	}
}

func TestAFullEngineHasTheSlotsThatItRuns(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		if got, want := s.serve(10, 100, 10), []int{64, 64, 32, 16, 10, 11, 11, 11, 10, 11}; !slices.Equal(got, want) {
			t.Errorf("slots %v, want %v", got, want)
		}
		for range 100 {
			s.serve(4, 100, 10)
			s.expect(t, 11, measured(10))
		}
	})
}

func TestSlotsFallUnlessPromptsAreTheLimit(t *testing.T) {
	for name, tc := range map[string]struct {
		did  second
		want int
	}{
		"busy with prompts":       {second{cache: 0.1, input: 4000, output: 8}, 64},
		"prompts, and much cache": {second{cache: 0.6, input: 4000, output: 8}, 64},
		"a full cache":            {second{cache: 0.9, input: 4000, output: 8}, 4},
		"a limit that is unknown": {second{cache: 0.1, input: 800, output: 160}, 4},
		"no count of prompts":     {second{cache: 0.1, output: 8}, 4},
	} {
		withServer(t, flag64, func(t *testing.T, s *server) {
			tc.did.running, tc.did.waiting = 4, 20
			s.do(15, tc.did)
			if s.Slots() != tc.want || s.Size().Slots != 4 {
				t.Errorf("%s: %d slots and the size %+v, want %d and 4", name, s.Slots(), s.Size(), tc.want)
			}
		})
	}
}

func TestAGapInAFullCacheRaisesNoSlots(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		s.do(15, second{running: 4, waiting: 20, cache: 0.9, input: 4000, output: 8})
		s.do(2, second{running: 2, waiting: 2, cache: 0.45, input: 4000, output: 8})
		if s.Slots() > 4 {
			t.Errorf("%d slots, want at most 4", s.Slots())
		}
	})
}

func TestReplicasThatEmptyTheCacheKeepItsLimit(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		s.do(15, second{running: 4, waiting: 20, cache: 1, input: 4000, output: 8})
		s.do(30, second{running: 1, cache: 0.25, input: 1000, output: 2})
		if got := s.newSibling(flag64).Slots(); got != 4 {
			t.Errorf("a new replica has %d slots, want 4", got)
		}
	})
}

func TestRequestsThatAWindowHoldsShowAFullServer(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		s.do(10, second{running: 1, cache: 0.1, input: 4000, output: 1, isHeld: true})
		s.expect(t, 64, measured(1))
	})
}

func TestEmbeddingsThatNeverShowAsRunningHaveTheSizeOfAStep(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		s.do(10, second{waiting: 30, input: 60_000, output: 300})
		s.expect(t, 64, measured(30))
	})
}

func TestSlotsGrowAgainUpToTheFlag(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		s.fillAtTen()
		if slots := s.serve(20, 100, 1000); slots[5] != 64 {
			t.Errorf("slots %v, want 64 after six seconds", slots)
		}
		s.expect(t, 64, flag64)
	})
}

func TestAShortJamDoesNotReachTheAutoscaler(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		s.serve(5, 8, 1) // Seven requests wait behind one long prompt.
		s.expect(t, 1, flag64)
		s.serve(15, 8, 1000)
		s.expect(t, 64, flag64)
	})
}

func TestAFreezeChangesNeitherSlotsNorSize(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		s.do(1, second{running: 2, waiting: 20, cache: 0.1, output: 4})
		s.do(25, second{running: 2, waiting: 20, cache: 0.1})
		s.expect(t, 64, flag64)

		s.fillAtTen()
		slots := s.Slots()
		s.do(600, second{running: 10, waiting: 1, cache: 1})
		s.expect(t, slots, measured(10))
	})
}

func TestTheDefaultOfVLLMGrowsToThatOfLargeGPUs(t *testing.T) {
	withServer(t, demand.Size{}, func(t *testing.T, s *server) {
		s.serve(30, 100, 5000)
		s.expect(t, 256, vllmDefault)
		s.serve(30, 5000, 5000)
		s.expect(t, 1024, measured(1024))
	})
}
