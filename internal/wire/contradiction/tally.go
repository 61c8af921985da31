package contradiction

import (
	"slices"
	"sync"
	"time"
)

const (
	// Window is how long a request counts.
	Window = 10 * time.Minute
	// periodLength is the step in which requests leave the Window.
	periodLength = 20 * time.Second
)

// Tally has the Evidence of one data plane on one backend. Its zero value counts nothing. It is safe for concurrent use.
type Tally struct {
	mu         sync.Mutex
	comparison string
	// periods has the oldest first.
	periods  []period
	reported *Evidence
}

type period struct {
	began time.Time
	Evidence
}

// Follow sets the comparison that counts, and forgets the evidence of any other. With "", the Tally counts nothing.
func (t *Tally) Follow(comparison string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if comparison != t.comparison {
		t.comparison, t.periods, t.reported = comparison, nil, nil
	}
}

// Add counts what a request has shown, unless its comparison has ended.
func (t *Tally) Add(shown *Evidence, now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if shown.Comparison != t.comparison || t.comparison == "" {
		return
	}
	if len(t.periods) == 0 || now.Sub(t.periods[len(t.periods)-1].began) >= periodLength {
		t.expire(now)
		t.periods = append(t.periods, period{began: now})
	}
	t.periods[len(t.periods)-1].add(shown)
}

func (t *Tally) expire(now time.Time) {
	t.periods = slices.DeleteFunc(t.periods, func(p period) bool { return now.Sub(p.began) > Window })
}

// Report returns what to tell the control plane. Each change is a write to the API server, so the result is nil without
// contradictions, and follows a count only when that count has changed by a tenth.
//
// A contradiction of the old version starts a report too. Otherwise the sum would have only the data planes in which the new
// version has had bad luck.
func (t *Tally) Report(now time.Time) *Evidence {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.expire(now)
	sum := Evidence{Comparison: t.comparison}
	for i := range slices.Backward(t.periods) {
		sum.add(&t.periods[i].Evidence)
	}
	switch {
	case sum.New.Contradictions+sum.Old.Contradictions == 0:
		t.reported = nil
	case t.reported == nil, !sum.New.isNear(t.reported.New), !sum.Old.isNear(t.reported.Old):
		t.reported = new(sum)
	}
	return t.reported
}

func (c Counts) isNear(other Counts) bool {
	areNear := func(a, b int) bool { return 10*max(a-b, b-a) <= b }
	return areNear(c.Requests, other.Requests) && areNear(c.Contradictions, other.Contradictions)
}
