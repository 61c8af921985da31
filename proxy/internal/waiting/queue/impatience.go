package queue

import "time"

// When clients time out and retry, their oldest requests are about to be given up. Serving those wastes the slots, and the
// retries keep the queue long for ever. So while a client gives up most of its long waits, its newest requests go first.
//
// One client can be many people, behind one key or address. Those who press Stop, or an editor that cancels its completions,
// must change nothing for the others. So only long waits count: a wait is short if another request of the client has stayed for
// twice as long.
const (
	// giveUpsToReverse is by how many the long waits that a client has lately given up must outnumber those that were answered.
	giveUpsToReverse = 5
	// answersToRestore is how many answers in a row restore the order. The reversed order itself lets most requests succeed,
	// long before the overload has ended.
	answersToRestore = 32
)

// impatience is what the ends of a client's requests have shown.
type impatience struct {
	// giveUps is by how many its long waits that were given up lead. It has a limit, so that the past is soon forgotten.
	// answers counts those since the last of them.
	giveUps, answers int
	// patience is the length of its last long wait while its order is reversed, and else 0.
	patience time.Duration
	// steppedBack says that it has let others go ahead since it last got a slot.
	steppedBack bool
}

// isNewestFirst reports whether the order of the client's own requests is reversed. That also ends when it has no backlog, or
// one with a request that has proved to be patient. So it needs no timer, and starves nobody.
func (c *client) isNewestFirst() bool { return c.patience > 0 && c.isLongWait(c.patience) }

func (c *client) isLongWait(d time.Duration) bool {
	if c.waiting.Len() == 0 {
		return true
	}
	oldest := ticketOf(c.waiting.Front())
	return oldest.waited+time.Since(oldest.since) <= 2*d
}

// noteGivingUp follows a request that the client has given up after some time. mayReverse is false with
// Queues.OldestFirst.
func (c *client) noteGivingUp(after time.Duration, mayReverse bool) {
	c.stepBack(after)
	if !c.isLongWait(after) {
		return
	}
	c.giveUps, c.answers = min(c.giveUps+1, 2*giveUpsToReverse), 0
	if c.waiting.Len() > 0 && c.giveUps >= giveUpsToReverse && mayReverse {
		c.patience = after
	}
}

// noteAnswer follows a request that has got its slots in time, after some wait.
func (c *client) noteAnswer(waited time.Duration) {
	if c.isLongWait(waited) {
		c.giveUps = max(0, c.giveUps-1)
	}
	c.answers++
	// A short backlog would have been served by now. Its oldest requests would be given up only because of the order, and so keep
	// it reversed.
	if c.answers >= min(answersToRestore, c.waiting.Len()) {
		c.patience = 0
	}
}

// stepBack is for a client that has given up its only request, and so has no newer one to go first. With many such clients,
// their retries would keep the queue so long that the new requests are given up too. So the time of that request counts as
// service, which lets new clients go ahead of the retry. It counts only once, or an impatient client would never be served.
func (c *client) stepBack(after time.Duration) {
	if c.isIdle() && !c.steppedBack {
		c.service += after.Seconds()
		c.steppedBack = true
	}
}
