package cachefreshness

import (
	"context"
	"io"
	"net/http"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

const (
	// replayTime is how long a resumed watch must stay open before it counts as working. The API server first sends the
	// events that the informer missed, or closes the watch if it no longer has them.
	replayTime = time.Second
	// releaseInterval is how often a failed watch request checks whether the API server is reachable again.
	releaseInterval = 200 * time.Millisecond
)

// Transport wraps next so that the Monitor can observe the informers' watch requests. Pass it to the Wrap method of the
// manager's rest.Config.
func (m *Monitor) Transport(next http.RoundTripper) http.RoundTripper { return transport{m, next} }

type transport struct {
	monitor *Monitor
	next    http.RoundTripper
}

// WrappedRoundTripper returns the underlying transport, so that client-go can close idle connections.
func (t transport) WrappedRoundTripper() http.RoundTripper { return t.next }

func (t transport) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(r)
	if !r.URL.Query().Has("watch") {
		return response, err
	}
	if err != nil || response.StatusCode != http.StatusOK {
		// An informer doubles its backoff after each failure, up to a minute, and would lag that long after an outage.
		// So delay reporting the failure until another attempt can succeed, or until the informer stops.
		_ = wait.PollUntilContextCancel(r.Context(), releaseInterval, true, func(context.Context) (bool, error) {
			return t.monitor.isReachable(), nil
		})
		return response, err
	}
	response.Body = watchBody{response.Body, t.monitor.watches.open(r)}
	return response, nil
}

// watchBody wraps the response body of a watch, and calls ended when the body is closed. client-go closes the body no
// matter how the watch ends.
type watchBody struct {
	io.ReadCloser
	ended func()
}

func (b watchBody) Close() error {
	b.ended()
	return b.ReadCloser.Close()
}

// watches tracks the watch of each running informer, to tell which informers may have missed changes.
type watches struct {
	mu         sync.Mutex
	byInformer map[informer]*watch
}

// informer identifies an informer by what all of its requests have in common: the resource's URL path and the context's
// Done channel.
type informer struct {
	path    string
	stopped <-chan struct{}
}

type watch struct {
	// opened is when the informer's current watch was opened, or zero if it has none. interrupted is when its last
	// working watch ended, or zero if none has ended.
	opened, interrupted time.Time
}

func (w *watch) isWorking() bool {
	if w.interrupted.IsZero() {
		return true
	}
	return !w.opened.IsZero() && time.Since(w.opened) >= replayTime
}

// open records that r has opened a watch. Call the returned function when the watch ends.
func (all *watches) open(r *http.Request) (ended func()) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.byInformer == nil {
		all.byInformer = map[informer]*watch{}
	}
	key := informer{r.URL.Path, r.Context().Done()}
	w := all.byInformer[key]
	if w == nil {
		w = &watch{}
		all.byInformer[key] = w
		context.AfterFunc(r.Context(), func() { all.forget(key) })
	}
	w.opened = time.Now()
	return sync.OnceFunc(func() {
		all.mu.Lock()
		defer all.mu.Unlock()
		if w.isWorking() {
			w.interrupted = time.Now()
		}
		w.opened = time.Time{}
	})
}

func (all *watches) forget(key informer) {
	all.mu.Lock()
	defer all.mu.Unlock()
	delete(all.byInformer, key)
}

// interruptions returns the time at which each informer that currently lacks a working watch lost its last one.
func (all *watches) interruptions() (since []time.Time) {
	all.mu.Lock()
	defer all.mu.Unlock()
	for _, w := range all.byInformer {
		if !w.isWorking() {
			since = append(since, w.interrupted)
		}
	}
	return since
}
