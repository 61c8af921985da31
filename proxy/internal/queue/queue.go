package queue

import (
	"cmp"
	"slices"
	"time"
)

// reviewInterval is how soon waiting requests see what sends no signal: a change of the servers' health or of the share, and
// the end of their patience.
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
	// waiting and bytes are for all lines.
	waiting int
	bytes   int64
	review  *time.Timer

	servers map[uint64]*server
	// usable are the servers of the last survey, and slots and used their sums.
	usable      []*server
	usableHash  uint64
	slots, used count
	// slotTime is a moving average.
	slotTime time.Duration

	// onEmpty is called when the last of its tickets has left. Optional.
	tickets int
	onEmpty func()
}

func newQueue(all *Queues) *queue {
	return &queue{all: all, servers: map[uint64]*server{}, clients: clients{byKey: map[clientKey]*client{}, level: map[int]float64{}}}
}

func (q *queue) configure(b Backend) {
	last := q.Backend
	if q.Backend = b; last.isAsleep() != b.isAsleep() {
		q.opens, q.woke = time.Time{}, time.Now()
	}
	q.dispatch()
	if last.isAsleep() == b.isAsleep() && last.Sleep.Hold == b.Sleep.Hold && last.Queue.Timeout == b.Queue.Timeout {
		return
	}
	for t := range q.clients.waiting {
		t.setAlarm()
	}
}

func (q *queue) isOpen() bool { return !q.isAsleep() && !time.Now().Before(q.opens) }

// enter admits a request if nobody waits and there is room.
func (q *queue) enter(r Request) *Ticket {
	t := &Ticket{Request: r, queue: q}
	if q.tickets++; r.NotBefore.After(q.opens) {
		q.opens = r.NotBefore
	}
	if t.waking = !q.isOpen(); t.waking {
		return t
	}
	if t.Slot {
		q.survey()
	}
	switch {
	case !t.Slot || len(q.usable) == 0:
		t.state = admitted
	case q.waiting == 0 && q.anyWithRoom(t) != nil:
		if t.home = q.choose(t); q.begins(t, t.home) {
			t.client = q.clients.join(&t.Request)
			q.start(t, t.home)
		}
	}
	t.atOnce = t.state == admitted
	return t
}

// add lets a request wait, unless it can begin. It then refuses what is beyond the limits, which need not be this request.
func (q *queue) add(t *Ticket) {
	all := q.all
	all.arrivals++
	t.state, t.arrival, t.since, t.model = waiting, all.arrivals, time.Now(), q.Sleep.Model
	t.client = q.clients.join(&t.Request)
	q.clients.addWaiting(t)
	if t.Slot {
		q.main.add(t)
	} else {
		q.slotless.add(t)
	}
	q.countWaiting(t, 1)
	t.setAlarm()
	switch q.dispatch(); {
	case t.state != waiting:
	case all.stopped:
		q.refuse(t, Stopped)
	case t.size > all.maxBytes:
		q.refuse(t, Full)
	case q.isOverfull():
		q.refuse(q.mostDispensable(), Full)
	}
	all.makeRoom()
}

func (q *queue) isOverfull() bool {
	if q.isAsleep() || q.Queue.RequestsPerServer == 0 {
		return q.all.byModel[q.Sleep.Model] > q.Sleep.MaxHeld
	}
	return q.waiting > q.Queue.MaxWaiting
}

// mostDispensable returns the newest request of the client with the longest backlog in the lowest priority.
func (q *queue) mostDispensable() *Ticket { return q.clients.dispensable[0].newest() }

// bulkiest is mostDispensable with backlogs in bytes. Otherwise one huge request would push out hundreds of small ones.
func (q *queue) bulkiest() *Ticket {
	return slices.MaxFunc(q.clients.dispensable, func(a, b *client) int {
		if order := cmp.Or(cmp.Compare(b.priority, a.priority), cmp.Compare(a.bytes, b.bytes)); order != 0 {
			return order
		}
		return cmp.Compare(a.newest().arrival, b.newest().arrival)
	}).newest()
}

func (q *queue) countWaiting(t *Ticket, n int) {
	all, bytes := q.all, int64(n)*t.size
	q.waiting, q.bytes = q.waiting+n, q.bytes+bytes
	all.waiting, all.bytes = all.waiting+n, all.bytes+bytes
	if all.byModel[t.model] += n; all.byModel[t.model] == 0 {
		delete(all.byModel, t.model)
	}
	if q.waiting > 0 {
		all.backlogged[q] = struct{}{}
	} else {
		delete(all.backlogged, q)
	}
}

// dispatch admits the requests that can begin. It must follow each change that can make room.
func (q *queue) dispatch() {
	if q.waiting > 0 && q.isOpen() {
		q.survey()
		for q.slotless.requests > 0 {
			q.admit(q.slotless.first(), nil)
		}
		// Without a limit all pass. Without a server they do too, since they should fail or fall back at once.
		for len(q.usable) == 0 && q.main.requests > 0 {
			q.admit(q.main.first(), nil)
		}
		for t := q.next(); t != nil; t = q.next() {
			q.place(t)
		}
	}
	if q.waiting > 0 && q.review == nil && !q.isAsleep() {
		q.review = time.AfterFunc(reviewInterval, func() {
			q.all.mu.Lock()
			defer q.all.mu.Unlock()
			q.review = nil
			q.dispatch()
		})
	}
}

// admit ends the wait of a request. Without a server it takes no slot.
func (q *queue) admit(t *Ticket, s *server) {
	q.remove(t)
	if s != nil {
		q.start(t, s)
	} else {
		t.state = admitted
		q.clients.part(t.client)
	}
	close(t.decided) // The request reads its server without the mutex.
}

func (q *queue) start(t *Ticket, s *server) {
	t.state, t.since, t.slot, t.server, t.unreserved = admitted, time.Now(), s, s.id, !q.mayUseReserve(t)
	q.occupy(s, t, 1)
	q.clients.start(t.client)
}

func (q *queue) finish(t *Ticket) {
	held := time.Since(t.since)
	q.slotTime += (held - q.slotTime) / 8
	q.occupy(t.slot, t, -1)
	q.clients.finish(t.client, held.Seconds())
	q.clients.part(t.client)
	t.slot = nil
	q.dispatch()
}

func (q *queue) refuse(t *Ticket, reason Reason) {
	if !q.isAsleep() && q.admitAnywhere(t) {
		return
	}
	t.refusal = &Refusal{Reason: reason, Asleep: q.isAsleep(), Unschedulable: q.Sleep.Unschedulable, SlotTime: q.slotTime}
	q.drop(t)
}

// drop ends the wait of a request that does not begin.
func (q *queue) drop(t *Ticket) {
	q.remove(t)
	t.state = outside
	q.clients.part(t.client)
	close(t.decided)
}

func (q *queue) remove(t *Ticket) {
	t.leaveLine()
	q.clients.removeWaiting(t)
	q.countWaiting(t, -1)
	t.alarm.Stop()
}

// deadline returns when a request has waited for too long. The time for a slot begins when the model has woken.
func (q *queue) deadline(t *Ticket) time.Time {
	switch {
	case q.isAsleep(), q.Queue.RequestsPerServer == 0:
		return t.since.Add(q.Sleep.Hold)
	case q.woke.After(t.since):
		return q.woke.Add(q.Queue.Timeout)
	}
	return t.since.Add(q.Queue.Timeout)
}
