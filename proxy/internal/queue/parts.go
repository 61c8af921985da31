package queue

import (
	"slices"
	"time"
)

// nextPartTime is how long the queue expects the next part of a list. It comes within microseconds, unless its client has left
// or does not read.
const nextPartTime = 50 * time.Millisecond

// nextParts are the parts of lists that are about to enter a queue. A list sends a part only when the last one has ended. In that
// gap a lower priority would take its slots, and the list would have to wait for them after each part.
type nextParts []nextPart

type nextPart struct {
	client clientKey
	until  time.Time
}

// expectAfter notes the part that follows a request which has just ended, if there is one.
func (all *nextParts) expectAfter(t *Ticket) {
	if t.LaterSequences == 0 {
		return
	}
	now := time.Now()
	*all = slices.DeleteFunc(*all, func(p nextPart) bool { return !now.Before(p.until) })
	*all = append(*all, nextPart{client: t.client.clientKey, until: now.Add(nextPartTime)})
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
