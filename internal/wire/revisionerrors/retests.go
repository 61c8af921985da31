package revisionerrors

import "time"

// A new Pod gets only part of the traffic. If a client sends few requests, its failures can therefore take minutes to
// prove that the new revision fails requests, and the rollout does not wait that long. Retests speed this up. If the
// new revision has failed a client's request and has never served one of that kind, the client's next requests of that
// kind are sent to the new revision.

const (
	// maxRetests limits the retests for one client and kind of request. This bounds the cost of failures that never
	// lead to a verdict on the new revision. A verdict usually needs five to eight retests.
	maxRetests = 2 * minFailures
	// retestInterval is the minimum time between two retests. It keeps a busy client from turning a brief glitch into
	// many failures.
	retestInterval = time.Second
)

type clientAndKind struct{ client, kind string }

// retest tracks, for one client and kind of request, how many more requests to send to the new revision, and when the
// next one is due. The zero value means that no more retests are needed.
type retest struct {
	left int
	next time.Time
}

// retests tracks which requests to send to the new revision deliberately, to confirm a failure. A pair of a client and
// a kind of request gets an entry once it has a result that starts such retests or rules them out.
type retests struct {
	all map[clientAndKind]retest
	// open is the number of entries that have retests left.
	open int
}

func (r *retests) note(o *Observation, now time.Time) {
	key := clientAndKind{o.Client, o.Kind}
	_, isKnown := r.all[key]
	switch hasFailedOnNew := o.New.Contradictions > 0; {
	case !canTrack(r.all, key, hasFailedOnNew):
	case hasFailedOnNew && !isKnown:
		r.set(key, retest{left: maxRetests, next: now.Add(retestInterval)})
	case !hasFailedOnNew && (o.New.Requests > 0 || o.failures() > 0):
		// Either the new revision can serve these requests, or the old revision fails them too. Retests would only skew
		// the comparison.
		r.set(key, retest{})
	}
}

func (r *retests) set(key clientAndKind, value retest) {
	if r.all == nil {
		r.all = map[clientAndKind]retest{}
	}
	r.open += min(1, value.left) - min(1, r.all[key].left)
	r.all[key] = value
}

// HasRetests reports whether any request might need a retest. Callers use it to avoid classifying requests needlessly.
func (t *Tally) HasRetests() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.retests.open > 0
}

// TakeRetest reports whether the request should go to a new server as a retest, and counts the retest if so.
func (t *Tally) TakeRetest(r *Request, now time.Time) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	key := clientAndKind{r.Client, r.Kind}
	state := t.retests.all[key]
	if state.left == 0 || now.Before(state.next) {
		return false
	}
	t.retests.set(key, retest{left: state.left - 1, next: now.Add(retestInterval)})
	return true
}
