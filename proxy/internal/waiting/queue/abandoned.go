package queue

// An engine can keep working on a request whose client has disconnected, as it does with a prefill call. That abandoned
// work still counts toward the limit on open requests. Otherwise a client that often cancels, such as a code editor,
// could give the engine unlimited work. But the client no longer has that request open, and cannot tell when the work
// ends. Its next request therefore waits for the slot without timing out.

// holders is the set of requests that occupy a slot under a Limit on open requests.
type holders map[*Ticket]struct{}

func (all *holders) add(t *Ticket) {
	if t.Ended == nil {
		return
	}
	if *all == nil {
		*all = holders{}
	}
	(*all)[t] = struct{}{}
}

func (all holders) abandoned() (n int) {
	for t := range all {
		if isClosed(t.Ended) {
			n++
		}
	}
	return n
}

// waitsForAbandonedWork reports whether a request would get a slot if the servers had finished the requests whose
// clients have disconnected.
func (q *queue) waitsForAbandonedWork(t *Ticket) bool {
	abandonedSlots := q.holders.abandoned()
	for other := range q.clients.waiting {
		if abandonedSlots == 0 {
			break
		}
		if other != t && other.before(t) {
			abandonedSlots--
		}
	}
	return abandonedSlots > 0
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
