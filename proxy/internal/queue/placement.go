package queue

import "time"

const (
	// A request waits for the server with its prompt for a time in proportion to the work that the cache saves.
	patiencePerByte = 250 * time.Microsecond
	maxPatience     = 30 * time.Second
	// overtakenDivisor shortens that time while the other servers take requests that it should come before.
	overtakenDivisor = 10
)

// next returns the first request for which a server has room, or nil.
func (q *queue) next() *Ticket {
	best := q.main.first()
	if best != nil && q.anyWithRoom(best) == nil {
		best = nil
	}
	for _, s := range q.usable {
		if t := s.line.first(); t != nil && q.hasRoom(s, t) && (best == nil || t.before(best)) {
			best = t
		}
	}
	if t := q.outOfPatience(best); t != nil {
		t.home, t.Prompt = nil, nil
		return t
	}
	return best
}

// outOfPatience returns a request that gives up the server with its prompt, and takes a slot that would otherwise go to the
// rival, or stay empty if that is nil. While equals can use the slot, moving would only lose a cache.
func (q *queue) outOfPatience(rival *Ticket) (first *Ticket) {
	for _, s := range q.usable {
		t := s.line.first()
		if t == nil || t.onlyHome || q.hasRoom(s, t) || rival != nil && !t.outranks(rival) {
			continue
		}
		patience := min(time.Duration(t.size)*patiencePerByte, maxPatience)
		if rival != nil {
			patience /= overtakenDivisor
		}
		if time.Since(t.turn) >= patience && (first == nil || t.before(first)) {
			first = t
		}
	}
	if first == nil || q.anyWithRoom(first) == nil {
		return nil
	}
	return first
}

// anyWithRoom returns nil if all servers are full for a request.
func (q *queue) anyWithRoom(t *Ticket) *server {
	for _, s := range q.usable {
		if q.hasRoom(s, t) {
			return s
		}
	}
	return nil
}

// place gives a request whose turn it is a slot, or a place in the line of its server.
func (q *queue) place(t *Ticket) {
	if t.home == nil || t.home.slots.all == 0 {
		t.home = q.choose(t)
	}
	if q.begins(t, t.home) {
		q.admit(t, t.home)
		return
	}
	t.leaveLine()
	t.home.line.add(t)
	t.turn = time.Now()
}

// admitAnywhere reports whether a request can begin after all. It may have waited only to see whether the servers stay, or for
// the one with its prompt, and neither is worth a refusal.
func (q *queue) admitAnywhere(t *Ticket) bool {
	var s *server
	if q.survey(); t.Slot && len(q.usable) > 0 {
		if q.anyWithRoom(t) == nil {
			return false
		}
		t.Prompt = nil
		if s = q.choose(t); !q.begins(t, s) {
			return false
		}
	}
	q.admit(t, s)
	return true
}

// choose returns the server for a request for which some server has room.
func (q *queue) choose(t *Ticket) *server {
	// The picker tolerates an imbalance in proportion to the load. The backlog keeps it from moving conversations sooner
	// than without a queue.
	backlog := q.waiting / len(q.usable)
	id, only := q.Servers.Choose(t.Affinity, func(id uint64) (int, bool) {
		if s := q.servers[id]; s != nil {
			return s.used.all + s.line.requests + backlog, !q.hasRoom(s, t)
		}
		return 0, true
	})
	if t.onlyHome = only; id == 0 {
		return q.anyWithRoom(t)
	}
	return q.server(id)
}

// begins reports whether a request goes to the server that was chosen for it now. One that is not usable has no line.
func (q *queue) begins(t *Ticket, s *server) bool { return s.slots.all == 0 || q.hasRoom(s, t) }

// dissolveLines returns the requests in the lines of servers to their places in the main one, so that they are placed anew.
func (q *queue) dissolveLines() {
	if q.main.requests+q.slotless.requests == q.waiting {
		return
	}
	for t := range q.clients.waiting {
		if t.Slot {
			t.leaveLine()
		}
	}
	for t := range q.clients.waiting {
		if t.home = nil; t.Slot {
			q.main.add(t)
		}
	}
}
