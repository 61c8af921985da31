package waiting

import (
	"context"
	"sync"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/load/concurrency"
)

// Sizes gives the servers of a backend their slots and windows. It runs package concurrency for each port, and writes the results to package load,
// where the queue and the autoscaler read them. It outlives changes of the servers.
type Sizes struct {
	load *load.Backend

	// mu guards the rest. It is taken before the mutex of load.
	mu sync.Mutex
	// siblings has the sizes that new servers begin with.
	siblings concurrency.Siblings
	watches  map[concurrency.Sender]*watch
}

// NewSizes returns Sizes that watch no port yet.
func NewSizes(work *load.Backend) *Sizes {
	return &Sizes{load: work, siblings: concurrency.Siblings{}, watches: map[concurrency.Sender]*watch{}}
}

// Port is an address whose size is needed.
type Port struct {
	// Engine is asked for the size. It also tells the port from others, so it must be comparable.
	Engine concurrency.Sender
	// Flag is the size that the container states, or zero.
	Flag demand.Size
	// Servers has an element for each server behind the address. FirstRank is the number of the first in the engine's answers.
	Servers   []*load.Server
	FirstRank int
}

// watch implements concurrency.Port.
type watch struct {
	concurrency.Sender
	sizes       *Sizes
	port        Port
	stop        context.CancelFunc
	fullWindows chan struct{}
}

// Keep stops the watches of all other ports, and of the ports whose flag has changed.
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

// Watch begins the watches that are missing. Each server has slots and a window when Watch returns.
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

// unlessStopped calls f, unless the watch was stopped during its reading.
func (w *watch) unlessStopped(f func()) {
	w.sizes.mu.Lock()
	defer w.sizes.mu.Unlock()
	if w.sizes.watches[w.port.Engine] == w {
		f()
	}
}

// sizedServer implements concurrency.Server.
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
