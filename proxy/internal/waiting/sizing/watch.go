package sizing

import (
	"context"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/occupancy"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const (
	// interval is the time between two readings of an engine whose model has requests.
	interval = time.Second
	// restInterval is that for an idle model, and for a server that shows no requests. It finds an engine that has restarted
	// with another size, or that only other data planes use.
	restInterval = time.Minute
)

// Port is where Watch asks an engine.
type Port interface {
	Sender
	// HasDemand reports whether the engine's model has requests.
	HasDemand() bool
}

// Server is what Watch needs of a server.
type Server interface {
	// WantsMore reports whether the queue has a use for more slots than the server has.
	WantsMore() bool
	// Inherited returns what the predecessors of this data plane have measured, or zero.
	Inherited() demand.Size
	// Resize gets the numbers of the Estimate once in each interval.
	Resize(slots, topSlots int, size demand.Size)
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
		hasReading := w.isDue() && w.update(ctx)
		for _, s := range servers {
			e := s.Estimate
			if w.showsRequests() {
				e.group.inherit(s.Inherited())
			}
			// A broken server keeps its size, or the autoscaler would take it for a large one and remove replicas.
			if !hasReading && !w.seemsBroken {
				e.addIdle()
			}
			s.Resize(e.Slots(), e.TopSlots(), e.Size())
		}
		select {
		case <-ctx.Done():
		case <-time.After(interval):
		}
	}
}

type watcher struct {
	port    Port
	servers []Watched
	Asker
	last occupancy.Reading
	// pause is the time from asked to the next reading, unless there are requests to follow.
	asked time.Time
	pause time.Duration
}

func (w *watcher) showsRequests() bool { return w.signal != nil && !w.signal.OnlySize }

func (w *watcher) isDue() bool {
	mayHaveRequests := w.last.Running > 0 || w.port.HasDemand()
	return w.showsRequests() && mayHaveRequests || time.Since(w.asked) >= w.pause
}

// update asks the server, and reports whether that has given a reading.
func (w *watcher) update(ctx context.Context) bool {
	hadSignal := w.signal != nil
	var answer []byte
	_, w.last, answer = w.Ask(ctx, w.port)
	w.asked = time.Now()
	switch {
	case w.signal != nil:
		w.pause = restInterval
		w.addReadings(answer)
	case hadSignal:
		w.pause = interval
	default:
		w.pause = min(max(interval, 2*w.pause), restInterval)
		worksWithoutSignal := w.pause == restInterval && !w.seemsBroken
		for _, s := range w.servers {
			if worksWithoutSignal || !s.Estimate.stated.IsKnown() {
				s.Estimate.state(demand.Guess)
			}
		}
	}
	return w.signal != nil
}

// addReadings gives each server its part of the last answer. A rank that the answer does not show apart gets an equal share.
func (w *watcher) addReadings(answer []byte) {
	var parts map[int][]byte
	if len(w.servers) > 1 && w.signal.ByRank != nil {
		parts = w.signal.ByRank(answer)
	}
	for _, s := range w.servers {
		reading := w.last.Part(len(w.servers))
		if len(parts) > 1 && parts[s.Rank] != nil {
			reading = w.signal.Read(parts[s.Rank])
		}
		s.Estimate.add(reading, s.WantsMore())
	}
}
