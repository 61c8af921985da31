package concurrency

import (
	"context"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

const (
	// interval is the time between two readings of an engine whose model has requests.
	interval = time.Second
	// windowInterval takes its place while a window is full, since only a reading can show that the engine has room again.
	windowInterval = 250 * time.Millisecond
	// restInterval is the time between two readings for an idle model, and for a server that shows no requests. It finds an engine that has restarted
	// with another size, or that only other data planes use.
	restInterval = time.Minute
)

// Port is where Watch asks an engine.
type Port interface {
	Sender
	// HasDemand reports whether the engine's model has requests.
	HasDemand() bool
	// FullWindows has a signal after the window of one of its servers was full.
	FullWindows() <-chan struct{}
}

// Server is what Watch needs of a server.
type Server interface {
	// WantsMore reports whether the queue has a use for more slots than the server has.
	WantsMore() bool
	// Inherited returns what the predecessors of this data plane have measured, or zero.
	Inherited() demand.Size
	// Resize gets the numbers of the Estimate once in each interval.
	Resize(slots int, size demand.Size)
	// NoteReading and SetWindow follow each reading. They work like the methods of load.Backend.
	NoteReading(load.Gauges) load.Progress
	SetWindow(size int)
}

// Watched is a server behind a Port.
type Watched struct {
	Server
	Estimate *Estimate
	// Rank is its number in the engine's answers. It does not matter for the only server of a Port.
	Rank int
}

// Watch keeps the Estimates of the servers behind a port up to date, until ctx is done. One question is for all of them.
func Watch(ctx context.Context, port Port, servers ...Watched) {
	w := &watcher{port: port, servers: servers}
	for ctx.Err() == nil {
		for _, s := range servers {
			s.Estimate.group.noteServer()
		}
		hasReading := w.isDue() && w.update(ctx, true)
		for _, s := range servers {
			e := s.Estimate
			if w.showsRequests() {
				e.group.inherit(s.Inherited())
			}
			// A broken server keeps its size, or the autoscaler would take it for a large one and remove replicas.
			if !hasReading && !w.seemsBroken {
				e.addIdle()
			}
			s.Resize(e.Slots(), e.Size())
		}
		w.followWindows(ctx)
	}
}

// followWindows lets one interval pass. Meanwhile it asks the engine whenever a window is full.
func (w *watcher) followWindows(ctx context.Context) {
	end := time.After(interval)
	var due <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return
		case <-end:
			return
		case <-w.port.FullWindows():
			due = time.After(time.Until(w.asked.Add(windowInterval)))
		case <-due:
			w.update(ctx, false)
		}
	}
}

type watcher struct {
	port    Port
	servers []Watched
	Asker
	last loadmetrics.Reading
	// pause is the time from asked to the next reading, unless there are requests to follow.
	asked time.Time
	pause time.Duration
}

func (w *watcher) showsRequests() bool { return w.signal != nil && !w.signal.OnlySize }

func (w *watcher) isDue() bool {
	mayHaveRequests := w.last.Running > 0 || w.port.HasDemand()
	return w.showsRequests() && mayHaveRequests || time.Since(w.asked) >= w.pause
}

// update asks the server, and reports whether that has given a reading. Slots and sizes take only the regular readings,
// because their rules count readings as seconds.
func (w *watcher) update(ctx context.Context, isRegular bool) bool {
	hadSignal := w.signal != nil
	var answer []byte
	_, w.last, answer = w.Ask(ctx, w.port)
	w.asked = time.Now()
	switch {
	case w.signal != nil:
		w.pause = restInterval
		w.addReadings(answer, isRegular)
	case hadSignal:
		w.pause = interval // One failure leaves the windows as they are, or it would let a whole backlog into the engine.
	default:
		w.pause = min(max(interval, 2*w.pause), restInterval)
		worksWithoutSignal := w.pause == restInterval && !w.seemsBroken
		for _, s := range w.servers {
			s.SetWindow(0)
			if worksWithoutSignal || !s.Estimate.stated.IsKnown() {
				s.Estimate.state(demand.Guess)
			}
		}
	}
	return w.signal != nil
}

// addReadings gives each server its part of the last answer. A rank that the answer does not show apart gets an equal share.
func (w *watcher) addReadings(answer []byte, isRegular bool) {
	var parts map[int][]byte
	if len(w.servers) > 1 && w.signal.ByRank != nil {
		parts = w.signal.ByRank(answer)
	}
	for _, s := range w.servers {
		reading := w.last.Part(len(w.servers))
		if len(parts) > 1 && parts[s.Rank] != nil {
			reading = w.signal.Read(parts[s.Rank])
		}
		holdsRequests := s.Estimate.window.add(reading, s)
		if isRegular {
			s.Estimate.add(reading, s.WantsMore(), holdsRequests)
		}
	}
}
