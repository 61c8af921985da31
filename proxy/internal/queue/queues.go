// Package queue lets requests wait in the data plane: for a slot on a server, for a model that wakes, or for a client's own
// limit. A model that sleeps is one without slots.
//
// The next request is one of the highest priority. Within that, the client with the least service goes first: the one that
// holds the fewest slots now, and among those the one that has held slots for the shortest time. Slot time is what a client
// takes from the others, whatever its engine counts as a token. A client that returns starts level with those that are being
// served, so it cannot save up.
//
// The server is picked when it is a request's turn. If that server is full but has the prompt in its cache, the request steps
// into a line for that server, and the next one has its turn. After a short time it takes another server, if that would
// otherwise stay idle or serve a client that should come later.
//
// With 2 slots, Alice sends 40 requests and then Bob one. When one of hers ends, she still holds a slot and he none, so he is
// next. If the queue is full when he comes, her 40th is refused.
//
// The only clock is that of package time, which testing/synctest can simulate.
package queue

import (
	"sync"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Backend is a cluster whose requests can have to wait.
type Backend struct {
	// Queue is zero if the servers take any number of requests.
	Queue balancing.Queue
	// Sleep is zero if its model never sleeps. Ready says that it has a server that is not terminating.
	Sleep demand.Settings
	Ready bool

	Servers Servers
	// Share returns how many of the slots of all servers this data plane may fill.
	Share func(slots int) int
}

func (b *Backend) isAsleep() bool { return b.Sleep.Model != "" && !b.Ready }

// Queues are those of a data plane.
type Queues struct {
	// MaxWaiting limits the requests that wait in all queues, since each takes a connection. 0: no limit.
	MaxWaiting int

	// mu also guards all that belongs to the queues.
	mu sync.Mutex
	// backends are by cluster. A queue of limits exists while it has requests.
	backends, limits map[string]*queue
	// backlogged are the queues in which requests wait, and byModel has the number of those by demand.Settings.Model.
	backlogged map[*queue]struct{}
	byModel    map[string]int

	waiting         int
	bytes, maxBytes int64
	arrivals        uint64
	stopped         bool
}

// New returns Queues whose waiting requests have at most this many bytes.
func New(maxBytes int64) *Queues {
	return &Queues{limits: map[string]*queue{}, backlogged: map[*queue]struct{}{}, byModel: map[string]int{}, maxBytes: maxBytes}
}

// Configure replaces the backends, by cluster. Requests keep their slots and places. Those of other clusters wait no longer.
func (all *Queues) Configure(backends map[string]Backend) {
	all.mu.Lock()
	defer all.mu.Unlock()
	last := all.backends
	all.backends = make(map[string]*queue, len(backends))
	for name, b := range backends {
		q := last[name]
		if q == nil {
			q = newQueue(all)
		}
		all.backends[name] = q
		q.configure(b)
	}
	for name, q := range last {
		if all.backends[name] == nil {
			q.configure(Backend{})
		}
	}
}

// Enter returns the Ticket of a request to a cluster. Unless that is Admitted, the request must Wait.
func (all *Queues) Enter(cluster string, r Request) *Ticket {
	all.mu.Lock()
	defer all.mu.Unlock()
	q := all.backends[cluster]
	if q == nil {
		q = newQueue(all)
	}
	return q.enter(r)
}

// EnterLimit is Enter for a limit of open requests, which is like a backend with one server.
func (all *Queues) EnterLimit(name string, limit balancing.Queue, r Request) *Ticket {
	all.mu.Lock()
	defer all.mu.Unlock()
	q := all.limits[name]
	if q == nil {
		q = newQueue(all)
		all.limits[name], q.onEmpty = q, func() { delete(all.limits, name) }
	}
	if q.Queue != limit {
		q.configure(Backend{Queue: limit, Servers: oneServer{}, Share: func(slots int) int { return slots }})
	}
	return q.enter(r)
}

// Stop refuses the requests that wait, and those that would: the data plane is about to end.
func (all *Queues) Stop() {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.stopped = true
	for q := range all.backlogged {
		for q.waiting > 0 {
			q.refuse(q.mostDispensable(), Stopped)
		}
	}
}

// Usage is the state of a backend with a queue. Slots are those that this data plane may fill.
type Usage struct{ Slots, Used, Waiting int }

// Usage returns it by cluster.
func (all *Queues) Usage() map[string]Usage {
	all.mu.Lock()
	defer all.mu.Unlock()
	usage := map[string]Usage{}
	for name, q := range all.backends {
		if q.Queue.RequestsPerServer > 0 {
			q.survey()
			usage[name] = Usage{q.slots.all, q.used.all, q.waiting}
		}
	}
	return usage
}

// makeRoom refuses requests until the others fit. It takes them from the queue that has the most, so that the flood of one model
// locks out no other. A model that wakes keeps its maxHeldRequests.
func (all *Queues) makeRoom() {
	for all.bytes > all.maxBytes {
		q := all.largest(func(q *queue) int64 { return q.bytes })
		q.refuse(q.bulkiest(), Full)
	}
	if all.MaxWaiting == 0 || all.waiting <= all.MaxWaiting {
		return
	}
	q := all.largest(func(q *queue) int64 {
		if q.isAsleep() {
			return 0
		}
		return int64(q.waiting)
	})
	if q != nil {
		q.refuse(q.mostDispensable(), Full)
	}
}

// largest returns the queue with the greatest size, or nil if that is 0.
func (all *Queues) largest(size func(*queue) int64) (largest *queue) {
	var most int64
	for q := range all.backlogged {
		if n := size(q); n > most {
			largest, most = q, n
		}
	}
	return largest
}
