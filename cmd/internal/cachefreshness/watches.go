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
	// replayTime is how long a resumed watch must stay open to count. The API server first sends what the informer has
	// missed, or ends the watch if it no longer has that.
	replayTime = time.Second
	// releaseInterval is how often a failed watch looks whether the API server is back.
	releaseInterval = 200 * time.Millisecond
)

// Transport lets the Monitor see the watches of all informers. Pass it to Wrap of the manager's rest.Config.
func (m *Monitor) Transport(next http.RoundTripper) http.RoundTripper { return transport{m, next} }

type transport struct {
	monitor *Monitor
	next    http.RoundTripper
}

// WrappedRoundTripper lets client-go close idle connections.
func (t transport) WrappedRoundTripper() http.RoundTripper { return t.next }

func (t transport) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(r)
	if !r.URL.Query().Has("watch") {
		return response, err
	}
	if err != nil || response.StatusCode != http.StatusOK {
		// An informer doubles its pause after each failure, up to a minute, and would stay behind for that long after an
		// outage. So it learns of the failure only when another attempt can succeed, or when it stops.
		_ = wait.PollUntilContextCancel(r.Context(), releaseInterval, true, func(context.Context) (bool, error) {
			return t.monitor.isReachable(), nil
		})
		return response, err
	}
	response.Body = watchBody{response.Body, t.monitor.watches.open(r)}
	return response, nil
}

// watchBody reports the end of a watch. client-go closes the body however the watch has ended.
type watchBody struct {
	io.ReadCloser
	ended func()
}

func (b watchBody) Close() error {
	b.ended()
	return b.ReadCloser.Close()
}

// watches knows which of the running informers may have missed changes.
type watches struct {
	mu         sync.Mutex
	byInformer map[informer]*watch
}

// informer is what the requests of one informer have in common: their resource, and the end of their context.
type informer struct {
	path    string
	stopped <-chan struct{}
}

type watch struct {
	// opened is zero while the informer has no watch. interrupted is when its last working watch ended, or zero.
	opened, interrupted time.Time
}

func (w *watch) isWorking() bool {
	if w.interrupted.IsZero() {
		return true
	}
	return !w.opened.IsZero() && time.Since(w.opened) >= replayTime
}

// open records that a request has opened a watch. The result records its end.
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

// interruptions returns, for each informer without a working watch, since when it has had none.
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
