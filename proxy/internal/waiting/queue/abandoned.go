package queue

// An engine can go on with a request whose client has left, as it does with a call to prefill. That work keeps its place under
// the limit of open requests, or an editor could give the engine any amount of it. But the client has no such request open,
// and cannot tell when the work ends. So its next request waits for that place, however long it takes.

// holders are the requests that have a place under a limit.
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

// waitsForAbandonedWork reports whether a request would have a place if the abandoned work had ended.
func (q *queue) waitsForAbandonedWork(t *Ticket) bool {
	places := q.holders.abandoned()
	for other := range q.clients.waiting {
		if places == 0 {
			break
		}
		if other != t && other.before(t) {
			places--
		}
	}
	return places > 0
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
