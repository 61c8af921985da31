package audit

import (
	"slices"
	"time"
)

const (
	// maxRefusals is how many times in a row a record must be rejected before it may be sent without its content. With
	// refusalDelay between attempts, that takes about half a minute. An endpoint that fails at random is very unlikely
	// to reject a record that often without also failing a probe, which resets the count.
	maxRefusals, refusalDelay = 10, 3 * time.Second
	// stuckDelay is the time between attempts for a record that the endpoint still rejects after maxRefusals.
	stuckDelay = 30 * time.Second
	// maxThrottled is how often a batch can be throttled before it is split, provided that the endpoint accepts other
	// batches meanwhile. Such a batch is split because status 503 can also mean that one of its records breaks the
	// collector's destination. It is not split at once, because that would add to a real overload.
	maxThrottled = 3
)

// batch holds the records that are sent in one export request, and their retry state.
type batch struct {
	entries []entry
	due     time.Time
	// failures counts the batch's failed exports. refusals counts the failures of a single-record batch, excluding
	// throttling. A timeout or a closed connection counts as a refusal too, because a record can also make an endpoint
	// hang or crash.
	failures, refusals int
	// acceptedBefore is the value that retries.accepted had when this batch first failed.
	acceptedBefore int
}

// retries holds the batches whose export has failed. A batch that fails because of its records is halved repeatedly
// until each bad record is alone, so that bad records do not block the others.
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
		// Clone each half, because a shared array would keep the other half's records in memory.
		r.batches = append(r.batches, &batch{entries: slices.Clone(b.entries[:half])}, &batch{entries: slices.Clone(b.entries[half:])})
		return
	case result.isThrottled:
		b.due = time.Now().Add(refusalDelay) // Throttling does not count as a refusal, because a rate limit is no reason to drop a record's prompt and response.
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
		r.resetFailures() // The endpoint has now accepted a record that it rejected earlier, so its other rejections do not prove that those records are at fault.
	}
}

// mayStrip reports whether the record in b, which is about to be exported, may be resent without its content if it is
// rejected again.
//
// That requires evidence that the endpoint accepts other records. If the endpoint rejects all records, for example
// because its size limit is too low, the records wait until an operator fixes the endpoint. A successful probe is
// enough evidence if no other record is waiting, or if the Pod is stopping.
func (r *retries) mayStrip(b *batch, isOnlyExport, isStopping bool) bool {
	isOnlyOne := isOnlyExport && len(r.batches) == 0
	return b.refusals >= maxRefusals && (r.accepted > b.acceptedBefore || isOnlyOne || isStopping)
}

// resetFailures clears the failure counts and delays of all batches. It is called when the endpoint, and not the
// records, caused the failures, or when the endpoint has been replaced.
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

// hasRefused reports whether any queued record has been rejected by the endpoint more than once.
func (r *retries) hasRefused() bool {
	return slices.ContainsFunc(r.batches, func(b *batch) bool { return b.refusals > 1 })
}
