package queue

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
)

// During a rollout, only some servers may know the model of a request. Such requests wait in lines of their own, so that they
// do not hold up those for which another server has room.

// restriction is what the requests of such a line have in common.
type restriction struct {
	servers *modelrenames.Subset
	slot    bool
}

// lineFor returns the line of a request that waits for no particular server.
func (q *queue) lineFor(t *Ticket) *line {
	switch {
	case t.buffering == behindLongPrompts:
		return &q.buffer.long
	case t.buffering == behindHigherPriority:
		return &q.buffer.short
	case t.servers == nil && t.Slot:
		return &q.main
	case t.servers == nil:
		return &q.slotless
	}
	key := restriction{t.servers, t.Slot}
	if q.restricted[key] == nil {
		if q.restricted == nil {
			q.restricted = map[restriction]*line{}
		}
		q.restricted[key] = &line{}
	}
	return q.restricted[key]
}

// serversFor returns the servers that can answer a request. One that is pinned has no choice.
func (q *queue) serversFor(t *Ticket) *modelrenames.Subset {
	if t.Pinned != 0 {
		return nil
	}
	return q.Names.Servers(t.Name)
}

// isAsleepFor reports whether a request waits for its model to wake. The servers that do not know its name do not count.
func (q *queue) isAsleepFor(t *Ticket) bool {
	return q.isAsleep() || q.ScaleToZero.Model != "" && t.servers != nil && !t.servers.Ready
}

// regroup puts the waiting requests into the lines for the Names that the backend has now.
func (q *queue) regroup() {
	q.restricted = nil
	for t := range q.clients.waiting {
		wasAsleep := t.servers != nil && q.isAsleepFor(t)
		t.leaveLine()
		t.servers, t.chosen, t.tied = q.serversFor(t), nil, false
		t.work.RestrictTo(q.Names.Restriction(t.Name))
		q.lineFor(t).add(t)
		if wasAsleep && !q.isAsleepFor(t) {
			t.woke = time.Now()
		}
		t.setAlarm()
	}
}

// canUse reports whether a server knows the model of the request.
func (t *Ticket) canUse(s *server) bool { return t.servers.Has(s.Address()) }
