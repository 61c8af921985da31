package queue

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/balancer"
)

const (
	// A request waits for the server that has its prompt cached. It waits patiencePerByte for each byte of the prompt,
	// up to maxPatience. The wait is thus proportional to the work that the cache saves.
	patiencePerByte = 250 * time.Microsecond
	maxPatience     = 30 * time.Second
	// maxPatienceBesideEmpty limits the wait for a cached prompt while another server is idle. The idle server can
	// process the prompt without delaying other requests.
	maxPatienceBesideEmpty = 1500 * time.Millisecond
	// overtakenDivisor is the factor by which a request's wait for the server with its cached prompt is shortened while
	// it is being overtaken, that is, while other servers take requests that should come after it.
	overtakenDivisor = 10
)

// placeAll gives the free slots to the waiting requests.
func (q *queue) placeAll() {
	for {
		next := q.next()
		if t := q.nextToChangeServer(next); t != nil {
			t.Prompt = nil
			q.place(t)
			continue
		}
		if next == nil || q.nextParts.comeBefore(next, q.slots.now) {
			return
		}
		q.placeNext(next)
	}
}

// placeNext finds a server for a request that q.next has returned. If the request is already waiting for a particular
// server, placeNext uses that server.
func (q *queue) placeNext(t *Ticket) {
	if t.chosen == nil {
		q.place(t)
	} else {
		q.placeOn(t, t.chosen)
	}
}

// placeAheadOf is called when t is about to be rejected. It places one waiting request with a higher priority than t,
// and reports whether it did. While the next part of a prompt list is expected, slots stay free although requests wait
// for them. admitAnywhere would give such a slot to t, ahead of all those requests.
func (q *queue) placeAheadOf(t *Ticket) bool {
	if !q.isOpen() || !q.nextParts.comeBefore(t, q.slots.now) {
		return false
	}
	next, v := q.next(), q.slots.vacancy(t.Priority)
	if next == nil || next.Priority <= t.Priority || !v.fitsAnywhere(t) {
		return false
	}
	q.placeNext(next)
	return true
}

// next returns the first waiting request that can use a free slot, or nil.
func (q *queue) next() (first *Ticket) {
	var v vacancy
	if t := q.main.first(); t != nil {
		v = q.slots.vacancy(t.Priority)
		if v.freest(t) != nil {
			first = t
		}
	}
	for _, l := range q.restricted {
		if t := l.first(); t != nil && t.Slot && !q.isScaledToZeroFor(t) {
			v = q.slots.vacancy(t.Priority)
			if v.freest(t) != nil || v.fitsAnywhere(t) {
				first = earlier(first, t)
			}
		}
	}
	for s, t := range q.firstInLines(&v) {
		canKeepSlots := s.keptFor != t && v.free(s, t) > 0
		if canKeepSlots || v.fits(s, t) {
			first = earlier(first, t)
		}
	}
	return first
}

// firstInLines iterates over the requests that could start next on each server. Before it yields a request, it sets v
// to the vacancy for that request's priority. Computing a vacancy can scan all servers, so v is reused while the
// priority stays the same.
func (q *queue) firstInLines(v *vacancy) iter.Seq2[*server, *Ticket] {
	return func(yield func(*server, *Ticket) bool) {
		for _, s := range q.slots.servers {
			for _, t := range s.firstInLines() {
				if t == nil {
					continue
				}
				if v.share == nil || v.priority != t.Priority {
					*v = q.slots.vacancy(t.Priority)
				}
				if !yield(s, t) {
					return
				}
			}
		}
	}
}

// nextToChangeServer returns a request that should stop waiting for its chosen server and go to another, or nil. That
// request takes a slot that would otherwise go to competitor, or stay empty if competitor is nil.
func (q *queue) nextToChangeServer(competitor *Ticket) (first *Ticket) {
	var v vacancy
	for s, t := range q.firstInLines(&v) {
		if t.tied || v.total <= 0 || v.fits(s, t) {
			continue
		}
		// A single long response also makes a server look stalled. So the stall counts only if it has lasted longer
		// than t.patience(), the time that the request may wait for this server.
		hopeless := v.most(s) == 0 || q.Load.IsStalled(s.Server, q.slots.now.Add(-t.patience()))
		leavesServerEmpty := competitor == nil && q.slots.now.Sub(t.chosenAt) >= maxPatienceBesideEmpty && v.fitsEmptyServer(t)
		if !leavesServerEmpty && !t.wouldChangeServer(competitor, hopeless, q.slots.now) {
			continue
		}
		if v.fitsAnywhere(t) || hopeless && v.soonestFree(t) != nil {
			first = earlier(first, t)
		}
	}
	return first
}

// patience returns how long a request may wait for the server that has its prompt cached.
func (t *Ticket) patience() time.Duration {
	if t.Prompt == nil {
		return 0
	}
	return min(time.Duration(t.TextSize)*patiencePerByte, maxPatience)
}

// wouldChangeServer reports whether a request should leave its chosen server and take the slot that would go to
// competitor, which can be nil. hopeless is true if the chosen server is not expected to free a slot soon.
func (t *Ticket) wouldChangeServer(competitor *Ticket, hopeless bool, now time.Time) bool {
	waited, patience := now.Sub(t.chosenAt), t.patience()
	switch {
	case t.Prompt == nil:
		return competitor == nil || t.before(competitor)
	case competitor == nil:
		return waited >= patience
	case t.isWellBefore(competitor):
		return waited >= patience/overtakenDivisor
	default:
		// While an equally deserving request can use the slot, changing servers would only lose a cache hit.
		return hopeless && waited >= patience && t.before(competitor)
	}
}

// place chooses a server for the request that is next in line, and starts or queues the request there.
func (q *queue) place(t *Ticket) {
	v := q.slots.vacancy(t.Priority)
	q.placeOn(t, q.choose(t, &v))
}

// placeOn starts a request on server s if it fits there or s is nil. Otherwise it moves the request to one of that
// server's lines, or ends its wait with ErrShrink if it can shrink and fits on no server.
func (q *queue) placeOn(t *Ticket, s *server) {
	v := q.slots.vacancy(t.Priority)
	if s == nil || v.fits(s, t) {
		q.admit(t, s)
		return
	}
	if t.CanShrink && !v.fitsAnywhere(t) {
		q.shrink(t)
		return
	}
	t.leaveLine()
	t.chosen, t.chosenAt, t.uncached = s, q.slots.now, q.uncachedAt(t, s)
	if t.tied {
		s.tied.add(t)
	} else {
		s.preferring.add(t)
	}
	if v.free(s, t) > 0 {
		s.keptFor = t
	}
}

// choose returns the server for a request, given that some slot is free. It returns nil if the request is tied to a
// server that is not usable, and so has no line to wait in.
func (q *queue) choose(t *Ticket, v *vacancy) *server {
	hasFirstChoice := slices.ContainsFunc(q.slots.servers, func(s *server) bool { return q.slots.isFirstChoice(s) && v.fits(s, t) })
	// If a server has fewer slots than there are proxy Pods, identical prompts would pile up on one server and leave
	// others idle.
	serversAreShared := q.slots.capacity.PerServer >= len(q.slots.basis.advice.SlotClaims)
	// The higher the load, the more imbalance between servers the balancer tolerates. The backlog counts as load, so
	// that the balancer does not move conversations to other servers sooner than it would without a queue.
	backlog := q.waiting / len(q.slots.servers)

	id, only := q.Servers.Choose(t.Affinity, func(id uint64) balancer.Offer {
		s := q.slots.server(id)
		if s == nil {
			return balancer.Offer{}
		}
		isBestChoice := !hasFirstChoice || q.slots.isFirstChoice(s)
		return balancer.Offer{
			Now:       isBestChoice && v.fits(s, t),
			ForPrompt: v.most(s) > 0 && (isBestChoice || serversAreShared),
			Waiting:   s.tied.sequences + s.preferring.sequences + backlog,
			SlotWait:  v.slotWait(s, t, backlog) + q.windowWait(s, t),
		}
	})
	t.tied = only
	if id != 0 {
		return q.slots.server(id)
	}
	if i := slices.IndexFunc(q.slots.servers, func(s *server) bool { return v.fits(s, t) }); i >= 0 {
		return q.slots.servers[i]
	}
	return cmp.Or(v.soonestFree(t), v.freest(t))
}

// admitAnywhere makes a last attempt to start a request that is about to be rejected, and reports whether its wait has
// ended. The request may have waited only for a possible scale-down to settle, or for the server with its cached
// prompt, and neither justifies a rejection.
func (q *queue) admitAnywhere(t *Ticket) bool {
	q.refreshServers()
	if !q.needsSlots(t) {
		q.admit(t, nil)
		return true
	}
	if v := q.slots.vacancy(t.Priority); v.fitsAnywhere(t) {
		t.Prompt = nil
		q.place(t)
	}
	return t.state != waiting
}

// dissolveLines takes the requests that wait for a particular server, and returns them to the lines that are not tied
// to a server, so that their servers are chosen again.
func (q *queue) dissolveLines() {
	for t := range q.clients.waiting {
		if t.chosen != nil {
			t.leaveLine()
			t.chosen, t.tied = nil, false
			q.lineFor(t).add(t)
		}
	}
}
