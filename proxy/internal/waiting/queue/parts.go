package queue

import (
	"errors"
	"slices"
	"time"
)

// nextPartTime is how long the queue expects the next part of a list of prompts. The part arrives within microseconds,
// unless its client has disconnected or is not reading.
const nextPartTime = 50 * time.Millisecond

// ErrShrink asks a prompt list to replace a part with a smaller one. See Request.CanShrink.
var ErrShrink = errors.New("the part needs more slots than are free")

// nextParts tracks the parts of split prompt lists that are about to enter a queue. A list sends its next part only
// when the previous part has started or ended. Without this tracking, lower-priority requests would take the free slots
// before that part arrives, and the list would have to wait for them.
type nextParts []nextPart

type nextPart struct {
	client clientKey
	// follows is the arrival number of the list's previous part.
	follows uint64
	until   time.Time
}

// expectAfter is called when t, a part of a split prompt list, has just started or ended. It records that the list's
// next part will follow, and does nothing if there are no later parts.
func (all *nextParts) expectAfter(t *Ticket) {
	if t.LaterSequences > 0 {
		all.expect(t)
	}
}

func (all *nextParts) expect(t *Ticket) {
	now := time.Now()
	*all = slices.DeleteFunc(*all, func(p nextPart) bool { return p.follows == t.arrival || !now.Before(p.until) })
	*all = append(*all, nextPart{client: t.client.clientKey, follows: t.arrival, until: now.Add(nextPartTime)})
}

// arrive is called when request t starts to run or to wait. If the next part of a prompt list is expected from t's
// client, arrive assumes that t is that part, and stops expecting it.
func (all *nextParts) arrive(t *Ticket) {
	if i := slices.IndexFunc(*all, func(p nextPart) bool { return p.client == t.client.clientKey }); i >= 0 {
		*all = slices.Delete(*all, i, i+1)
	}
}

// comeBefore reports whether the queue expects a part of a prompt list that has a higher priority than t.
func (all *nextParts) comeBefore(t *Ticket, now time.Time) bool {
	return slices.ContainsFunc(*all, func(p nextPart) bool { return p.client.priority > t.Priority && now.Before(p.until) })
}

// shrink ends a part's wait with ErrShrink. For up to nextPartTime, waiting requests with a lower priority cannot take
// the free slots, so that the smaller replacement can use them.
func (q *queue) shrink(t *Ticket) {
	q.nextParts.expect(t)
	t.refusal = ErrShrink
	q.drop(t)
}

// HandOnRest is called on an admitted part of a prompt list when the list's next part is being sent. It stops counting
// the list's remaining sequences under this Ticket, because the next part accounts for them from now on. It can be
// called from any goroutine, and does nothing if t is nil.
func (t *Ticket) HandOnRest() {
	if t == nil {
		return
	}
	t.locked(func() {
		t.LaterSequences = 0
		t.work.DropLaterSequences()
	})
}
