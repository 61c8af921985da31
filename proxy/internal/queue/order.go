package queue

import (
	"cmp"
	"container/heap"
	"container/list"
	"maps"
	"slices"
)

// maxIdleClients is for how many clients without requests the service is remembered.
const maxIdleClients = 1024

type clientKey struct {
	name     string
	priority int
}

// client has the requests of one client with one priority.
type client struct {
	clientKey
	// running is the number of its slots, and service the seconds for which its ended requests have held one.
	running int
	service float64
	// waiting has its tickets in the order of arrival, and backlogs the same by line.
	waiting  list.List
	backlogs []*backlog
	// bytes is the memory of those.
	bytes int64
	rank
}

func (c *client) isIdle() bool { return c.running == 0 && c.waiting.Len() == 0 }

func (c *client) newest() *Ticket { return c.waiting.Back().Value.(*Ticket) }

// Before orders the clients whose requests are refused first.
func (c *client) Before(other *client) bool {
	return cmp.Or(
		cmp.Compare(c.priority, other.priority),
		cmp.Compare(other.waiting.Len(), c.waiting.Len()),
		cmp.Compare(other.newest().arrival, c.newest().arrival),
	) < 0
}

// reorder must follow a change of running or service.
func (c *client) reorder() {
	for _, b := range c.backlogs {
		heap.Fix(&b.line.backlogs, b.index)
	}
}

// backlog has the requests of a client in a line.
type backlog struct {
	line    *line
	tickets list.List
	rank
}

func (b *backlog) first() *Ticket { return b.tickets.Front().Value.(*Ticket) }

func (b *backlog) Before(other *backlog) bool { return b.first().before(other.first()) }

// before is the order in which requests are served.
func (t *Ticket) before(other *Ticket) bool {
	return cmp.Or(
		cmp.Compare(other.Priority, t.Priority),
		cmp.Compare(t.client.running, other.client.running),
		cmp.Compare(t.client.service, other.client.service),
		cmp.Compare(t.arrival, other.arrival),
	) < 0
}

// outranks is before by a margin that is more than chance.
func (t *Ticket) outranks(other *Ticket) bool {
	return cmp.Or(cmp.Compare(other.Priority, t.Priority), cmp.Compare(t.client.running+1, other.client.running)) < 0
}

// line has waiting requests in the order in which they are served.
type line struct {
	backlogs ranking[*backlog]
	requests int
}

// first returns nil if the line is empty.
func (l *line) first() *Ticket {
	if l.requests == 0 {
		return nil
	}
	return l.backlogs[0].first()
}

func (l *line) add(t *Ticket) {
	l.requests++
	if i := slices.IndexFunc(t.client.backlogs, func(b *backlog) bool { return b.line == l }); i >= 0 {
		t.backlog = t.client.backlogs[i]
		t.inBacklog = t.backlog.tickets.PushBack(t)
		return
	}
	t.backlog = &backlog{line: l}
	t.inBacklog, t.client.backlogs = t.backlog.tickets.PushBack(t), append(t.client.backlogs, t.backlog)
	heap.Push(&l.backlogs, t.backlog)
}

func (t *Ticket) leaveLine() {
	b := t.backlog
	b.line.requests--
	if b.tickets.Len() > 1 {
		b.tickets.Remove(t.inBacklog)
		heap.Fix(&b.line.backlogs, b.index)
	} else {
		heap.Remove(&b.line.backlogs, b.index)
		t.client.backlogs = slices.DeleteFunc(t.client.backlogs, func(other *backlog) bool { return other == b })
	}
	t.backlog, t.inBacklog = nil, nil
}

// clients keeps the service of the clients of a queue.
type clients struct {
	byKey map[clientKey]*client
	// active is the number of those with requests.
	active int
	// level has for each priority the service of the clients that are being served. It never falls.
	level map[int]float64
	// dispensable has the clients with waiting requests.
	dispensable ranking[*client]
}

// waiting yields the requests of each client in the order of arrival.
func (all *clients) waiting(yield func(*Ticket) bool) {
	for _, c := range all.dispensable {
		for e := c.waiting.Front(); e != nil; e = e.Next() {
			if !yield(e.Value.(*Ticket)) {
				return
			}
		}
	}
}

// join returns the client of a request, which must then run or wait.
func (all *clients) join(r *Request) *client {
	key := clientKey{r.Client, r.Priority}
	c := all.byKey[key]
	if c == nil {
		if len(all.byKey) > 2*all.active+maxIdleClients {
			maps.DeleteFunc(all.byKey, func(_ clientKey, c *client) bool { return c.isIdle() })
		}
		c = &client{clientKey: key}
		all.byKey[key] = c
	}
	if c.isIdle() {
		all.active++
	}
	if c.waiting.Len() == 0 {
		c.service = max(c.service, all.level[c.priority])
	}
	return c
}

func (all *clients) addWaiting(t *Ticket) {
	c := t.client
	c.bytes += t.size
	if t.inClient = c.waiting.PushBack(t); c.waiting.Len() == 1 {
		heap.Push(&all.dispensable, c)
	} else {
		heap.Fix(&all.dispensable, c.index)
	}
}

func (all *clients) removeWaiting(t *Ticket) {
	c := t.client
	if c.bytes -= t.size; c.waiting.Len() == 1 {
		heap.Remove(&all.dispensable, c.index)
	}
	if c.waiting.Remove(t.inClient); c.waiting.Len() > 0 {
		heap.Fix(&all.dispensable, c.index)
	}
}

func (all *clients) start(c *client) {
	c.running++
	all.level[c.priority] = max(all.level[c.priority], c.service)
	c.reorder()
}

func (all *clients) finish(c *client, seconds float64) {
	c.running, c.service = c.running-1, c.service+seconds
	c.reorder()
	if c.isIdle() {
		// Otherwise a stream of new clients would stay ahead of one that has been served once.
		all.level[c.priority] += seconds / float64(all.active)
	}
}

// part follows the end of a request. While others wait, a client cannot shed its service by having no request for a moment.
func (all *clients) part(c *client) {
	if !c.isIdle() {
		return
	}
	if all.active--; len(all.dispensable) == 0 {
		delete(all.byKey, c.clientKey)
	}
}
