package queue

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

// reviewInterval is how soon waiting requests see what sends no signal: a change of the servers' health, of the share or of
// a window, and the end of their patience.
const reviewInterval = 100 * time.Millisecond

// queue has the requests of a Backend.
type queue struct {
	Backend
	all *Queues
	// opens is when its servers are known to stay, and woke when they came.
	opens, woke time.Time

	clients clients
	// main has the requests that wait for any server, and slotless those that only need the model to be awake.
	main, slotless line
	// restricted takes the place of both for the requests that only some servers can answer.
	restricted map[restriction]*line
	buffer     buffer
	// waiting and bytes are for all lines.
	waiting int
	bytes   int64
	review  *time.Timer

	nextParts nextParts
	holders   holders

	slots slots
	// promptsAreScarce says that the window of some server is full. backlogUpTo is the last argument of load.Backend.NoteBacklog.
	promptsAreScarce bool
	backlogUpTo      int
	// usable is the result of the last survey, and scratch the room for the next.
	usable, scratch []balancer.Usable
	// prefillers is kept only to save allocations in isBacklogged.
	prefillers []*load.Server

	tickets int
	// onEmpty is called when the last of its tickets has left. Optional.
	onEmpty func()
}

func newQueue(all *Queues, b Backend) *queue {
	q := &queue{Backend: b, all: all, backlogUpTo: load.NoPriority}
	q.clients = clients{byKey: map[clientKey]*client{}, level: map[int]float64{}, readLevel: map[int]int{}}
	q.slots.load = b.Load
	q.slots.setServers(nil, b.Queue)
	return q
}

func (q *queue) configure(b Backend) {
	last := q.Backend
	q.Backend = b
	sleepChanged := last.isAsleep() != b.isAsleep()
	if sleepChanged {
		q.opens, q.woke = time.Time{}, time.Now()
	}
	if last.Names != b.Names {
		q.regroup()
	}
	if last.Queue != b.Queue {
		q.resetServers()
	}
	q.survey()
	if !q.buffer.isEmpty() && !q.buffersPrompts() {
		q.emptyBuffer()
	}
	q.dispatch()
	if sleepChanged || last.ScaleToZero.Hold != b.ScaleToZero.Hold || last.Queue.Timeout != b.Queue.Timeout {
		for t := range q.clients.waiting {
			t.setAlarm()
		}
	}
}

// survey brings the usable servers and the shares up to date.
func (q *queue) survey() {
	q.scratch, q.slots.prefill = q.scratch[:0], q.slots.prefill[:0]
	if q.Queue.RequestsPerServer > 0 && !q.isAsleep() {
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
	return !q.isAsleep() && (q.opens.IsZero() || !time.Now().Before(q.opens))
}

// needsSlots is false without a limit. It is also false without a server, since a request should then fail or fall back at once.
func (q *queue) needsSlots(t *Ticket) bool {
	return t.Slot && slices.ContainsFunc(q.slots.servers, t.canUse)
}

// enter admits a request if nobody waits and there is room.
func (q *queue) enter(r Request) *Ticket {
	r.Sequences = max(1, r.Sequences)
	q.tickets++
	q.all.arrivals++
	t := &Ticket{Request: r, wholePrompt: r.Prompt, queue: q, arrival: q.all.arrivals, work: q.Load.NewWork(r.Weight)}
	t.servers = q.serversFor(t)
	if r.NotBefore.After(q.opens) {
		q.opens = r.NotBefore
	}
	t.waking = !q.isOpen() || q.isAsleepFor(t)
	if t.waking {
		return t
	}
	if t.Slot {
		q.survey()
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
		t.chosen = s // The balancer remembers its choice, so it is not asked again.
		return
	}
	t.client = q.clients.join(&t.Request)
	q.nextParts.arrive(t)
	q.start(t, s)
}

// add lets a request wait, unless it can begin. It then refuses what is beyond the limits, which need not be this request.
func (q *queue) add(t *Ticket) {
	t.state, t.since = waiting, time.Now()
	if !q.buffersPrompts() {
		t.buffering = notBuffered // The configuration can have changed since Enter.
	}
	if q.ShortPromptsFirst && t.due.IsZero() { // After Yield, the request returns to its old place.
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

// lineUp puts a waiting request into its line, counts it, and starts its timer.
func (q *queue) lineUp(t *Ticket) {
	if t.Buffered() {
		t.model = "" // It does not count against the limit for cold starts.
		t.work.Buffer(q.prefillRole())
	} else {
		t.model = q.ScaleToZero.Model
		t.work.Wait(q.slots.neededBy(t))
	}
	q.lineFor(t).add(t)
	q.countWaiting(t, 1)
	t.setAlarm()
}

// dispatch admits the requests that can begin. It must follow each change that can make room.
func (q *queue) dispatch() {
	if q.waiting > 0 && q.isOpen() {
		q.releaseIfDown()
		q.survey()
		q.admitWithoutSlots(&q.slotless)
		q.admitWithoutSlots(&q.main)
		for _, l := range q.restricted {
			q.admitWithoutSlots(l)
		}
		q.placeAll()
		q.releaseBuffered()
	}
	q.reviewWindows()
	if q.waiting > 0 && q.review == nil && !q.isAsleep() {
		q.review = time.AfterFunc(reviewInterval, func() {
			q.all.mu.Lock()
			defer q.all.mu.Unlock()
			q.review = nil
			q.dispatch()
		})
	}
}

// lockAndDispatch is dispatch for a caller that does not hold the mutex.
func (q *queue) lockAndDispatch() {
	q.all.mu.Lock()
	defer q.all.mu.Unlock()
	q.dispatch()
}

// admitWithoutSlots empties a line whose requests have nothing to wait for.
func (q *queue) admitWithoutSlots(l *line) {
	for !l.isEmpty() && !q.needsSlots(l.first()) && !q.isAsleepFor(l.first()) {
		q.admit(l.first(), nil)
	}
}

// admit ends the wait of a request that begins. The server can be nil.
func (q *queue) admit(t *Ticket, s *server) {
	q.remove(t)
	if q.needsSlots(t) {
		q.start(t, s)
	} else {
		t.state = admitted
		t.work.Release()
		q.clients.leave(t.client)
	}
	close(t.decided) // This comes last, because the request reads its server without the mutex.
}

// start gives a request its slots. Without a server, they are on the server that its first attempt picks.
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

// finish charges a client for the time that its request has used the slots that it has just freed.
func (q *queue) finish(t *Ticket, used time.Duration) {
	t.setMovedTo(0)
	delete(q.holders, t)
	q.clients.finish(t.client, t.slots, used)
	q.clients.leave(t.client)
	t.slots = 0
}

// drop ends the wait of a request that does not begin.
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
