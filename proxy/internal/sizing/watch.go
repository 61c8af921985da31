package sizing

import (
	"context"
	"io"
	"net/http"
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
	// askTimeout is for one reading.
	askTimeout = 3 * time.Second
	// maxAnswer has room for the metrics of a vLLM with dozens of ranks.
	maxAnswer = 4 << 20
)

// Server is what Watch needs of a server.
type Server interface {
	// Send sends a request, whose URL has only a path. It counts as no load.
	Send(*http.Request) (*http.Response, error)
	// HasDemand reports whether the server's model has requests.
	HasDemand() bool
	// WantsMore reports whether the queue has a use for more slots than the server has.
	WantsMore() bool
	// Inherited returns what the predecessors of this data plane have measured, or zero.
	Inherited() demand.Size
	// Resize gets the numbers of the Estimate once in each interval.
	Resize(slots, topSlots int, size demand.Size)
}

// Watch keeps the Estimate of a server up to date, until ctx is done.
func Watch(ctx context.Context, server Server, e *Estimate) {
	w := &watcher{server: server, estimate: e}
	for ctx.Err() == nil {
		e.group.noteServer()
		hasReading := w.isDue() && w.update(ctx)
		if w.showsRequests() {
			e.group.inherit(server.Inherited())
		}
		// A broken server keeps its size, or the autoscaler would take it for a large one and remove replicas.
		if !hasReading && !w.seemsBroken {
			e.addIdle()
		}
		server.Resize(e.Slots(), e.TopSlots(), e.Size())
		select {
		case <-ctx.Done():
		case <-time.After(interval):
		}
	}
}

type watcher struct {
	server   Server
	estimate *Estimate
	// signal is the one that the server has answered last time, or nil.
	signal *occupancy.Signal
	last   occupancy.Reading
	// seemsBroken says that a request of the last reading got no answer, or a server error.
	seemsBroken bool
	// pause is the time from asked to the next reading, unless there are requests to follow.
	asked time.Time
	pause time.Duration
}

func (w *watcher) showsRequests() bool { return w.signal != nil && !w.signal.OnlySize }

func (w *watcher) isDue() bool {
	mayHaveRequests := w.last.Running > 0 || w.server.HasDemand()
	return w.showsRequests() && mayHaveRequests || time.Since(w.asked) >= w.pause
}

// update asks the server, and reports whether that has given a reading.
func (w *watcher) update(ctx context.Context) bool {
	hadSignal := w.signal != nil
	w.signal, w.last = w.read(ctx)
	w.asked = time.Now()
	switch {
	case w.signal != nil:
		w.pause = restInterval
		w.estimate.add(w.last, w.server.WantsMore())
	case hadSignal:
		w.pause = interval
	default:
		w.pause = min(max(interval, 2*w.pause), restInterval)
		worksWithoutSignal := w.pause == restInterval && !w.seemsBroken
		if worksWithoutSignal || !w.estimate.stated.IsKnown() {
			w.estimate.state(demand.Guess)
		}
	}
	return w.signal != nil
}

// read asks at the path of the last signal, or else at all paths. The signal is nil if the server answers none.
func (w *watcher) read(ctx context.Context) (*occupancy.Signal, occupancy.Reading) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	w.seemsBroken = false
	signals := occupancy.Signals
	if w.signal != nil {
		signals = []occupancy.Signal{*w.signal}
	}
	for _, signal := range signals {
		reading := signal.Read(w.get(ctx, signal.Path))
		if reading.Size.IsKnown() {
			return &signal, reading
		}
	}
	return nil, occupancy.Reading{}
}

// get returns nil for any failure, and notes whether the server seems broken. Avoiding it is left to the health checks.
func (w *watcher) get(ctx context.Context, path string) []byte {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, path, nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return nil
	}
	response, err := w.server.Send(request)
	if err != nil {
		w.seemsBroken = true
		return nil
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, maxAnswer))
	isServerError := response.StatusCode >= http.StatusInternalServerError && response.StatusCode != http.StatusNotImplemented
	if err != nil || isServerError {
		w.seemsBroken = true
		return nil
	}
	if response.StatusCode != http.StatusOK {
		return nil
	}
	return body
}
