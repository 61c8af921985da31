package queue

import (
	"cmp"
	"container/heap"
	"container/list"
	"maps"
	"slices"
	"time"
)

// maxIdleClients is how many clients without requests a queue can remember, in addition to an allowance that grows with
// the active clients. Beyond that, the queue forgets all idle clients and their past usage.
const maxIdleClients = 1024

type clientKey struct {
	name     string
	priority int
}

// client tracks the requests and the past usage of one client at one priority, for fair queuing.
type client struct {
	clientKey
	// The slots field is how many slots the client occupies now. The service field is the slot-seconds that its
	// finished requests have used.
	slots   int
	service float64
	// promptBytes is the uncached size of the client's prompts that were admitted while prompt processing was the
	// bottleneck. See prompts.go.
	promptBytes int
	// waiting lists the client's waiting tickets in order of arrival. backlogs groups the same tickets by the line that
	// they wait in. bytes is the memory that these tickets use.
	waiting  list.List
	backlogs []*backlog
	bytes    int64
	impatience
	rank
}

func (c *client) isIdle() bool { return c.slots == 0 && c.waiting.Len() == 0 }

func (c *client) newest() *Ticket { return ticketOf(c.waiting.Back()) }

// compare returns a negative number if c should be served before other.
func (c *client) compare(other *client) int {
	return cmp.Or(
		cmp.Compare(other.priority, c.priority),
		cmp.Compare(c.promptBytes, other.promptBytes),
		cmp.Compare(c.slots, other.slots),
		cmp.Compare(c.service, other.service),
	)
}

// Before reports whether c's requests should be rejected before other's. A lower priority goes first, then the client
// with more waiting requests.
func (c *client) Before(other *client) bool {
	return cmp.Or(
		cmp.Compare(c.priority, other.priority),
		cmp.Compare(other.waiting.Len(), c.waiting.Len()),
		cmp.Compare(other.newest().arrival, c.newest().arrival),
	) < 0
}

// reorder updates the client's position in each line. It must be called after a change to slots, service or
// promptBytes.
func (c *client) reorder() {
	for _, b := range c.backlogs {
		heap.Fix(&b.line.backlogs, b.index)
	}
}

// clients tracks how much service each client of a queue has received, so that the queue can treat them fairly.
type clients struct {
	byKey map[clientKey]*client
	// active is the number of clients with running or waiting requests.
	active int
	// level holds, for each priority, the client.service (used slot-seconds) of the clients that are currently being
	// served. A new or returning client starts at this level. The level never decreases.
	level map[int]float64
	// promptBytesLevel is the starting value of client.promptBytes for new and returning clients, by priority.
	promptBytesLevel map[int]int
	// backlogged is a heap of the clients that have waiting requests. The client whose requests are rejected first is
	// on top.
	backlogged ranking[*client]
}

// waiting iterates over all waiting requests, client by client, and in order of arrival within a client.
func (all *clients) waiting(yield func(*Ticket) bool) {
	for _, c := range all.backlogged {
		for e := c.waiting.Front(); e != nil; e = e.Next() {
			if !yield(ticketOf(e)) {
				return
			}
		}
	}
}

// withMostRequests returns the client with the most waiting requests among the lowest-priority waiting clients.
func (all *clients) withMostRequests() *client { return all.backlogged[0] }

// withMostBytes returns the client whose waiting requests use the most memory among the lowest-priority waiting
// clients.
func (all *clients) withMostBytes() *client {
	return slices.MaxFunc(all.backlogged, func(a, b *client) int {
		return cmp.Or(
			cmp.Compare(b.priority, a.priority),
			cmp.Compare(a.bytes, b.bytes),
			cmp.Compare(a.newest().arrival, b.newest().arrival),
		)
	})
}

// join returns the client of a request, and creates it if necessary. The caller must then start or queue the request.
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
		c.promptBytes = max(c.promptBytes, all.promptBytesLevel[c.priority])
	}
	return c
}

// leave must be called when one of a client's requests ends. An idle client is remembered while other clients are
// waiting. Otherwise the client could reset its past usage (the service field) by having no request for a moment.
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
		// Raise the level of service at which new clients start. Otherwise a steady stream of new clients would stay
		// ahead of a client that has been served once.
		all.level[c.priority] += service / float64(all.active)
	}
}
