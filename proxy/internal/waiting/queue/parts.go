package queue

import (
	"slices"
	"time"
)

// nextPartTime is how long the queue expects the next part of a list of prompts. The part arrives within microseconds,
// unless its client has disconnected or is not reading.
const nextPartTime = 50 * time.Millisecond

// nextParts tracks the parts of prompt lists that are about to enter a queue. A list sends its next part only when the
// previous part has started or ended. In that gap, lower-priority requests would take the free slots, and the list
// would have to wait for them.
type nextParts []nextPart

type nextPart struct {
	client clientKey
	// follows is the arrival number of the list's previous part.
	follows uint64
	until   time.Time
}

// expectAfter records that another part of a list will follow t, which has just started or ended. It does nothing if t
// has no later parts.
func (all *nextParts) expectAfter(t *Ticket) {
	if t.LaterSequences == 0 {
		return
	}
	now := time.Now()
	*all = slices.DeleteFunc(*all, func(p nextPart) bool { return p.follows == t.arrival || !now.Before(p.until) })
	*all = append(*all, nextPart{client: t.client.clientKey, follows: t.arrival, until: now.Add(nextPartTime)})
}

// arrive stops expecting a part from t's client, on the assumption that t is that part. It is called when t starts to
// run or to wait.
func (all *nextParts) arrive(t *Ticket) {
	if i := slices.IndexFunc(*all, func(p nextPart) bool { return p.client == t.client.clientKey }); i >= 0 {
		*all = slices.Delete(*all, i, i+1)
	}
}

// comeBefore reports whether a part with a higher priority than t is expected.
func (all *nextParts) comeBefore(t *Ticket, now time.Time) bool {
	return slices.ContainsFunc(*all, func(p nextPart) bool { return p.client.priority > t.Priority && now.Before(p.until) })
}

// HandOnRest stops counting a list's remaining sequences under this admitted part, because the next part is being sent
// and accounts for them from now on. It can be called from any goroutine, and does nothing if t is nil.
func (t *Ticket) HandOnRest() {
	if t == nil {
		return
	}
	t.locked(func() {
		t.LaterSequences = 0
		t.work.DropLaterSequences()
	})
}
