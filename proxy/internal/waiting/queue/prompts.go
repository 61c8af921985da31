package queue

import (
	"container/heap"
	"math"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/load"
)

// An engine that is busy with prompts has free slots, and still makes each request wait for all earlier ones. So a server also has
// a window of prompts that it has not begun, and takes no request while that window is full. Package load keeps the windows.
//
// While a window is full, the next client of a priority is the one that has had the least read. The order by slots would starve a
// chat, which holds many slots for its answers, beside a job that holds few.

// fullUpTo returns the highest priority for which a server has enough prompts to read, or load.NoPriority. A decode server has
// prompts of its own too, from the requests that a pair cannot serve.
func (all *slots) fullUpTo(s *server) int { return max(all.readerFor(s).FullUpTo(), s.FullUpTo()) }

// readerFor returns the server in whose window a request counts when it gets its slots on s. With prefill and decode, the request
// picks its prefill server later, and counts at the prefill server with the most room until then.
func (all *slots) readerFor(s *server) *load.Server {
	if len(all.prefill) == 0 {
		return s.Server
	}
	best := all.prefill[0]
	for _, other := range all.prefill {
		if best.FullUpTo() == load.NoPriority {
			break
		}
		if other.FullUpTo() < best.FullUpTo() {
			best = other
		}
	}
	return best
}

// uncachedAt returns how many bytes of a request's prompt must be processed if the request gets its slots on a server.
func (q *queue) uncachedAt(t *Ticket, s *server) int {
	if t.wholePrompt == nil {
		return t.TextSize
	}
	return q.Servers.Uncached(s.ID(), t.wholePrompt)
}

// windowWait estimates how long a server with a full window needs for the prompts in its lines. Such a server has free slots, so
// the wait for a slot alone would make its lines look short, and later requests would overtake them on other servers.
func (q *queue) windowWait(s *server, t *Ticket) time.Duration {
	uncached := s.tied.uncached + s.preferring.uncached
	if uncached == 0 || t.Priority > q.slots.fullUpTo(s) {
		return 0
	}
	speed, _ := q.Load.PrefillSpeed(q.prefillRole())
	if speed == 0 {
		return 0
	}
	return time.Duration(float64(uncached) / speed * float64(time.Second))
}

// chargePrompt follows the start of a request on a server.
func (q *queue) chargePrompt(t *Ticket, s *server) {
	size := q.uncachedAt(t, s)
	t.work.AddUnread(q.slots.readerFor(s), size)
	q.promptsAreScarce = q.promptsAreScarce || q.slots.fullUpTo(s) != load.NoPriority
	if q.promptsAreScarce {
		q.clients.charge(t.client, size)
	}
}

// reviewWindows must follow each attempt to admit the waiting requests.
func (q *queue) reviewWindows() {
	if !q.promptsAreScarce && q.waiting == 0 && q.backlogUpTo == load.NoPriority {
		return
	}
	lowest, highest := math.MaxInt, load.NoPriority
	for _, s := range q.slots.servers {
		full := q.slots.fullUpTo(s)
		lowest, highest = min(lowest, full), max(highest, full)
	}
	if q.waiting == 0 || highest == load.NoPriority {
		lowest = load.NoPriority
	}
	if lowest != q.backlogUpTo {
		q.backlogUpTo = lowest
		q.Load.NoteBacklog(lowest)
	}
	if q.promptsAreScarce && highest == load.NoPriority {
		q.clients.forgetCharges()
	}
	q.promptsAreScarce = highest != load.NoPriority
}

// charge notes that a client has had a prompt read.
func (all *clients) charge(c *client, size int) {
	// The level also rises by itself, or a stream of new clients would stay ahead of a client that has been served once.
	all.readLevel[c.priority] = max(all.readLevel[c.priority], c.read) + size/(all.active+1)
	c.read += size
	c.reorder()
}

// forgetCharges returns to the order by slots.
func (all *clients) forgetCharges() {
	clear(all.readLevel)
	lines := map[*line]bool{}
	for _, c := range all.byKey {
		c.read = 0
		for _, b := range c.backlogs {
			lines[b.line] = true
		}
	}
	for l := range lines {
		heap.Init(&l.backlogs)
	}
}
