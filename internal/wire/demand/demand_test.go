package demand

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestShareByRequests(t *testing.T) {
	for _, tc := range []struct {
		slots  int
		others []int
		want   int
	}{
		{32, nil, 32},
		{32, []int{4}, 29},
		{32, []int{1000}, 16},
		{32, []int{4, 1000}, 15},
		{30, []int{100, 1000}, 10},
		{2, []int{1}, 2},
		{2, []int{50, 50, 50, 50}, 1},
		{0, nil, 1},
	} {
		if got := shareByRequests(tc.slots, tc.others); got != tc.want {
			t.Errorf("shareByRequests(%d, %v) = %d, want %d", tc.slots, tc.others, got, tc.want)
		}
	}
}

// Each data plane reports the most that a Smoother can leave above its true requests.
func TestSharesByRequestsLeaveNoSlotEmptyAndOverfillLittle(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		slots, requests := 1+random.IntN(200), make([]int, 1+random.IntN(5))
		reported := make([]int, len(requests))
		for i := range requests {
			requests[i] = random.IntN(1 + 3*slots/(1+random.IntN(8)))
			for reported[i] = requests[i]; float64(reported[i]+1-requests[i]) <= tolerance(reported[i]+1); {
				reported[i]++
			}
		}
		wanted, running := 0, 0
		for i, n := range requests {
			others := slices.Sorted(slices.Values(slices.Delete(slices.Clone(reported), i, i+1)))
			wanted, running = wanted+n, running+min(n, shareByRequests(slots, others))
		}
		if running < min(slots, wanted) || running > slots+slots/10+2*len(requests) {
			t.Fatalf("with %d slots and the requests %v, %d run", slots, requests, running)
		}
	}
}

func TestSmootherFollowsSteps(t *testing.T) {
	for _, tc := range []struct{ from, to, samples int }{{24, 96, 1}, {96, 24, 1}, {0, 8, 1}, {2, 8, 2}, {24, 30, 6}, {4, 0, 3}, {1, 0, 15}, {96, 97, 15}, {100, 96, 15}} {
		var s Smoother
		for range 60 {
			s.Add(Sample{Open: float64(tc.from)})
		}
		samples := 1
		for ; samples < 100 && s.Add(Sample{Open: float64(tc.to)}).Open != tc.to; samples++ {
		}
		if samples != tc.samples {
			t.Errorf("the step from %d to %d is reported with sample %d, want %d", tc.from, tc.to, samples, tc.samples)
		}
	}
}

// Requests of 100 ms arrive at random, so the mean of a second varies by the square root of their number.
func TestSteadyLoadIsNotReportedAgainAtAnyRate(t *testing.T) {
	for _, rate := range []float64{0, 2, 30, 300, 3000, 30000} {
		random := rand.New(rand.NewPCG(3, 4))
		var s Smoother
		var last Requests
		changes := 0
		for second := range 3600 {
			finished := max(0, rate+math.Sqrt(rate)*random.NormFloat64())
			next := s.Add(Sample{Open: finished / 10, Finished: finished})
			if second > 120 && next != last {
				changes++
			}
			last = next
		}
		if changes > 0 || math.Abs(float64(last.Open)-rate/10) > tolerance(last.Open) {
			t.Errorf("%g requests a second: %d changes in an hour, and then %+v", rate, changes, last)
		}
	}
}

// Long requests stay for many samples, so their number wanders. Shares of slots have to follow that.
func TestRandomArrivalsOfLongRequestsAreReportedRarelyAtAnyRate(t *testing.T) {
	const seconds, minutes = 10, 60
	for _, mean := range []float64{1, 4, 12, 48, 200, 1000} {
		random := rand.New(rand.NewPCG(5, 6))
		var s Smoother
		var last Requests
		var ends []float64
		arrival, changes := 0.0, 0
		for now := 0.0; now < 60*minutes; now++ {
			for ; arrival < now; arrival += random.ExpFloat64() * seconds / mean {
				ends = append(ends, arrival+random.ExpFloat64()*seconds)
			}
			ends = slices.DeleteFunc(ends, func(end float64) bool { return end < now })
			if next := s.Add(Sample{Open: float64(len(ends))}); next != last {
				last, changes = next, changes+1
			}
		}
		if t.Logf("%g open requests: %d changes in an hour", mean, changes); changes > 5*minutes {
			t.Error("that is more than 5 in a minute")
		}
	}
}

func TestSum(t *testing.T) {
	plane := func(name, missing string, l Load) Plane {
		return Plane{Name: name, Missing: missing, Report: Report{"m": l, "other": {Requests: [Roles]Requests{{Open: 99}}}}}
	}
	a := Load{
		Requests: [Roles]Requests{{Open: 1, Waiting: 2, Finished: 3}, {Open: 4}},
		Draining: map[string]int{"ended": 0, "busy": 2, "unconfirmed": 0}, Hung: []string{"for-all", "for-a"},
	}
	b := Load{Requests: [Roles]Requests{{Open: 10}, {Waiting: 20}}, Draining: map[string]int{"ended": 0}, Hung: []string{"for-all"}}
	both := [Roles]Requests{{Open: 11, Waiting: 2, Finished: 3}, {Open: 4, Waiting: 20}}
	for name, tc := range map[string]struct {
		planes []Plane
		want   Total
	}{
		"no data plane": {nil, Total{Missing: "no proxy Pod is running"}},
		"complete": {
			[]Plane{plane("a", "", a), plane("b", "", b)},
			Total{Requests: both, Draining: map[string]int{"ended": 0, "busy": 2}, Hung: []string{"for-all"}},
		},
		"a missing report takes nothing away": {
			[]Plane{plane("a", "", a), plane("b", "", b), {Name: "c", Missing: "is gone"}},
			Total{Requests: both, Draining: map[string]int{"busy": 2}, Missing: "proxy Pod c is gone"},
		},
		"nor does an old one": {
			[]Plane{plane("a", "", a), plane("b", "is old", b)},
			Total{Requests: both, Draining: map[string]int{"busy": 2}, Missing: "proxy Pod b is old"},
		},
	} {
		if diff := cmp.Diff(tc.want, Sum(tc.planes, "m")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
