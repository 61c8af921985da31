package revisionerrors

import (
	"testing"
	"time"
)

func TestWhichRequestsAreRetested(t *testing.T) {
	failure, success := Counts{Requests: 1, Contradictions: 1}, Counts{Requests: 1}
	failedOnNew, servedByNew, servedByOld := Sample{New: failure}, Sample{New: success}, Sample{Old: success}
	for name, tc := range map[string]struct {
		results []Sample
		want    int
	}{
		"no failure":                         {[]Sample{servedByOld}, 0},
		"only the new version fails":         {[]Sample{servedByOld, failedOnNew, servedByOld, failedOnNew}, maxRetests},
		"the new version served one earlier": {[]Sample{servedByNew, failedOnNew}, 0},
		"the new version serves a retest":    {[]Sample{failedOnNew, servedByNew, failedOnNew}, 0},
		"the old version failed earlier":     {[]Sample{{Old: failure}, failedOnNew}, 0},
		"a retest fails on both versions":    {[]Sample{failedOnNew, {New: success, Old: success, FailedOnBoth: 1}}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			var tally Tally
			tally.Follow("next")
			now, request, got := time.Now(), Request{Client: "agent", Kind: "tools"}, 0
			for _, result := range tc.results {
				tally.Add(&Observation{Comparison: "next", Request: request, Sample: result}, now)
			}
			if tally.HasRetests() != (tc.want > 0) {
				t.Errorf("HasRetests is %t", tally.HasRetests())
			}
			for range 2 * maxRetests {
				if tally.TakeRetest(&request, now) {
					t.Fatal("a retest is due before the interval has passed")
				}
				now = now.Add(retestInterval)
				if tally.TakeRetest(&Request{Client: "agent", Kind: "chat"}, now) || tally.TakeRetest(&Request{Client: "bob", Kind: "tools"}, now) {
					t.Fatal("another kind or client is retested")
				}
				if tally.TakeRetest(&request, now) {
					got++
					tally.Add(&Observation{Comparison: "next", Request: request, Sample: failedOnNew}, now)
				}
			}
			if got != tc.want || tally.HasRetests() {
				t.Errorf("got %d retests, want %d, and HasRetests is %t", got, tc.want, tally.HasRetests())
			}
		})
	}
}

func TestRetestsEndWithTheirComparison(t *testing.T) {
	var tally Tally
	tally.Follow("next")
	tally.Add(&Observation{Comparison: "next", New: Counts{Requests: 1, Contradictions: 1}}, time.Now())
	tally.Follow("later")
	if tally.HasRetests() || tally.TakeRetest(&Request{}, time.Now().Add(retestInterval)) {
		t.Error("the new comparison has inherited a retest")
	}
}
