package concurrency

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

var (
	// A job summarizes documents of 2,000 tokens in 20. With enough replicas, its sequences are faster and nothing waits.
	jobThatFills    = second{running: 21, waiting: 3, cache: 0.04, input: 9000, output: 90}
	jobWithReplicas = second{running: 10, cache: 0.02, input: 7800, output: 78}
	agents          = second{running: 3, cache: 0.006, input: 100, output: 120}
)

func TestTheSizeOfAJobThatIsBoundByPrefill(t *testing.T) {
	for name, tc := range map[string]struct {
		next second
		want demand.Size
	}{
		"holds while it has enough replicas":          {jobWithReplicas, measured(21)},
		"ends without traffic":                        {second{}, flag64},
		"holds while it has far too many":             {second{running: 1, cache: 0.002, input: 2700, output: 27}, measured(21)},
		"ends with far fewer prompts for its answers": {second{running: 10, cache: 0.02, input: 500, output: 100}, flag64},
		"ends with more output than it allowed":       {second{running: 15, cache: 0.01, input: 6000, output: 150}, flag64},
		"ends with more sequences than it allowed":    {second{running: 40, cache: 0.01, input: 6000, output: 100}, flag64},
	} {
		t.Run(name, func(t *testing.T) {
			withServer(t, flag64, func(t *testing.T, s *server) {
				s.do(20, jobThatFills)
				s.expect(t, 64, measured(21))
				for _, seconds := range []int{endSeconds + 2, 3600} {
					s.do(seconds, tc.next)
					s.expect(t, 64, tc.want)
				}
			})
		})
	}
}

func TestThePaceTellsTrafficApartIfAnEngineCountsNoPrompts(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		s.do(20, second{running: 2, waiting: 10, cache: 0.004, output: 4.4})
		s.do(600, second{running: 1, cache: 0.002, output: 4.4})
		s.expect(t, 2, measured(2))
		s.do(2, agents)
		s.do(calmSeconds+1, second{})
		s.expect(t, 64, flag64)

		s.do(20, second{running: 21, waiting: 3, cache: 0.04, output: 90})
		s.do(30, second{running: 1, cache: 0.002, output: 40})
		s.expect(t, 64, flag64)
	})
}

func TestTheSizeOfAJobEndsIfAnEngineCountsNoTokens(t *testing.T) {
	for name, next := range map[string]second{"other traffic": {running: 2, cache: 0.004}, "no traffic": {}} {
		t.Run(name, func(t *testing.T) {
			withServer(t, flag64, func(t *testing.T, s *server) {
				do := func(seconds int, did second) {
					for range seconds {
						s.add(loadmetrics.Reading{Size: vllmDefault, Running: did.running, Waiting: did.waiting, Cache: did.cache}, false, false)
						time.Sleep(time.Second)
					}
				}
				do(20, second{running: 2, waiting: 10, cache: 0.004})
				s.expect(t, 2, measured(2))
				do(2*calmSeconds, next)
				s.expect(t, 64, flag64)
			})
		})
	}
}

func TestTheSizeOfAFullCacheHoldsOnlyWhileItsPromptsDo(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		s.fillAtTen()
		s.serve(600, 7, 10)
		s.serve(600, 2, 10)
		s.serve(30, 0, 10)
		s.expect(t, 10, measured(10))
		s.serve(60, 6, 24)
		s.expect(t, 24, measured(24))
		s.serve(30, 1, 1000)
		s.expect(t, 64, flag64)
	})
}

func TestOneFullServerDoesNotLowerTheSizeOfAll(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		other := s.newSibling(flag64)
		for range 30 {
			other.read(agents, false)
			s.do(1, jobThatFills)
		}
		s.expect(t, 64, flag64)
		other.expect(t, 64, flag64)
	})
}

func TestANewServerBeginsLikeASiblingWithItsFlag(t *testing.T) {
	withServer(t, flag64, func(t *testing.T, s *server) {
		s.fillAtTen()
		s.newSibling(flag64).expect(t, 10, measured(10))
		other := demand.Size{Slots: 32, Origin: demand.VLLMFlag}
		s.newSibling(other).expect(t, 32, other)

		time.Sleep(2 * time.Minute) // The model sleeps.
		s.newSibling(flag64).expect(t, 64, flag64)
	})
}

func TestAnInheritedSizeIsHeldAgainstThePresentTraffic(t *testing.T) {
	ofJob := demand.Size{Slots: 21, Origin: demand.Measured, Traffic: demand.Traffic{Pace: 4.29, Prompt: 100}}
	for name, tc := range map[string]struct {
		inherited demand.Size
		now       second
		want      demand.Size
		slots     int
	}{
		"a job that still runs":             {ofJob, jobWithReplicas, ofJob, 64},
		"a job that has ended":              {ofJob, agents, flag64, 64},
		"limited by a cache that is full":   {measured(10), second{running: 7, cache: 0.7, output: 280}, measured(10), 10},
		"limited by a cache that has space": {measured(2), agents, flag64, 64},
	} {
		t.Run(name, func(t *testing.T) {
			withServer(t, flag64, func(t *testing.T, s *server) {
				s.group.inherit(tc.inherited)
				s.do(30, tc.now)
				s.expect(t, tc.slots, tc.want)
			})
		})
	}
}
