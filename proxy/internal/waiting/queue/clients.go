package queue

import (
	"cmp"
	"container/heap"
	"container/list"
	"maps"
	"slices"
	"time"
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
	// slots is how many it holds, and service the slot-seconds of its requests that have ended.
	slots   int
	service float64
	// read is the size of the prompts that it has had admitted while prompts were scarce. See prompts.go.
	read int
	// waiting has its tickets in the order of arrival, backlogs has the same by line, and bytes is their memory.
	waiting  list.List
	backlogs []*backlog
	bytes    int64
	impatience
	rank
}

func (c *client) isIdle() bool { return c.slots == 0 && c.waiting.Len() == 0 }

func (c *client) newest() *Ticket { return ticketOf(c.waiting.Back()) }

// compare is negative if c is served before the other client.
func (c *client) compare(other *client) int {
	return cmp.Or(
		cmp.Compare(other.priority, c.priority),
		cmp.Compare(c.read, other.read),
		cmp.Compare(c.slots, other.slots),
		cmp.Compare(c.service, other.service),
	)
}

// Before orders the clients whose requests are refused first.
func (c *client) Before(other *client) bool {
	return cmp.Or(
		cmp.Compare(c.priority, other.priority),
		cmp.Compare(other.waiting.Len(), c.waiting.Len()),
		cmp.Compare(other.newest().arrival, c.newest().arrival),
	) < 0
}

// reorder must follow a change of slots, service or read.
func (c *client) reorder() {
	for _, b := range c.backlogs {
		heap.Fix(&b.line.backlogs, b.index)
	}
}

// clients keeps the service of the clients of a queue.
type clients struct {
	byKey map[clientKey]*client
	// active is the number of clients with requests.
	active int
	// level has for each priority the service of the clients that are being served. It never falls.
	level map[int]float64
	// readLevel is the same for the prompts that they have had read.
	readLevel map[int]int
	// backlogged has the clients with waiting requests.
	backlogged ranking[*client]
}

// waiting yields the requests of each client in the order of arrival.
func (all *clients) waiting(yield func(*Ticket) bool) {
	for _, c := range all.backlogged {
		for e := c.waiting.Front(); e != nil; e = e.Next() {
			if !yield(ticketOf(e)) {
				return
			}
		}
	}
}

// withMostRequests returns the client of the lowest priority that has the most waiting requests.
func (all *clients) withMostRequests() *client { return all.backlogged[0] }

// withMostBytes returns the client of the lowest priority whose waiting requests take the most memory.
func (all *clients) withMostBytes() *client {
	return slices.MaxFunc(all.backlogged, func(a, b *client) int {
		return cmp.Or(
			cmp.Compare(b.priority, a.priority),
			cmp.Compare(a.bytes, b.bytes),
			cmp.Compare(a.newest().arrival, b.newest().arrival),
		)
	})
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
		c.read = max(c.read, all.readLevel[c.priority])
	}
	return c
}

// leave follows the end of a request. While others wait, an idle client is remembered. Otherwise it could shed its service by
// having no request for a moment.
func (all *clients) leave(c *client) {
	if !c.isIdle() {
		return
	}
	all.active--
	if len(all.backlogged) == 0 {
		delete(all.byKey, c.clientKey)
	}
}

func (all *clients) addWaiting(t *Ticket) {
	c := t.client
	c.bytes += t.size
	t.inClient = insert(&c.waiting, t, byArrival)
	if c.waiting.Len() == 1 {
		heap.Push(&all.backlogged, c)
	} else {
		heap.Fix(&all.backlogged, c.index)
	}
}

func (all *clients) removeWaiting(t *Ticket) {
	c := t.client
	c.bytes -= t.size
	if c.waiting.Len() == 1 || !c.isNewestFirst() {
		c.patience = 0
	}
	if c.waiting.Len() > 1 {
		c.waiting.Remove(t.inClient)
		heap.Fix(&all.backlogged, c.index)
		return
	}
	heap.Remove(&all.backlogged, c.index)
	c.waiting.Remove(t.inClient)
}

func (all *clients) start(c *client, slots int) {
	c.slots += slots
	c.steppedBack = false
	all.level[c.priority] = max(all.level[c.priority], c.service)
	c.reorder()
}

func (all *clients) finish(c *client, slots int, held time.Duration) {
	service := float64(slots) * held.Seconds()
	c.slots -= slots
	c.service += service
	c.reorder()
	if c.isIdle() {
		// Otherwise a stream of new clients would stay ahead of one that has been served once.
		all.level[c.priority] += service / float64(all.active)
	}
}
