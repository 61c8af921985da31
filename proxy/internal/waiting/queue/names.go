package queue

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
)

// During a rollout, only some servers may know a request's model name. Such requests wait separately from the others
// (see the line type), so that they do not block requests for which another server has capacity.

// restriction is the key of a line (a list of waiting requests) for requests that only some servers can serve. It
// consists of those servers, and whether the requests need a slot.
type restriction struct {
	servers *modelrenames.Subset
	slot    bool
}

// lineFor returns the waiting line that a request belongs in, for a request that is not waiting for a particular
// server.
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

// serversFor returns the servers that know a request's model name, or nil if there is no restriction. It also returns
// nil for a pinned request, which has no choice of server.
func (q *queue) serversFor(t *Ticket) *modelrenames.Subset {
	if t.Pinned != 0 {
		return nil
	}
	return q.Names.Servers(t.Name)
}

// isScaledToZeroFor reports whether a request has to wait for a cold start. Servers that do not know the request's
// model name do not count as running.
func (q *queue) isScaledToZeroFor(t *Ticket) bool {
	return q.isScaledToZero() || q.ScaleToZero.Model != "" && t.servers != nil && !t.servers.Ready
}

// regroup reassigns each waiting request to a waiting line. It is called when the model names that the backend's
// servers know (q.Names) have changed, because a request's line depends on which servers can serve it.
func (q *queue) regroup() {
	q.restricted = nil
	for t := range q.clients.waiting {
		wasScaledToZero := t.servers != nil && q.isScaledToZeroFor(t)
		t.leaveLine()
		t.servers, t.chosen, t.tied = q.serversFor(t), nil, false
		t.work.RestrictTo(q.Names.Restriction(t.Name))
		q.lineFor(t).add(t)
		if wasScaledToZero && !q.isScaledToZeroFor(t) {
			t.activatedAt = time.Now()
		}
		t.setAlarm()
	}
}

// canUse reports whether a server knows the request's model name.
func (t *Ticket) canUse(s *server) bool { return t.servers.Has(s.Address()) }
