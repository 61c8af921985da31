package load

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const promptSize = 1000

// withWindow runs a test on a server that has got four prompts a second ago.
func withWindow(t *testing.T, test func(*Backend, *Server, []*Work)) {
	t.Helper()
	synctest.Test(t, func(*testing.T) {
		b := NewBackend()
		s := b.Server(demand.Main, "192.0.2.1:8000")
		b.SetWindow(s, 2*promptSize, nil)
		var all []*Work
		for range 4 {
			w := new(b.NewWork(Weight{}))
			w.HoldSlots(Slots{Count: 1}, s)
			w.AddUnread(s, promptSize)
			all = append(all, w)
		}
		time.Sleep(time.Second)
		test(b, s, all)
	})
}

func TestWhichPromptsStillWaitInAnEngine(t *testing.T) {
	twoWait := func(read float64) Gauges { return Gauges{Waiting: 2, CountedUntil: time.Now(), Read: read} }
	for name, tc := range map[string]struct {
		then func(*Backend, *Server, []*Work)
		want int
	}{
		"the first has output": {func(_ *Backend, _ *Server, all []*Work) { all[0].NoteOutput() }, 3},
		"the third has output": {func(_ *Backend, _ *Server, all []*Work) { all[2].NoteOutput() }, 1},
		"the third has ended":  {func(_ *Backend, _ *Server, all []*Work) { all[2].Finish() }, 3},
		"a retry goes elsewhere": {func(b *Backend, _ *Server, all []*Work) {
			all[0].BeginCall(b.Server(demand.Main, "192.0.2.2:8000"))
		}, 3},
		"two wait": {func(b *Backend, s *Server, _ []*Work) { b.NoteReading(s, twoWait(0)) }, 2},
		"the engine has not counted them": {func(b *Backend, s *Server, _ []*Work) {
			b.NoteReading(s, Gauges{CountedUntil: time.Now().Add(-2 * time.Second)})
		}, 4},
		"a later reading corrects one": {func(b *Backend, s *Server, _ []*Work) {
			b.NoteReading(s, Gauges{CountedUntil: time.Now()})
			b.NoteReading(s, twoWait(0))
		}, 2},
		"no reading corrects an output": {func(b *Backend, s *Server, all []*Work) {
			all[2].NoteOutput()
			b.NoteReading(s, twoWait(0))
		}, 1},
		"another data plane has sent one meanwhile": {func(b *Backend, s *Server, _ []*Work) {
			b.advise(demand.BackendAdvice{SlotClaims: [][]demand.Claim{nil, {{Slots: 4}}}})
			b.NoteReading(s, twoWait(2*promptSize))
		}, 1},
	} {
		withWindow(t, func(b *Backend, s *Server, all []*Work) {
			tc.then(b, s, all)
			if got, isFull := s.window.waitingSize, s.FullUpTo() == 0; got != tc.want*promptSize || isFull != (tc.want >= 2) {
				t.Errorf("%s: %d bytes wait, and that the window is full is %t; want %d prompts", name, got, isFull, tc.want)
			}
			for _, w := range all {
				w.Finish()
			}
			if len(s.window.prompts) > 0 || s.window.waitingSize != 0 || s.window.begun != 0 {
				t.Errorf("%s: something is left: %+v", name, s.window)
			}
		})
	}
}

// What an engine begins shows its speed, so a large prompt that it refuses would enlarge its window.
func TestOnlyPromptsThatAreReadCountAsBegun(t *testing.T) {
	withWindow(t, func(b *Backend, s *Server, all []*Work) {
		all[1].NoteOutput()
		all[2].Finish()
		all[3].BeginCall(b.Server(demand.Main, "192.0.2.2:8000"))
		if got := b.NoteReading(s, Gauges{CountedUntil: time.Now()}).Begun; got != 2*promptSize {
			t.Errorf("%g bytes are begun, want the first two prompts", got)
		}
	})
}

func TestThePartOfADataPlaneInTheWindows(t *testing.T) {
	backlog := func(n int) []demand.Claim { return []demand.Claim{{Slots: n + 1, Fillable: 1}} }
	for name, tc := range map[string]struct {
		advice demand.BackendAdvice
		want   int
	}{
		"alone":                           {demand.BackendAdvice{}, 1200},
		"beside an idle one":              {demand.BackendAdvice{SlotClaims: [][]demand.Claim{backlog(29), nil}}, 1200},
		"beside one that waits for slots": {demand.BackendAdvice{SlotClaims: [][]demand.Claim{{{Slots: 30}}, {{Slots: 90}}}}, 600},
		"beside two without claims":       {demand.BackendAdvice{Others: []int{5, 9}}, 400},
		"beside a smaller backlog":        {demand.BackendAdvice{SlotClaims: [][]demand.Claim{backlog(29), backlog(19)}}, 720},
		"beside a far larger backlog":     {demand.BackendAdvice{SlotClaims: [][]demand.Claim{backlog(29), backlog(999)}}, 400},
	} {
		withWindow(t, func(b *Backend, s *Server, _ []*Work) {
			new(b.NewWork(Weight{Sequences: 29})).Wait(Slots{Count: 29})
			if tc.advice.HasPeers() {
				b.reported[0] = tc.advice.SlotClaims[0] // So the advice is fresh.
			}
			b.advise(tc.advice)
			b.SetWindow(s, 1200, nil)
			if got := b.WindowOf(s); got != tc.want {
				t.Errorf("%s: %d of 1200 bytes, want %d", name, got, tc.want)
			}
		})
	}
}

func TestAWindowHasItsSizeInTheMean(t *testing.T) {
	withWindow(t, func(b *Backend, s *Server, open []*Work) {
		const limit, readings = 3 * promptSize / 2, 100
		b.SetWindow(s, limit, nil)
		sum := 0
		for range readings {
			open[0].Finish()
			for open = open[1:]; s.FullUpTo() == NoPriority; {
				w := new(b.NewWork(Weight{}))
				w.HoldSlots(Slots{Count: 1}, s)
				w.AddUnread(s, promptSize)
				open = append(open, w)
			}
			sum += s.window.waitingSize
			b.NoteReading(s, Gauges{Waiting: len(open)})
		}
		if mean := sum / readings; mean < limit*9/10 || mean > limit*11/10 {
			t.Errorf("%d bytes wait in the mean, want about %d", mean, limit)
		}
	})
}
