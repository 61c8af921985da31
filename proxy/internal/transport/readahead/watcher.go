// Package readahead takes an answer from its engine while the client is too slow for it.
//
// The work of an engine counts until its response has been read to the end. If the data plane read only as fast as the client
// does, a slow client would keep a slot of an engine that has long finished.
//
// Nearly all clients keep up, and must not pay for the others with a goroutine, a timer or a buffer. But net/http does not say
// when a write blocks. So one Watcher looks at all open answers a few times a second. If it finds an answer in a write twice in
// a row, a goroutine reads that answer into memory, until the answer ends, the client catches up, or the memory is used up.
package readahead

import (
	"io"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// checkInterval is the time between two looks at the open answers.
const checkInterval = 100 * time.Millisecond

// Watcher finds the answers whose clients are slow. It does nothing while no answer is open.
type Watcher struct {
	memory *fairshare.Pool
	// maxEach limits the memory of one answer.
	maxEach int64

	mu        sync.Mutex
	readers   map[*Reader]struct{}
	scheduled bool
}

// NewWatcher returns a Watcher that keeps at most so many bytes. One answer can have half of them. The last quarter is not for
// the team that holds the most.
func NewWatcher(memory int64) *Watcher {
	headroom := func(int64) int64 { return memory / 4 }
	return &Watcher{memory: fairshare.New(memory, headroom), maxEach: memory / 2, readers: map[*Reader]struct{}{}}
}

// Used returns the bytes that are kept for slow clients.
func (w *Watcher) Used() int64 { return w.memory.Used() }

// Watch returns a Reader that takes the place of the answer of a cluster. The caller must call its Stop.
func (w *Watcher) Watch(answer io.Reader, cluster string) *Reader {
	r := &Reader{source: answer, cluster: cluster, watcher: w}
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
