package queue

import (
	"slices"
	"time"
)

// nextPartTime is how long the queue expects the next part of a list. It comes within microseconds, unless its client has left
// or does not read.
const nextPartTime = 50 * time.Millisecond

// nextParts are the parts of lists that are about to enter a queue. A list sends a part only when the last one has begun or
// ended. In that gap a lower priority would take the free slots, and the list would have to wait for them.
type nextParts []nextPart

type nextPart struct {
	client clientKey
	// follows is the arrival of the last part.
	follows uint64
	until   time.Time
}

// expectAfter notes the part that follows a request which has just begun or ended, if there is one.
func (all *nextParts) expectAfter(t *Ticket) {
	if t.LaterSequences == 0 {
		return
	}
	now := time.Now()
	*all = slices.DeleteFunc(*all, func(p nextPart) bool { return p.follows == t.arrival || !now.Before(p.until) })
	*all = append(*all, nextPart{client: t.client.clientKey, follows: t.arrival, until: now.Add(nextPartTime)})
}

// arrive takes a request that begins to run or to wait for the part that its client was expected to send.
func (all *nextParts) arrive(t *Ticket) {
	if i := slices.IndexFunc(*all, func(p nextPart) bool { return p.client == t.client.clientKey }); i >= 0 {
		*all = slices.Delete(*all, i, i+1)
	}
}

// comeBefore reports whether a part with a higher priority than that of a request is expected.
func (all *nextParts) comeBefore(t *Ticket, now time.Time) bool {
	return slices.ContainsFunc(*all, func(p nextPart) bool { return p.client.priority > t.Priority && now.Before(p.until) })
}

// HandOnRest says that the list of an admitted part sends its next one, which stands for the later sequences from now on. It can
// be called from any goroutine, and the Ticket can be nil.
func (t *Ticket) HandOnRest() {
	if t == nil {
		return
	}
	t.locked(func() {
		t.LaterSequences = 0
		t.work.DropLaterSequences()
	})
}
