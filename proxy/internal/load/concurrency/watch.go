package concurrency

import (
	"context"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

const (
	// interval is the time between two polls of an engine whose model has requests.
	interval = time.Second
	// windowInterval replaces interval while a server's prompt window is full, because only a new reading can show that
	// the engine has capacity again.
	windowInterval = 250 * time.Millisecond
	// restInterval is the time between two polls if the model is idle, or if the server does not report its requests.
	// These polls detect an engine that has restarted with a different concurrency limit, and an engine that only other
	// proxy Pods use.
	restInterval = time.Minute
)

// Port is the engine port that Watch polls. One port can serve several data-parallel ranks.
type Port interface {
	Sender
	// HasDemand reports whether the engine's model currently has requests.
	HasDemand() bool
	// FullWindows returns a channel that receives a value when the prompt window of one of the port's servers is full.
	FullWindows() <-chan struct{}
}

// Server is the interface through which Watch reads a server's demand and updates its limits.
type Server interface {
	// WantsMore reports whether the queue could use more slots than the server has.
	WantsMore() bool
	// Inherited returns the size that the predecessors of this proxy Pod measured, or zero.
	Inherited() demand.Size
	// Resize is called once per interval with the Estimate's current slots and size.
	Resize(slots int, size demand.Size)
	// NoteReading and SetWindow are called after a reading, to update the server's prompt window. They work like the
	// load.Backend methods of the same names.
	NoteReading(load.Gauges) load.Progress
	SetWindow(size int)
}

// Watched is one server behind a Port, together with the Estimate that Watch updates for it.
type Watched struct {
	Server
	Estimate *Estimate
	// Rank is the server's data-parallel rank in the engine's metrics. It is ignored if the Port has only one server.
	Rank int
}

// Watch polls an engine and keeps the Estimates of the servers behind its port up to date, until ctx is done. Each poll
// covers all of these servers.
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
			// A broken server keeps its measured size. Otherwise the autoscaler would overestimate its capacity and
			// remove replicas.
			if !hasReading && !w.seemsBroken {
				e.addIdle()
			}
			s.Resize(e.Slots(), e.Size())
		}
		w.followWindows(ctx)
	}
}

// followWindows waits for one interval. Meanwhile, it polls the engine whenever a prompt window is full, at most once
// per windowInterval.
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
	// asked is the time of the last poll. pause is the time from then until the next poll, unless there are requests to
	// track.
	asked time.Time
	pause time.Duration
}

func (w *watcher) showsRequests() bool { return w.signal != nil && !w.signal.OnlySize }

func (w *watcher) isDue() bool {
	mayHaveRequests := w.last.Running > 0 || w.port.HasDemand()
	return w.showsRequests() && mayHaveRequests || time.Since(w.asked) >= w.pause
}

// update polls the engine and reports whether that produced a reading. isRegular is false for the extra polls that a
// full prompt window triggers. Only regular readings update the slots and sizes, because the rules that compute those
// values count each reading as one second.
func (w *watcher) update(ctx context.Context, isRegular bool) bool {
	hadSignal := w.signal != nil
	var responseBody []byte
	_, w.last, responseBody = w.Ask(ctx, w.port)
	w.asked = time.Now()
	switch {
	case w.signal != nil:
		w.pause = restInterval
		w.addReadings(responseBody, isRegular)
	case hadSignal:
		w.pause = interval // After a single failed poll, the prompt windows stay in place, because removing them would let a whole backlog into the engine.
	default:
		w.pause = min(max(interval, 2*w.pause), restInterval)
		worksWithoutSignal := w.pause == restInterval && !w.seemsBroken
		for _, s := range w.servers {
			s.SetWindow(0)
			if worksWithoutSignal || !s.Estimate.stated.IsKnown() {
				s.Estimate.setStated(demand.Guess)
			}
		}
	}
	return w.signal != nil
}

// addReadings passes each server its part of the engine's last response. A rank that the response does not list
// separately gets an equal part of the total.
func (w *watcher) addReadings(responseBody []byte, isRegular bool) {
	var parts map[int][]byte
	if len(w.servers) > 1 && w.signal.ByRank != nil {
		parts = w.signal.ByRank(responseBody)
	}
	for _, s := range w.servers {
		reading := w.last.Part(len(w.servers))
		if len(parts) > 1 && parts[s.Rank] != nil {
			reading = w.signal.Read(parts[s.Rank])
		}
		queuesRequests := s.Estimate.window.add(reading, s)
		if isRegular {
			s.Estimate.add(reading, s.WantsMore(), queuesRequests)
		}
	}
}
