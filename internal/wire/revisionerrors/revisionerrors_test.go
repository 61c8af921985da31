package revisionerrors

import (
	"encoding/json"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

func TestHowMuchEvidenceIsEnough(t *testing.T) {
	for name, tc := range map[string]struct {
		ofNew, ofOld Counts
		want         bool
	}{
		"too few":                          {Counts{4, 4}, Counts{200, 0}, false},
		"all requests":                     {Counts{5, 5}, Counts{10, 0}, true},
		"a tenth":                          {Counts{50, 5}, Counts{200, 0}, true},
		"chance":                           {Counts{50, 5}, Counts{200, 4}, false},
		"a small share":                    {Counts{5000, 50}, Counts{20_000, 0}, false},
		"only twice the old share":         {Counts{5000, 500}, Counts{20_000, 1000}, false},
		"worse than a bad version":         {Counts{100, 90}, Counts{400, 40}, true},
		"better than the old version":      {Counts{100, 5}, Counts{400, 300}, false},
		"requests that have left a window": {Counts{3, 6}, Counts{200, 0}, true},
	} {
		if got := (&Evidence{New: tc.ofNew, Old: tc.ofOld}).IsEnough(); got != tc.want {
			t.Errorf("%s: IsEnough is %t", name, got)
		}
	}
}

// holds runs some steps of a rollout of four replicas with a surge, each of 240 requests, through some data planes.
func holds(random *rand.Rand, planes, steps int, failuresOfOld, failuresOfNew float64) bool {
	tallies, reports, now := make([]Tally, planes), make([]*Evidence, planes), time.Now()
	draw := func(share float64) Counts {
		if random.Float64() < share {
			return Counts{1, 1}
		}
		return Counts{1, 0}
	}
	for request := range 240 * steps {
		shown, plane := Observation{Comparison: "a", Old: draw(failuresOfOld)}, random.IntN(planes)
		if random.IntN(5) <= request/240 {
			shown.Sample = Sample{New: draw(failuresOfNew)}
		}
		now = now.Add(time.Second / 4)
		tallies[plane].Follow("a")
		tallies[plane].Add(&shown, now)
		reports[plane] = tallies[plane].Report(now)
		if Sum("a", reports...).IsEnough() {
			return true
		}
	}
	return false
}

func TestChanceHoldsAtMostOneRolloutInAHundred(t *testing.T) {
	const rollouts = 400
	for _, planes := range []int{2, 10} {
		for _, share := range []float64{0.01, 0.05} {
			held, random := 0, rand.New(rand.NewPCG(1, 1))
			for range rollouts {
				if holds(random, planes, 4, share, share) {
					held++
				}
			}
			t.Logf("with %d data planes and a share of %v, %d of %d rollouts hold", planes, share, held, rollouts)
			if held > rollouts/100 {
				t.Fail()
			}
		}
	}
}

func TestATenthOfFailuresShowsWithinTwoSteps(t *testing.T) {
	const rollouts = 400
	missed, random := 0, rand.New(rand.NewPCG(1, 1))
	for range rollouts {
		if !holds(random, 2, 2, 0, 0.1) {
			missed++
		}
	}
	t.Logf("%d of %d rollouts go on", missed, rollouts)
	if missed > rollouts/100 {
		t.Fail()
	}
}

func TestATallyReportsOnlyRecentContradictionsOfItsComparison(t *testing.T) {
	var tally Tally
	now := time.Now()
	expect := func(when string, want *Evidence) {
		t.Helper()
		if diff := cmp.Diff(want, tally.Report(now), cmpopts.IgnoreFields(Evidence{}, "Senders")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", when, diff)
		}
	}
	tally.Follow("a")
	tally.Add(&Observation{Comparison: "a", New: Counts{100, 0}}, now)
	tally.Add(&Observation{Comparison: "earlier", New: Counts{1, 1}}, now)
	expect("without contradictions", nil)

	failure := &Observation{Comparison: "a", New: Counts{0, 1}, RequestID: "\x1b[2J\n" + strings.Repeat("é", 1000)}
	tally.Add(failure, now)
	first := &Evidence{Comparison: "a", New: Counts{100, 1}, RequestIDs: []string{"[2J" + strings.Repeat("é", 61)}}
	expect("with a contradiction", first)
	tally.Add(&Observation{Comparison: "a", New: Counts{10, 0}}, now)
	expect("after a few more requests", first)

	now = now.Add(Window + time.Second)
	expect("after the window", nil)
	tally.Add(failure, now)
	tally.Follow("")
	expect("after the verdict", nil)
}

func TestEvidenceStaysSmall(t *testing.T) {
	var tally Tally
	tally.Follow("a")
	now, failure := time.Now(), Counts{1, 1}
	for i := range 100_000 {
		name := strconv.Itoa(i)
		servers := []ServerID{{Address: name}}
		tally.Add(&Observation{Comparison: "a", Client: name, New: failure, Servers: servers, OnServers: failure}, now)
	}
	if p := tally.periods[0]; len(p.senders) > maxTracked || len(p.servers) > maxTracked {
		t.Errorf("the tally tracks %d senders and %d servers", len(p.senders), len(p.servers))
	}
	report, err := json.Marshal(Sum("a", tally.Report(now), tally.Report(now)))
	if err != nil || len(report) > 4<<10 {
		t.Errorf("the report has %d bytes, and the error is %v", len(report), err)
	}
}
