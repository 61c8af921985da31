package audit

import (
	"slices"
	"time"
)

const (
	// A record loses its content after maxRefusals in a row, which take about half a minute. An endpoint that fails at random is
	// very unlikely to cause that many without failing a probe, which resets the count.
	maxRefusals, refusalDelay = 10, 3 * time.Second
	// stuckDelay applies to a record that the endpoint still refuses after that.
	stuckDelay = 30 * time.Second
	// maxThrottled is how often a batch can be throttled before it is split, if the endpoint accepts others meanwhile. A collector
	// also responds with status 503 if a record breaks its destination, but splitting at once would add to an overload.
	maxThrottled = 3
)

// batch is the records of one export.
type batch struct {
	entries []entry
	due     time.Time
	// failures counts its failed exports. refusals counts those of a single record, unless the endpoint was throttling. Here, a
	// timeout or a closed connection is a refusal too, because a record can also make an endpoint hang or crash.
	failures, refusals int
	// acceptedBefore is the value of retries.accepted at its first failure.
	acceptedBefore int
}

// retries holds the batches whose export has failed. A batch that fails because of its records is split in halves until those
// records are alone, so that they do not hold back any others.
type retries struct {
	batches []*batch
	// accepted counts the batches that the endpoint has accepted.
	accepted int
}

func (r *retries) add(b *batch, result outcome) {
	if b.failures == 0 {
		b.acceptedBefore = r.accepted
	}
	b.failures++
	isAtFault := !result.isThrottled || b.failures >= maxThrottled && r.accepted > b.acceptedBefore
	switch half := len(b.entries) / 2; {
	case !isAtFault:
	case half > 0:
		// Each half gets its own array, which would otherwise keep the other half's records in memory.
		r.batches = append(r.batches, &batch{entries: slices.Clone(b.entries[:half])}, &batch{entries: slices.Clone(b.entries[half:])})
		return
	case result.isThrottled:
		b.due = time.Now().Add(refusalDelay) // A rate limit is no reason to give up content.
	case b.refusals < maxRefusals:
		b.refusals++
		b.due = time.Now().Add(refusalDelay)
	default:
		b.due = time.Now().Add(stuckDelay)
	}
	r.batches = append(r.batches, b)
}

func (r *retries) noteAccepted(b *batch) {
	r.accepted++
	if b.refusals > 0 {
		r.resetFailures() // The endpoint has refused a record that it can store, so its other refusals prove nothing either.
	}
}

// mayStrip reports whether a record that was taken for an export may lose its content if it is refused again.
//
// That needs evidence that the endpoint accepts other records. If it refuses all of them, for example because its size limit is
// too low, they wait until someone repairs it. A successful probe is enough if no other record is waiting, or if the Pod is stopping.
func (r *retries) mayStrip(b *batch, isOnlyExport, isStopping bool) bool {
	isOnlyOne := isOnlyExport && len(r.batches) == 0
	return b.refusals >= maxRefusals && (r.accepted > b.acceptedBefore || isOnlyOne || isStopping)
}

// resetFailures is called when the endpoint was at fault, or has been replaced.
func (r *retries) resetFailures() {
	for _, b := range r.batches {
		*b = batch{entries: b.entries}
	}
}

func (r *retries) takeDue(most int) (taken []*batch) {
	now := time.Now()
	r.batches = slices.DeleteFunc(r.batches, func(b *batch) bool {
		isTaken := len(taken) < most && !b.due.After(now)
		if isTaken {
			taken = append(taken, b)
		}
		return isTaken
	})
	return taken
}

func (r *retries) nextDue() (_ time.Time, exists bool) {
	if len(r.batches) == 0 {
		return time.Time{}, false
	}
	return slices.MinFunc(r.batches, func(a, b *batch) int { return a.due.Compare(b.due) }).due, true
}

func (r *retries) hasDue() bool {
	next, exists := r.nextDue()
	return exists && !next.After(time.Now())
}

// hasRefused reports whether the endpoint has refused a record more than once.
func (r *retries) hasRefused() bool {
	return slices.ContainsFunc(r.batches, func(b *batch) bool { return b.refusals > 1 })
}
