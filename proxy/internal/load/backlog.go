package load

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// A backlog is the requests that wait in a data plane because the windows of all servers are full. The data planes tell each other
// of their backlogs with demand.Claim.Fillable. That keeps lower priorities out of the engines, and it divides the windows.

// maxBacklogRatio limits how much larger a backlog counts than another. A client with far more connections than a client in another
// data plane thus gets only twice as much read.
const maxBacklogRatio = 2

// NoteBacklog takes the highest priority whose requests wait for the windows, or NoPriority.
func (b *Backend) NoteBacklog(upTo int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.backlog = backlog{upTo: upTo, latelyUpTo: max(upTo, b.backlog.latelyUpTo)}
}

type backlog struct {
	// upTo is the last argument of NoteBacklog, and latelyUpTo the highest since the last report. Among many servers, some window
	// often has room for a moment.
	upTo, latelyUpTo int
}

// sampleFillable returns demand.Claim.Fillable for a claim of so many slots.
func (b *Backend) sampleFillable(c *slotDemand, claimed int) int {
	held := 0
	for s := range b.busy {
		for _, slots := range s.slots {
			if slots.Priority == c.priority {
				held += slots.Count
			}
		}
	}
	smoothed := c.heldSmoother.Add(float64(held), false)
	hasBacklog := c.priority <= b.backlog.latelyUpTo && c.slots.value > held
	if !hasBacklog || !b.advice.Load().HasPeers() {
		return 0
	}
	return min(max(1, smoothed), claimed)
}

// partOfWindows returns the part of each window that this data plane may fill.
//
// The data planes with requests have equal parts. Those with backlogs have parts in proportion to these, within maxBacklogRatio.
// Otherwise chance would let the backlog of a job pile up in one data plane, where its requests would wait far longer.
func (b *Backend) partOfWindows() float64 {
	a, isFresh := b.Advice(time.Now())
	// The advice has the backlogs of the others no sooner than the own backlog.
	if !isFresh || !a.HasPeers() || !slices.ContainsFunc(a.SlotClaims[a.Own], demand.Claim.WaitsForPrompts) {
		return 1 / float64(b.activePlanes())
	}
	own := 1 + b.limitClaim(float64(b.main().sequences.waiting.value), 0)
	all := own
	for plane, claims := range a.SlotClaims {
		if plane != a.Own && len(claims) > 0 {
			all += min(max(own/maxBacklogRatio, 1+float64(backlogOf(claims))), own*maxBacklogRatio)
		}
	}
	return own / all
}

// activePlanes counts this data plane, and the others that have requests.
func (b *Backend) activePlanes() int {
	a, others := b.advice.Load(), 0
	for plane, claims := range a.SlotClaims {
		if plane != a.Own && len(claims) > 0 {
			others++
		}
	}
	return 1 + max(others, len(a.Others))
}

func backlogOf(claims []demand.Claim) (slots int) {
	for _, c := range claims {
		slots += c.Backlog()
	}
	return slots
}
