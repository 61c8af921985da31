package queue

import "time"

// When clients time out and retry, their oldest requests are about to be canceled. Serving those requests wastes slots,
// and the retries keep the queue long forever. So while a client gives up on most of its long waits, its newest
// requests go first.
//
// One client can be many users behind one key or address. A user who presses Stop, or an editor that cancels its
// completions, must not affect the others. So only long waits count: a wait is short if another request of the client
// has been waiting more than twice as long.
const (
	// giveUpsToReverse determines when a client's requests start to be served newest first. The client's recently
	// canceled long waits must outnumber its successful long waits by this margin.
	giveUpsToReverse = 5
	// successesToRestore is how many consecutive successes return a client to oldest-first order. It is high because
	// newest-first order itself lets most requests succeed, long before the overload has ended.
	successesToRestore = 32
)

// impatience tracks how often a client gives up on its waiting requests, which determines whether they are served
// newest first.
type impatience struct {
	// giveUps is the number of canceled long waits minus the number of successful long waits. It is capped so that the
	// past is soon forgotten. successes counts the successful requests since the last canceled long wait.
	giveUps, successes int
	// patience is how long the client waited in its last canceled long wait. It is 0 unless the client's requests are
	// served newest first.
	patience time.Duration
	// steppedBack is true if stepBack has moved the client behind others since it last got a slot.
	steppedBack bool
}

// isNewestFirst reports whether the client's requests are currently served newest first. That order also ends when the
// client has no waiting requests, or when one of them has waited more than twice the client's patience. It therefore
// needs no timer, and cannot starve a request.
func (c *client) isNewestFirst() bool { return c.patience > 0 && c.isLongWait(c.patience) }

func (c *client) isLongWait(d time.Duration) bool {
	if c.waiting.Len() == 0 {
		return true
	}
	oldest := ticketOf(c.waiting.Front())
	return oldest.waited+time.Since(oldest.since) <= 2*d
}

// noteGivingUp records that the client canceled a request after the given time, which can switch the client to
// newest-first order. mayReverse is false if Queues.OldestFirst is set.
func (c *client) noteGivingUp(after time.Duration, mayReverse bool) {
	c.stepBack(after)
	if !c.isLongWait(after) {
		return
	}
	c.giveUps, c.successes = min(c.giveUps+1, 2*giveUpsToReverse), 0
	if c.waiting.Len() > 0 && c.giveUps >= giveUpsToReverse && mayReverse {
		c.patience = after
	}
}

// noteSuccess records that a request got its slots before its client gave up, after waiting for the given time.
func (c *client) noteSuccess(waited time.Duration) {
	if c.isLongWait(waited) {
		c.giveUps = max(0, c.giveUps-1)
	}
	c.successes++
	// If the backlog is short, return to oldest-first order early, because that backlog would have been served by now.
	// Its oldest requests would be canceled only because of the newest-first order, and those cancellations would keep
	// that order in place.
	if c.successes >= min(successesToRestore, c.waiting.Len()) {
		c.patience = 0
	}
}

// stepBack lets other clients go ahead of a client that has canceled its only request, and so has no newer request to
// serve first. With many such clients, their retries would keep the queue so long that new requests are canceled too.
// The canceled request's time is therefore added to c.service, as if the request had used a slot. That puts new clients
// ahead of the retry. The time is added only once until the client gets a slot, because otherwise an impatient client
// would never be served.
func (c *client) stepBack(after time.Duration) {
	if c.isIdle() && !c.steppedBack {
		c.service += after.Seconds()
		c.steppedBack = true
	}
}
