package load

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// A backend has 10 open requests, answers in 2 s, and turns away 10 requests in a second.
func TestRequestsThatAreTurnedAwayCountForTheTimeOfAnAnswer(t *testing.T) {
	for name, tc := range map[string]struct {
		turnAway            func(b *Backend, n Fingerprint)
		requests, sequences int
	}{
		"fallback":            {func(b *Backend, _ Fingerprint) { b.NoteFallback(Weight{}) }, 20, 20},
		"lists":               {func(b *Backend, _ Fingerprint) { b.NoteFallback(Weight{Sequences: 2, LaterSequences: 3}) }, 20, 100},
		"different requests":  {func(b *Backend, n Fingerprint) { b.NoteRefusal(Weight{}, 1+n) }, 20, 20},
		"unknown requests":    {func(b *Backend, _ Fingerprint) { b.NoteRefusal(Weight{}, 0) }, 20, 20},
		"two that retry":      {func(b *Backend, n Fingerprint) { b.NoteRefusal(Weight{Sequences: 3}, 1+n%2) }, 2, 6},
		"one text many times": {func(b *Backend, _ Fingerprint) { b.NoteRefusal(Weight{}, 1); b.NoteAdmission(1) }, 20, 20},
		"a client without a pause": {func(b *Backend, n Fingerprint) {
			for i := range Fingerprint(500) {
				b.NoteRefusal(Weight{}, 500*n+i)
			}
		}, 40, 40},
	} {
		synctest.Test(t, func(t *testing.T) {
			var c Counts
			b := c.Of("llm")
			for range 10 {
				call(b, demand.Main, first)
			}
			completed := b.NewWork(Weight{})
			completed.BeginCall(b.Server(demand.Main, first))
			time.Sleep(2 * time.Second)
			completed.MeasureResponseTime()
			completed.EndCall(true)

			run := func(step func(*Backend, Fingerprint)) (requests, sequences int) {
				var l demand.Load
				for n := range Fingerprint(200) {
					time.Sleep(demand.Interval / 10)
					step(b, n)
					if n%10 == 9 {
						l = c.Sample()["llm"]
					}
				}
				return l.Requests[demand.Main].TurnedAway, l.InSequences()[demand.Main].TurnedAway
			}
			requests, sequences := run(tc.turnAway)
			if requests != tc.requests || sequences != tc.sequences {
				t.Errorf("%s: %d requests with %d sequences, want %d with %d", name, requests, sequences, tc.requests, tc.sequences)
			}
			if kept := len(b.unserved.byFingerprint); kept > maxUnserved {
				t.Errorf("%s: it keeps %d fingerprints", name, kept)
			}
			requests, sequences = run(func(*Backend, Fingerprint) {})
			if requests+sequences > 0 {
				t.Errorf("%s: %d requests with %d sequences outlast the overload", name, requests, sequences)
			}
		})
	}
}

func TestPrefillHasItsPartOfWhatIsTurnedAway(t *testing.T) {
	got := divide(demand.Sample{Open: 40, TurnedAway: 100}, demand.Sample{Open: 10})
	if got[demand.Prefill].TurnedAway != 25 || got[demand.Main].TurnedAway != 75 {
		t.Errorf("got %+v, want 75 for decode and 25 for prefill", got)
	}
}
