package queue

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

// reviewInterval is how often the queue rechecks waiting requests for changes that send no signal: the servers' health,
// this proxy Pod's share of the slots, the prompt windows, and the end of a wait for a cached prompt.
const reviewInterval = 100 * time.Millisecond

// queue tracks the waiting and running requests of one Backend.
type queue struct {
	Backend
	all *Queues
	// The opens field is the earliest time to admit requests, because a scale-down might delete the servers before
	// then. activatedAt is when the model last scaled up from zero or down to zero.
	opens, activatedAt time.Time

	clients clients
	// main holds the requests that wait for a slot on any server. slotless holds the requests that need no slot, and
	// only wait for a cold start.
	main, slotless line
	// restricted holds the requests for a model name that only some servers know. These requests wait here instead of
	// in the main and slotless fields.
	restricted map[restriction]*line
	buffer     buffer
	// waiting and bytes are the number and the memory size of the waiting requests in all lines.
	waiting int
	bytes   int64
	review  *time.Timer

	nextParts nextParts
	holders   holders

	slots slots
	// promptsAreScarce is true while some server's prompt window (the limit on the prompt bytes that may wait in its
	// engine) is full. backlogUpTo is the priority that was last passed to load.Backend.NoteBacklog.
	promptsAreScarce bool
	backlogUpTo      int
	// usable is the list of usable servers from the last call to refreshServers. scratch is a reusable buffer for the
	// next call.
	usable, scratch []balancer.Usable
	// prefillers is a reusable buffer that saves allocations in isBacklogged.
	prefillers []*load.Server

	tickets int
	// onEmpty, if set, is called when the queue's last ticket has left.
	onEmpty func()
}

func newQueue(all *Queues, b Backend) *queue {
	q := &queue{Backend: b, all: all, backlogUpTo: load.NoPriority}
	q.clients = clients{byKey: map[clientKey]*client{}, level: map[int]float64{}, promptBytesLevel: map[int]int{}}
	q.slots.load = b.Load
	q.slots.setServers(nil, b.Queue)
	return q
}

func (q *queue) configure(b Backend) {
	last := q.Backend
	q.Backend = b
	readinessChanged := last.isScaledToZero() != b.isScaledToZero()
	if readinessChanged {
		q.opens, q.activatedAt = time.Time{}, time.Now()
	}
	if last.Names != b.Names {
		q.regroup()
	}
	if last.Queue != b.Queue {
		q.resetServers()
	}
	q.refreshServers()
	if !q.buffer.isEmpty() && !q.buffersPrompts() {
		q.emptyBuffer()
	}
	q.dispatch()
	if readinessChanged || last.ScaleToZero.Hold != b.ScaleToZero.Hold || last.Queue.Timeout != b.Queue.Timeout {
		for t := range q.clients.waiting {
			t.setAlarm()
		}
	}
}

// refreshServers updates the list of usable servers and this proxy Pod's share of their slots.
func (q *queue) refreshServers() {
	q.scratch, q.slots.prefill = q.scratch[:0], q.slots.prefill[:0]
	if q.Queue.RequestsPerServer > 0 && !q.isScaledToZero() {
		q.scratch = q.Servers.AppendUsable(q.scratch)
		q.slots.prefill = q.Servers.AppendPrefill(q.slots.prefill)
	}
	if !slices.Equal(q.scratch, q.usable) {
		q.usable, q.scratch = q.scratch, q.usable
		q.resetServers()
	}
	q.slots.update(time.Now())
}

func (q *queue) resetServers() {
	q.dissolveLines()
	q.slots.setServers(q.usable, q.Queue)
}

func (q *queue) isOpen() bool {
	return !q.isScaledToZero() && (q.opens.IsZero() || !time.Now().Before(q.opens))
}

// needsSlots reports whether a request must get slots before it can start. It returns false if the backend has no
// concurrency limit. It also returns false if no server is usable for the request, which should then fail or fall back
// at once.
func (q *queue) needsSlots(t *Ticket) bool {
	return t.Slot && slices.ContainsFunc(q.slots.servers, t.canUse)
}

// enter creates a request's Ticket. It admits the request at once in two cases: the request needs no slot, or it fits
// on a server and no other request is waiting. Neither case applies to a request that has to wait for a cold start or
// in the prompt buffer.
func (q *queue) enter(r Request) *Ticket {
	r.Sequences = max(1, r.Sequences)
	q.tickets++
	q.all.arrivals++
	t := &Ticket{Request: r, wholePrompt: r.Prompt, queue: q, arrival: q.all.arrivals, work: q.Load.NewWork(r.Weight)}
	t.servers = q.serversFor(t)
	if r.NotBefore.After(q.opens) {
		q.opens = r.NotBefore
	}
	t.activating = !q.isOpen() || q.isScaledToZeroFor(t)
	if t.activating {
		return t
	}
	if t.Slot {
		q.refreshServers()
	}
	t.buffering = q.bufferingFor(t)
	switch {
	case t.Buffered():
	case !q.needsSlots(t):
		t.state = admitted
	case q.waiting == 0:
		q.tryToStart(t)
	}
	t.atOnce = t.state == admitted
	return t
}

func (q *queue) tryToStart(t *Ticket) {
	v := q.slots.vacancy(t.Priority)
	if !v.fitsAnywhere(t) {
		return
	}
	s := q.choose(t, &v)
	if s != nil && !v.fits(s, t) {
		t.chosen = s // Keep the choice, because the balancer has recorded it and must not be asked twice.
		return
	}
	t.client = q.clients.join(&t.Request)
	q.nextParts.arrive(t)
	q.start(t, s)
}

// add queues a request, and admits it at once if possible. Otherwise it enforces the limits on waiting requests, which
// may reject this request or another.
func (q *queue) add(t *Ticket) {
	t.state, t.since = waiting, time.Now()
	if !q.buffersPrompts() {
		t.buffering = notBuffered // The configuration may have changed since Enter.
	}
	if q.ShortPromptsFirst && t.due.IsZero() { // If the request returns after Ticket.Yield, t.due is already set, so the request keeps its old position.
		t.yields = q.yieldTime(t)
		t.due = t.since.Add(t.yields)
	}
	t.client = q.clients.join(&t.Request)
	q.nextParts.arrive(t)
	q.clients.addWaiting(t)
	t.servers = q.serversFor(t)
	if t.chosen != nil && (t.servers != nil || !slices.Contains(q.slots.servers, t.chosen)) {
		t.chosen = nil
	}
	q.lineUp(t)
	q.dispatch()
	if t.state == waiting {
		q.enforceLimits(t)
	}
}

// lineUp adds a request to its line of waiting requests, counts it toward the queue's limits, and starts its timeout.
func (q *queue) lineUp(t *Ticket) {
	if t.Buffered() {
		t.model = "" // A buffered request does not count toward the limit for cold starts.
		t.work.Buffer(q.prefillRole())
	} else {
		t.model = q.ScaleToZero.Model
		t.work.Wait(q.slots.neededBy(t))
	}
	q.lineFor(t).add(t)
	q.countWaiting(t, 1)
	t.setAlarm()
}

// dispatch admits the waiting requests that can start. It must be called after every change that can free capacity.
func (q *queue) dispatch() {
	if q.waiting > 0 && q.isOpen() {
		q.releaseIfDown()
		q.refreshServers()
		q.admitWithoutSlots(&q.slotless)
		q.admitWithoutSlots(&q.main)
		for _, l := range q.restricted {
			q.admitWithoutSlots(l)
		}
		q.placeAll()
		q.releaseBuffered()
	}
	q.reviewWindows()
	if q.waiting > 0 && q.review == nil && !q.isScaledToZero() {
		q.review = time.AfterFunc(reviewInterval, func() {
			q.all.mu.Lock()
			defer q.all.mu.Unlock()
			q.review = nil
			q.dispatch()
		})
	}
}

func (q *queue) lockAndDispatch() {
	q.all.mu.Lock()
	defer q.all.mu.Unlock()
	q.dispatch()
}

// admitWithoutSlots admits requests from the front of a line for as long as they need neither a slot nor a cold start.
func (q *queue) admitWithoutSlots(l *line) {
	for !l.isEmpty() && !q.needsSlots(l.first()) && !q.isScaledToZeroFor(l.first()) {
		q.admit(l.first(), nil)
	}
}

// admit ends a request's wait and lets it start. s is the server that provides its slots, and can be nil.
func (q *queue) admit(t *Ticket, s *server) {
	q.remove(t)
	if q.needsSlots(t) {
		q.start(t, s)
	} else {
		t.state = admitted
		t.work.Release()
		q.clients.leave(t.client)
	}
	close(t.decided) // Signal the decision last, because the request then reads its server without the mutex.
}

// start gives a request its slots on server s. If s is nil, the slots count against whichever server the first attempt
// picks.
func (q *queue) start(t *Ticket, s *server) {
	var at *load.Server
	if s != nil {
		at, t.server = s.Server, s.ID()
	}
	needed := q.slots.neededBy(t)
	t.state, t.since, t.slots = admitted, q.slots.now, needed.Count
	t.work.HoldSlots(needed, at)
	q.clients.start(t.client, t.slots)
	if s != nil {
		q.chargePrompt(t, s)
	}
	q.nextParts.expectAfter(t)
	q.holders.add(t)
}

// finish charges a request's client for the time that the request used its slots, after those slots have been freed.
func (q *queue) finish(t *Ticket, used time.Duration) {
	t.setMovedTo(0)
	delete(q.holders, t)
	q.clients.finish(t.client, t.slots, used)
	q.clients.leave(t.client)
	t.slots = 0
}

// drop removes a waiting request from the queue without admitting it.
func (q *queue) drop(t *Ticket) {
	q.remove(t)
	t.state = outside
	t.work.Release()
	q.clients.leave(t.client)
	close(t.decided)
}

func (q *queue) remove(t *Ticket) {
	t.leaveLine()
	t.chosen = nil
	t.alarm.Stop()
	q.clients.removeWaiting(t)
	t.waited += time.Since(t.since)
	q.countWaiting(t, -1)
}
