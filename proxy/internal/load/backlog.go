package load

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// A backlog consists of the requests that wait in a proxy Pod because every server's window (its allowance of prompts
// that the engine has not started) is full. The proxy Pods learn of each other's backlogs through
// demand.Claim.Fillable. That keeps lower priorities out of the engines, and determines how the windows are divided.

// maxBacklogRatio limits how much more weight one proxy Pod's backlog can have than another's when the servers' windows
// are divided. Even if a client has far more connections than a client of another proxy Pod, it gets only twice that
// client's prompt throughput.
const maxBacklogRatio = 2

// NoteBacklog records the highest priority whose requests are waiting because the servers' prompt windows are full, or
// NoPriority if no request is waiting for that reason.
func (b *Backend) NoteBacklog(upTo int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.backlog = backlog{upTo: upTo, latelyUpTo: max(upTo, b.backlog.latelyUpTo)}
}

type backlog struct {
	// upTo is the priority that was last passed to NoteBacklog, and latelyUpTo is the highest such priority since the
	// last load report. Reports use latelyUpTo, because with many servers, one of them often has free space in its
	// prompt window for a moment.
	upTo, latelyUpTo int
}

// sampleFillable returns demand.Claim.Fillable for a priority that asks for the given number of slots. The result is
// how many of these slots its requests can fill while they wait for space in the servers' prompt windows. It is 0 if
// there is no backlog or no other proxy Pod.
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

// windowFraction returns the fraction of each server's prompt window that this proxy Pod may fill.
//
// Proxy Pods with requests get equal fractions. If they have backlogs, the fractions are proportional to the backlogs,
// within maxBacklogRatio. If the fractions stayed equal, a job's backlog could pile up in one proxy Pod by chance, and
// its requests would wait far longer there.
func (b *Backend) windowFraction() float64 {
	a, isFresh := b.Advice(time.Now())
	// Give each proxy Pod an equal fraction until the control plane's advice shows this Pod's own backlog. The advice
	// does not show the other Pods' backlogs any sooner.
	if !isFresh || !a.HasPeers() || !slices.ContainsFunc(a.SlotClaims[a.Own], demand.Claim.WaitsForPrompts) {
		return 1 / float64(b.activeProxies())
	}
	own := 1 + b.limitClaim(float64(b.main().sequences.waiting.value), 0)
	all := own
	for proxy, claims := range a.SlotClaims {
		if proxy != a.Own && len(claims) > 0 {
			all += min(max(own/maxBacklogRatio, 1+float64(backlogOf(claims))), own*maxBacklogRatio)
		}
	}
	return own / all
}

// activeProxies returns the number of proxy Pods that have requests for the backend, always including this Pod.
func (b *Backend) activeProxies() int {
	a, others := b.advice.Load(), 0
	for proxy, claims := range a.SlotClaims {
		if proxy != a.Own && len(claims) > 0 {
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
