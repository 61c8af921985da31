// Package queue makes requests wait in the proxy: for a slot on a server, for a model's cold start, or for a client's
// own limit on open requests. A model that is scaled to zero is treated as having no slots.
//
// The highest priority is served first. Within a priority, the client with the least service goes first: the client
// that occupies the fewest slots now, and among those, the client that has occupied slots for the shortest time. Slot
// time measures what a client takes from the others, however its engine counts tokens. A returning client starts level
// with the clients that are being served, so it cannot save up credit. While a server's prompt window is full, the
// client with the fewest prompt bytes processed goes first (prompts.go).
//
// A client's own requests keep their order, unless the backend sends short prompts first (shortfirst.go) or the client
// keeps giving up on them (impatience.go).
//
// The server is picked when a request reaches the front. If that server is full but has the prompt in its cache, the
// request moves to a line for that server, and the next request proceeds. After a short time, the waiting request takes
// another server if that server would otherwise stay idle or serve a client that should come later.
//
// A request takes one slot for each of its sequences, all on one server. If too few are free when it reaches the front,
// one server saves its slots for the request as they become free, and the other servers carry on.
//
// For example, with 2 slots, Alice sends 40 requests and then Bob sends one. When one of hers ends, she still occupies
// a slot and he has none, so he is next. If the queue is full when his request arrives, her 40th request is rejected.
//
// The package uses only the clock of package time, which testing/synctest can simulate.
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

// Backend describes a backend cluster whose requests may have to wait.
type Backend struct {
	// Queue holds the queue settings. It is zero if the servers accept any number of requests.
	Queue balancing.Queue
	// ScaleToZero is zero if the backend's model never scales to zero. Ready is true if the backend has a server that
	// is not terminating.
	ScaleToZero demand.Settings
	Ready       bool
	// ShortPromptsFirst reorders requests by the size of their prompts. HasPrefill is true if separate prefill servers
	// process the prompts.
	ShortPromptsFirst, HasPrefill bool

	Servers Servers
	// Names records which model names each server knows. It is nil unless the servers' names differ.
	Names *modelrenames.Directory
	// Load records the backend's running and waiting work. It must stay the same for as long as the backend cluster
	// exists.
	Load *load.Backend
	// Owner is the account that the backend's waiting requests count against when the limits shared by all queues are
	// enforced.
	Owner fairshare.Owner
	// IsDown reports whether all servers are frozen or failing. It can be nil.
	IsDown func() bool
}

func (b *Backend) isScaledToZero() bool { return b.ScaleToZero.Model != "" && !b.Ready }

// Queues holds all request queues of a proxy Pod, and enforces the limits that they share.
type Queues struct {
	// MaxWaiting limits the total number of waiting requests in all queues, since each uses a connection. Zero means no
	// limit.
	MaxWaiting int
	// OldestFirst keeps a client's requests in order of arrival even if it gives up on most of them. Tests use it for
	// comparison with the default behavior.
	OldestFirst bool

	// mu guards the fields below, and all state of the individual queues and their tickets.
	mu sync.Mutex
	// backends holds the queues by backend cluster name, and limits by Limit name. A Limit's queue exists only while it
	// has requests.
	backends, limits map[string]*queue
	// backlogged is the set of queues that have waiting requests. byModel counts the waiting requests by
	// demand.Settings.Model.
	backlogged map[*queue]struct{}
	byModel    map[string]int

	waiting         int
	bytes, maxBytes int64
	arrivals        uint64
	stopped         bool
}

// New returns Queues whose waiting requests may use at most maxBytes of memory in total.
func New(maxBytes int64) *Queues {
	return &Queues{limits: map[string]*queue{}, backlogged: map[*queue]struct{}{}, byModel: map[string]int{}, maxBytes: maxBytes}
}

// Configure replaces the backends, which are keyed by cluster name. Requests keep their slots and their positions.
// Requests for a backend that was removed stop waiting.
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
		q.releaseToReadyAlternative()
	}
}

// Enter returns the Ticket for a request to a backend cluster. Unless the Ticket is already Admitted, the caller must
// call Wait.
func (all *Queues) Enter(cluster string, r Request) *Ticket {
	all.mu.Lock()
	defer all.mu.Unlock()
	q := all.backends[cluster]
	if q == nil {
		q = newQueue(all, Backend{Load: load.NewBackend()})
	}
	return q.enter(r)
}

// Limit is one limit on concurrent open requests. It is queued like a backend with a single server.
type Limit struct {
	Name string
	balancing.Queue
	// Owner is the account that the waiting requests count against when the limits shared by all queues are enforced.
	Owner fairshare.Owner
}

// EnterLimit is like Enter, but for a Limit. The request takes one slot, whatever its weight.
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

// Stop rejects the waiting requests that cannot start at once, and any later request that would have to wait. It is
// called when the proxy shuts down.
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

// Usage summarizes a backend's queue: the slots that this proxy Pod may fill, the slots in use, and the waiting
// requests.
type Usage struct{ Slots, Used, Waiting int }

// Usage returns the Usage of each backend that has a queue, by cluster name.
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
	q.refreshServers()
	// This proxy Pod's share of the slots depends on the priority. Report the share of the highest priority that has
	// requests, which includes the slots of all lower priorities.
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

// Capacity describes how large a request of a given priority can be on a backend.
type Capacity struct {
	// Most is the largest number of slots that the request may use on one server. It is 0 only if the backend has no
	// queue.
	Most int
	// Free is the largest number of slots that the request could take on one server right now.
	Free int
	// Window is the size in bytes of the smallest prompt window among the servers. It is 0 if no server has a window.
	Window int
}

// Capacity returns a backend cluster's Capacity for the given priority. The result changes as the slots are redivided
// among the proxy Pods.
func (all *Queues) Capacity(cluster string, priority int) Capacity {
	all.mu.Lock()
	defer all.mu.Unlock()
	q := all.backends[cluster]
	if q == nil || q.Queue.RequestsPerServer == 0 {
		return Capacity{}
	}
	q.refreshServers()
	if len(q.usable) == 0 {
		return Capacity{Most: q.slots.capacity.MostOnOneServer(priority)}
	}
	v, newcomer := q.slots.vacancy(priority), &Ticket{Priority: priority, ignoresWindows: true}
	capacity := Capacity{Most: 1}
	for _, s := range q.slots.servers {
		capacity.Most = max(capacity.Most, v.most(s))
		capacity.Free = max(capacity.Free, v.free(s, newcomer))
		if window := q.Load.WindowOf(q.slots.promptServerFor(s)); window > 0 {
			capacity.Window = min(window, cmp.Or(capacity.Window, window))
		}
	}
	return capacity
}
