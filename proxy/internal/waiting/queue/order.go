package queue

import (
	"cmp"
	"container/heap"
	"container/list"
	"slices"
	"time"
)

// before reports whether t should be served before other.
func (t *Ticket) before(other *Ticket) bool {
	if t.client == other.client && t.client.isNewestFirst() {
		return byFreshness(t, other) > 0
	}
	return cmp.Or(t.client.compare(other.client), byDueTime(t, other)) < 0
}

func byArrival(a, b *Ticket) int { return cmp.Compare(a.arrival, b.arrival) }

func byDueTime(a, b *Ticket) int { return cmp.Or(a.due.Compare(b.due), byArrival(a, b)) }

// byFreshness compares two requests of a client whose newest request is served first. Even in that order, a long prompt
// must let shorter prompts go first. It is therefore treated as if it had arrived earlier, which moves it back.
func byFreshness(a, b *Ticket) int {
	return cmp.Or(a.freshness().Compare(b.freshness()), byArrival(a, b))
}

func (t *Ticket) freshness() time.Time {
	arrived := t.due.Add(-t.yields)
	return arrived.Add(-t.yields)
}

// isWellBefore reports whether t is ahead of the other Ticket by more than chance. It compares three things in order. t
// is ahead if it has a higher priority, if its client has had fewer prompt bytes processed while prompt windows are
// full, or if its client occupies at least two fewer slots.
func (t *Ticket) isWellBefore(other *Ticket) bool {
	return cmp.Or(
		cmp.Compare(other.Priority, t.Priority),
		cmp.Compare(t.client.promptBytes, other.client.promptBytes),
		cmp.Compare(t.client.slots+1, other.client.slots),
	) < 0
}

// earlier returns whichever request should be served first. Either argument can be nil.
func earlier(a, b *Ticket) *Ticket {
	if a == nil || b != nil && b.before(a) {
		return b
	}
	return a
}

// line is a set of waiting requests, kept in the order in which they will be served.
type line struct {
	backlogs  ranking[*backlog]
	sequences int
	// uncached is the total uncached prompt size of the requests in this line, in bytes. It is meaningful only if these
	// requests wait for one particular server.
	uncached int
}

// backlog holds the requests of one client in one line, sorted by byDueTime.
type backlog struct {
	line    *line
	client  *client
	tickets list.List
	rank
}

// Before reports whether b's first request should be served before other's first request.
func (b *backlog) Before(other *backlog) bool {
	return ticketOf(b.tickets.Front()).before(ticketOf(other.tickets.Front()))
}

func (l *line) isEmpty() bool { return len(l.backlogs) == 0 }

// first returns the next request to serve, or nil if the line is empty.
func (l *line) first() *Ticket {
	if l.isEmpty() {
		return nil
	}
	b := l.backlogs[0]
	if b.client.isNewestFirst() {
		return b.freshest()
	}
	return ticketOf(b.tickets.Front())
}

// freshest returns the request to serve first in newest-first order. The search can stop early, because a request's
// freshness is never later than its due time.
func (b *backlog) freshest() *Ticket {
	best := ticketOf(b.tickets.Back())
	for e := b.tickets.Back().Prev(); e != nil && ticketOf(e).due.After(best.freshness()); e = e.Prev() {
		if t := ticketOf(e); byFreshness(t, best) > 0 {
			best = t
		}
	}
	return best
}

func (l *line) add(t *Ticket) {
	l.sequences += t.Sequences
	l.uncached += t.uncached
	c := t.client
	if i := slices.IndexFunc(c.backlogs, func(b *backlog) bool { return b.line == l }); i >= 0 {
		t.backlog = c.backlogs[i]
		t.inBacklog = insert(&t.backlog.tickets, t, byDueTime)
		heap.Fix(&l.backlogs, t.backlog.index)
		return
	}
	t.backlog = &backlog{line: l, client: c}
	t.inBacklog = t.backlog.tickets.PushBack(t)
	c.backlogs = append(c.backlogs, t.backlog)
	heap.Push(&l.backlogs, t.backlog)
}

// leaveLine removes a request from its line of waiting requests, and releases any slots that a server was saving for
// it.
func (t *Ticket) leaveLine() {
	if t.chosen != nil && t.chosen.keptFor == t {
		t.chosen.keptFor = nil
	}
	b := t.backlog
	b.line.sequences -= t.Sequences
	b.line.uncached -= t.uncached
	if b.tickets.Len() > 1 {
		b.tickets.Remove(t.inBacklog)
		heap.Fix(&b.line.backlogs, b.index)
	} else {
		heap.Remove(&b.line.backlogs, b.index)
		t.client.backlogs = slices.DeleteFunc(t.client.backlogs, func(other *backlog) bool { return other == b })
	}
	t.backlog, t.inBacklog = nil, nil
}

func ticketOf(e *list.Element) *Ticket { return e.Value.(*Ticket) }

// insert adds t to a sorted list. It searches from both ends, since a request is nearly always among the newest or the
// oldest.
func insert(tickets *list.List, t *Ticket, compare func(a, b *Ticket) int) *list.Element {
	for front, back := tickets.Front(), tickets.Back(); front != nil; front, back = front.Next(), back.Prev() {
		if compare(ticketOf(back), t) < 0 {
			return tickets.InsertAfter(t, back)
		}
		if compare(t, ticketOf(front)) < 0 {
			return tickets.InsertBefore(t, front)
		}
	}
	return tickets.PushBack(t)
}
