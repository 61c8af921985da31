// Package readahead buffers an engine's response in memory when the client reads it too slowly.
//
// A request counts toward an engine's load until its response has been read to the end. If the proxy read only as fast
// as the client, a slow client would occupy a slot on an engine that finished long ago.
//
// Nearly all clients keep up, and should not each cost a goroutine, a timer or a buffer. But net/http does not report
// when a write blocks, so a single Watcher checks all open responses several times a second. If a response is being
// written at two consecutive checks, a goroutine reads it into memory until the response ends, the client catches up,
// or the memory runs out.
package readahead

import (
	"io"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// checkInterval is the time between two checks of the open responses.
const checkInterval = 100 * time.Millisecond

// Watcher periodically checks the open responses for slow clients. It is idle while no response is open.
type Watcher struct {
	memory *fairshare.Pool
	// maxEach is the maximum number of bytes to buffer for one response.
	maxEach int64

	mu        sync.Mutex
	readers   map[*Reader]struct{}
	scheduled bool
}

// NewWatcher returns a Watcher whose total buffer size, in bytes, is limited by the memory argument. One response can
// use half of that memory. The team that already uses the most cannot use the last quarter.
func NewWatcher(memory int64) *Watcher {
	headroom := func(int64) int64 { return memory / 4 }
	return &Watcher{memory: fairshare.New(memory, headroom), maxEach: memory / 2, readers: map[*Reader]struct{}{}}
}

// Used returns the number of bytes allocated to buffer responses for slow clients.
func (w *Watcher) Used() int64 { return w.memory.Used() }

// Watch returns a Reader to use in place of a response body from the named backend cluster. The caller must call Stop
// on it.
func (w *Watcher) Watch(response io.Reader, cluster string) *Reader {
	r := &Reader{source: response, cluster: cluster, watcher: w}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.readers[r] = struct{}{}
	if !w.scheduled {
		w.scheduled = true
		time.AfterFunc(checkInterval, w.check)
	}
	return r
}

func (w *Watcher) forget(r *Reader) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.readers, r)
}

func (w *Watcher) check() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for r := range w.readers {
		r.check()
	}
	w.scheduled = len(w.readers) > 0
	if w.scheduled {
		time.AfterFunc(checkInterval, w.check)
	}
}
