// Package queue lets requests wait in the data plane: for a slot on a server, for a model that wakes, or for a client's own
// limit. A model that sleeps is one without slots.
//
// The next request is one of the highest priority. Within that, the client with the least service goes first: the one that
// holds the fewest slots now, and among those the one that has held slots for the shortest time. Slot time is what a client
// takes from the others, whatever its engine counts as a token. A client that returns starts level with those that are being
// served, so it cannot save up. While a window is full, the client with the fewest bytes of prompts read goes first (prompts.go).
//
// A client's own requests keep their order, unless the backend sends short prompts first (shortfirst.go).
//
// The server is picked when it is a request's turn. If that server is full but has the prompt in its cache, the request steps
// into a line for that server, and the next one has its turn. After a short time it takes another server, if that would
// otherwise stay idle or serve a client that should come later.
//
// A request takes one slot for each of its sequences, all on one server. If too few are free at its turn, one server keeps
// its slots for the request as they become free, and the other servers go on.
//
// With 2 slots, Alice sends 40 requests and then Bob one. When one of hers ends, she still holds a slot and he none, so he is
// next. If the queue is full when he comes, her 40th is refused.
//
// The only clock is that of package time, which testing/synctest can simulate.
package queue

import (
	"cmp"
	"slices"
	"sync"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// Backend is a cluster whose requests can have to wait.
type Backend struct {
	// Queue is zero if the servers take any number of requests.
	Queue balancing.Queue
	// ScaleToZero is zero if its model never sleeps. Ready says that it has a server that is not terminating.
	ScaleToZero demand.Settings
	Ready       bool
	// ShortPromptsFirst reorders requests by the size of their prompts. HasPrefill says that separate servers process the prompts.
	ShortPromptsFirst, HasPrefill bool

	Servers Servers
	// Names is nil unless the servers differ in their names.
	Names *modelrenames.Directory
	// Load has the records of its work. It stays the same for as long as the cluster exists.
	Load *load.Backend
	// Owner is charged for its waiting requests.
	Owner fairshare.Owner
	// IsDown reports whether all servers are frozen or failing. Optional.
	IsDown func() bool
}

func (b *Backend) isAsleep() bool { return b.ScaleToZero.Model != "" && !b.Ready }

// Queues are all queues of a data plane.
type Queues struct {
	// MaxWaiting limits the requests that wait in all queues, since each takes a connection. 0: no limit.
	MaxWaiting int
	// OldestFirst keeps the order of a client's requests even if it gives up most of them. Tests compare that order with the usual.
	OldestFirst bool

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

// Configure replaces the backends, by cluster. Requests keep their slots and places. Requests to other clusters stop waiting.
func (all *Queues) Configure(backends map[string]Backend) {
	all.mu.Lock()
	defer all.mu.Unlock()
	last := all.backends
	all.backends = make(map[string]*queue, len(backends))
	for name, b := range backends {
		q := last[name]
		if q == nil {
			q = newQueue(all, b)
		}
		all.backends[name] = q
		q.configure(b)
	}
	for name, q := range last {
		if all.backends[name] == nil {
			q.configure(Backend{Load: q.Load})
		}
	}
	for q := range all.backlogged {
		q.releaseToWoken()
	}
}

// Enter returns the Ticket of a request to a cluster. Unless that is Admitted, the request must Wait.
func (all *Queues) Enter(cluster string, r Request) *Ticket {
	all.mu.Lock()
	defer all.mu.Unlock()
	q := all.backends[cluster]
	if q == nil {
		q = newQueue(all, Backend{Load: load.NewBackend()})
	}
	return q.enter(r)
}

// Limit is one counter of open requests. It is like a backend with one server.
type Limit struct {
	Name string
	balancing.Queue
	// Owner is charged for the requests that wait.
	Owner fairshare.Owner
}

// EnterLimit is Enter for a Limit. A request takes one slot there, whatever its weight.
func (all *Queues) EnterLimit(limit Limit, r Request) *Ticket {
	all.mu.Lock()
	defer all.mu.Unlock()
	q := all.limits[limit.Name]
	if q == nil {
		counter := load.NewBackend()
		q = newQueue(all, Backend{Queue: limit.Queue, Servers: oneServer{counter.Server(demand.Main, "limit")}, Load: counter})
		q.onEmpty = func() { delete(all.limits, limit.Name) }
		all.limits[limit.Name] = q
	}
	if q.Queue != limit.Queue {
		changed := q.Backend
		changed.Queue = limit.Queue
		q.configure(changed)
	}
	q.Owner = limit.Owner
	return q.enter(Request{Client: r.Client, Priority: r.Priority, Slot: true, Ended: r.Ended})
}

// Stop refuses the requests that wait, and those that would: the data plane is about to end.
func (all *Queues) Stop() {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.stopped = true
	for q := range all.backlogged {
		for q.waiting > 0 {
			q.refuse(q.clients.withMostRequests().newest(), Stopped)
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
			usage[name] = q.usage()
		}
	}
	return usage
}

func (q *queue) usage() Usage {
	q.survey()
	// The share depends on the priority. The share of the highest priority with requests includes the slots of all others.
	var priorities []int
	for _, c := range q.clients.byKey {
		if !c.isIdle() {
			priorities = append(priorities, c.priority)
		}
	}
	highest := q.Queue.ReservedFor
	if len(priorities) > 0 {
		highest = slices.Max(priorities)
	}
	v, usage := q.slots.vacancy(highest), Usage{Waiting: q.waiting}
	for _, s := range q.slots.servers {
		usage.Slots += v.shareOn(s).Slots
		usage.Used += s.Slots()
	}
	return usage
}

// Capacity is how heavy a request of some priority can be, in sequences.
type Capacity struct {
	// Most is the greatest number of slots that it may use on one server. It is 0 only if the backend has no queue.
	Most int
	// Free is the greatest number that it could take now.
	Free int
	// Window is the size of prompts that fills the smallest window of a server. It is 0 if no server has one.
	Window int
}

// Capacity returns the Capacity of a cluster. It changes with the shares of the data planes.
func (all *Queues) Capacity(cluster string, priority int) Capacity {
	all.mu.Lock()
	defer all.mu.Unlock()
	q := all.backends[cluster]
	if q == nil || q.Queue.RequestsPerServer == 0 {
		return Capacity{}
	}
	q.survey()
	if len(q.usable) == 0 {
		return Capacity{Most: q.slots.capacity.MostOnOneServer(priority)}
	}
	v, newcomer := q.slots.vacancy(priority), &Ticket{Request: Request{Priority: priority}, ignoresWindows: true}
	room := Capacity{Most: 1}
	for _, s := range q.slots.servers {
		room.Most = max(room.Most, v.most(s))
		room.Free = max(room.Free, v.free(s, newcomer))
		if window := q.Load.WindowOf(q.slots.readerFor(s)); window > 0 {
			room.Window = min(window, cmp.Or(room.Window, window))
		}
	}
	return room
}
