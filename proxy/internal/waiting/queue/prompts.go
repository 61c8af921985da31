package queue

import (
	"container/heap"
	"math"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/load"
)

// An engine that is busy processing prompts can have free slots and still make each request wait for all earlier
// prompts. Each server therefore also has a prompt window, which limits the prompts that the server has received but
// not started. The server takes no request while its window is full. Package load maintains the windows.
//
// While a window is full, the next client within a priority is the one with the fewest prompt bytes processed. Ordering
// clients by slots would starve a chat application that competes with a job, because the chat application occupies many
// slots while it generates responses and the job occupies few.

// fullUpTo returns the highest priority for which a server's prompt window is full, or load.NoPriority. It checks a
// decode server's own window too, because that server processes the prompts of requests that a prefill-decode pair
// cannot serve.
func (all *slots) fullUpTo(s *server) int {
	return max(all.promptServerFor(s).FullUpTo(), s.FullUpTo())
}

// promptServerFor returns the server whose prompt window a request counts toward when it gets its slots on s. With
// prefill and decode, the request picks its prefill server later. Until then, it counts toward the prefill server whose
// window is least full.
func (all *slots) promptServerFor(s *server) *load.Server {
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

// windowWait estimates how long a server with a full prompt window needs to process the prompts of the requests that
// wait for it. Such a server has free slots. If only the wait for a slot counted, the wait for this server would look
// short, and later requests would overtake its waiting requests on other servers.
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

// chargePrompt adds the prompt of a request that has just started to the server's window. While any window is full, it
// also charges the prompt to the request's client.
func (q *queue) chargePrompt(t *Ticket, s *server) {
	size := q.uncachedAt(t, s)
	t.work.AddUnread(q.slots.promptServerFor(s), size)
	q.promptsAreScarce = q.promptsAreScarce || q.slots.fullUpTo(s) != load.NoPriority
	if q.promptsAreScarce {
		q.clients.charge(t.client, size)
	}
}

// reviewWindows checks which servers' prompt windows are full, and tells package load which priorities are waiting for
// space in them. Once no window is full, it resets the prompt bytes that count against each client. It must be called
// after each attempt to admit waiting requests.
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

// charge adds size bytes of processed prompt to a client's total.
func (all *clients) charge(c *client, size int) {
	// The starting value for new clients also rises with each charge. Otherwise a steady stream of new clients would
	// stay ahead of a client that has been served once.
	all.promptBytesLevel[c.priority] = max(all.promptBytesLevel[c.priority], c.promptBytes) + size/(all.active+1)
	c.promptBytes += size
	c.reorder()
}

// forgetCharges resets every client's prompt bytes, so that clients are ordered by their slots again.
func (all *clients) forgetCharges() {
	clear(all.promptBytesLevel)
	lines := map[*line]bool{}
	for _, c := range all.byKey {
		c.promptBytes = 0
		for _, b := range c.backlogs {
			lines[b.line] = true
		}
	}
	for l := range lines {
		heap.Init(&l.backlogs)
	}
}
