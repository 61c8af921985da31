package queue

import (
	"maps"

	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// Servers knows the health of the servers of a backend, and balances their load. A server's ID is the hash of its address.
type Servers interface {
	// Usable calls yield for each server that should get requests now. One on trial has failed, and gets only one.
	Usable(yield func(id uint64, onTrial bool))
	// Choose returns the server for a request. It is a full one only for the sake of the Affinity, and 0 if any will do.
	// load has the requests that a server runs or that wait for it.
	Choose(a Affinity, load func(id uint64) (requests int, full bool)) (id uint64, only bool)
}

// Affinity is what can tie a request to a server.
type Affinity struct {
	// Pinned and Session are IDs of servers, and Key is that of consistent hashing. With them, only one server will do.
	Pinned, Session, Key uint64
	// Prompt is worth a short wait.
	Prompt *prefix.Prompt
}

// oneServer is the Servers of a limit.
type oneServer struct{}

func (oneServer) Usable(yield func(uint64, bool)) { yield(1, false) }

func (oneServer) Choose(Affinity, func(uint64) (int, bool)) (id uint64, only bool) { return 1, true }

// count is a number of slots: all of them, and those of the priorities that cannot use the reserve.
type count struct{ all, unreserved int }

func (c *count) add(other count) {
	c.all, c.unreserved = c.all+other.all, c.unreserved+other.unreserved
}

// leaves reports whether another request fits into slots, of which c are used.
func (c count) leaves(slots count, mayUseReserve bool) bool {
	return c.all < slots.all && (mayUseReserve || c.unreserved < slots.unreserved)
}

// server exists while it is usable or has requests.
type server struct {
	id      uint64
	onTrial bool
	// slots is zero while it is not usable.
	slots, used count
	// line has the requests that wait for just this server.
	line line
}

func (q *queue) server(id uint64) *server {
	s := q.servers[id]
	if s == nil {
		s = &server{id: id}
		q.servers[id] = s
	}
	return s
}

// survey finds the usable servers and their slots. Requests on other servers, such as one that hangs, take none of them.
func (q *queue) survey() {
	last := q.usableHash
	for _, s := range q.usable {
		s.slots = count{}
	}
	q.usable, q.usableHash, q.slots, q.used = q.usable[:0], 0, count{}, count{}
	if q.Queue.RequestsPerServer > 0 && !q.isAsleep() {
		q.divideSlots()
	}
	if q.usableHash != last {
		q.dissolveLines()
	}
	if len(q.servers) > len(q.usable) {
		maps.DeleteFunc(q.servers, func(_ uint64, s *server) bool { return s.slots.all == 0 && s.used.all == 0 })
	}
}

func (q *queue) divideSlots() {
	q.Servers.Usable(func(id uint64, onTrial bool) {
		if s := q.server(id); s.slots.all == 0 { // It can be listed twice.
			s.slots.all, s.onTrial = 1, onTrial
			q.usable, q.usableHash = append(q.usable, s), q.usableHash+affinity.Score(0, id)
			q.used.add(s.used)
		}
	})
	// The other data planes report their requests on all servers together.
	share := q.Share(q.Queue.RequestsPerServer * len(q.usable))
	for _, s := range q.usable {
		if !s.onTrial {
			s.slots.all = (share + len(q.usable) - 1) / len(q.usable)
		}
		q.slots.all += s.slots.all
	}
	// The reserve is rounded up, and spread evenly, so that a conversation finds it on the server that has its prompt.
	q.slots.unreserved = q.slots.all
	if reserved := q.Queue.ReservedPercent; reserved > 0 {
		q.slots.unreserved = max(1, min(share, q.slots.all)*(100-reserved)/100)
	}
	for _, s := range q.usable {
		s.slots.unreserved = (s.slots.all*q.slots.unreserved + q.slots.all - 1) / q.slots.all
	}
}

// hasRoom reports whether a request can begin on a server, as of the last survey. The sum counts too, since retries can
// overfill a server: one that fails at once would otherwise move the whole queue to the others.
func (q *queue) hasRoom(s *server, t *Ticket) bool {
	reserve := q.mayUseReserve(t)
	return s.used.leaves(s.slots, reserve) && q.used.leaves(q.slots, reserve) || reserve && !s.onTrial && q.mayGoAhead(t)
}

// mayGoAhead lets one request beyond the slots wait in an engine, if it is the only one of its client and waits behind a flood.
// There it gets the next slot of any data plane, which is sooner while this one has fewer slots in all than one server.
func (q *queue) mayGoAhead(t *Ticket) bool {
	if q.slots.all >= q.Queue.RequestsPerServer || q.used.all > q.slots.all || t.state != waiting {
		return false
	}
	flood, isAlone := q.mostDispensable().client, t.client.running == 0 && t.client.waiting.Len() == 1
	return isAlone && (flood.priority < t.Priority || flood.running > 0)
}

func (q *queue) mayUseReserve(t *Ticket) bool {
	return q.Queue.ReservedPercent == 0 || t.Priority >= q.Queue.ReservedFor
}

// occupy adds n of the slots that a request takes to a server.
func (q *queue) occupy(s *server, t *Ticket, n int) {
	change := count{all: n}
	if t.unreserved {
		change.unreserved = n
	}
	if s.used.add(change); s.slots.all > 0 {
		q.used.add(change)
	}
}
