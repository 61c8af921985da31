package waiting

import (
	"context"
	"sync"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/load/concurrency"
)

// Sizes keeps the slot count and the prompt window of each of a backend's servers up to date. It runs package
// concurrency's estimator for each port, and writes the results to package load, where the queue and the autoscaler
// read them. It persists when the set of servers changes.
type Sizes struct {
	load *load.Backend

	// mu guards the fields below. Lock it before the mutex of load.
	mu sync.Mutex
	// siblings groups the estimates by the limit in the servers' flags, so that a new server starts with the size of
	// similar servers.
	siblings concurrency.Siblings
	watches  map[concurrency.Sender]*watch
}

// NewSizes returns a Sizes that does not watch any port yet.
func NewSizes(work *load.Backend) *Sizes {
	return &Sizes{load: work, siblings: concurrency.Siblings{}, watches: map[concurrency.Sender]*watch{}}
}

// Port is an engine address whose concurrency limit must be estimated.
type Port struct {
	// Engine sends the requests that read the engine's limits and load. It also identifies the port as a map key, so it
	// must be comparable.
	Engine concurrency.Sender
	// Flag is the concurrency limit that the container's flags state, or zero.
	Flag demand.Size
	// Servers has one element for each server (data-parallel rank) at the address. FirstRank is the rank number under
	// which the engine reports the first of them.
	Servers   []*load.Server
	FirstRank int
}

// watch is the running estimator for one port. It implements concurrency.Port.
type watch struct {
	concurrency.Sender
	sizes       *Sizes
	port        Port
	stop        context.CancelFunc
	fullWindows chan struct{}
}

// Keep continues to watch only the given ports. It stops watching all other ports, and also any port whose Flag (the
// concurrency limit in its container's flags) has changed.
func (all *Sizes) Keep(ports []Port) {
	flags := make(map[concurrency.Sender]demand.Size, len(ports))
	for _, p := range ports {
		flags[p.Engine] = p.Flag
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	for engine, w := range all.watches {
		if flag, isNeeded := flags[engine]; isNeeded && flag == w.port.Flag {
			continue
		}
		w.stop()
		delete(all.watches, engine)
		for _, s := range w.port.Servers {
			all.load.ForgetSize(s)
		}
	}
}

// Watch starts watching the ports that are not watched yet. When it returns, each of their servers has an initial slot
// count and prompt window.
func (all *Sizes) Watch(ports []Port) {
	all.mu.Lock()
	defer all.mu.Unlock()
	for _, p := range ports {
		if all.watches[p.Engine] != nil {
			continue
		}
		ctx, stop := context.WithCancel(context.Background())
		w := &watch{Sender: p.Engine, sizes: all, port: p, stop: stop, fullWindows: make(chan struct{}, 1)}
		all.watches[p.Engine] = w
		var watched []concurrency.Watched
		for rank, s := range p.Servers {
			estimate := all.siblings.NewEstimate(p.Flag.Part(len(p.Servers)))
			all.load.SetSize(s, estimate.Slots(), estimate.Size())
			all.load.SetWindow(s, concurrency.FirstWindow, w.fullWindows)
			watched = append(watched, concurrency.Watched{Server: sizedServer{w, s}, Estimate: estimate, Rank: p.FirstRank + rank})
		}
		go concurrency.Watch(ctx, w, watched...)
	}
}

func (w *watch) HasDemand() bool { return w.sizes.load.HasDemand() }

func (w *watch) FullWindows() <-chan struct{} { return w.fullWindows }

// unlessStopped calls f unless the watch has been stopped, which can happen while it is reading from the engine.
func (w *watch) unlessStopped(f func()) {
	w.sizes.mu.Lock()
	defer w.sizes.mu.Unlock()
	if w.sizes.watches[w.port.Engine] == w {
		f()
	}
}

// sizedServer connects the estimator to one server's record in package load. It implements concurrency.Server.
type sizedServer struct {
	watch  *watch
	server *load.Server
}

func (s sizedServer) WantsMore() bool { return s.watch.sizes.load.WantsMoreOf(s.server) }

func (s sizedServer) Inherited() demand.Size { return s.watch.sizes.load.InheritedSize(s.server) }

func (s sizedServer) Resize(slots int, size demand.Size) {
	s.watch.unlessStopped(func() { s.watch.sizes.load.SetSize(s.server, slots, size) })
}

func (s sizedServer) NoteReading(g load.Gauges) load.Progress {
	return s.watch.sizes.load.NoteReading(s.server, g)
}

func (s sizedServer) SetWindow(size int) {
	s.watch.unlessStopped(func() { s.watch.sizes.load.SetWindow(s.server, size, s.watch.fullWindows) })
}
