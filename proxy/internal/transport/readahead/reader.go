package readahead

import (
	"fmt"
	"io"
	"runtime/debug"
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// Reader is an answer on its way to a client. One goroutine calls its methods.
//
// After Writing, another goroutine can begin to read the source. So until Stop has returned, the caller must leave alone
// whatever a read of the source changes.
type Reader struct {
	source  io.Reader
	cluster string
	watcher *Watcher

	mu sync.Mutex
	// writing says that the caller is sending what it has read, and wasWriting that it did so at the last check.
	writing, wasWriting bool
	// backlog is nil until the client has been slow. Then it has what was read ahead, and err follows that.
	backlog *backlog
	err     error
	// filling is nil unless a goroutine reads ahead, and is closed when that ends. stopping tells it to end.
	filling  chan struct{}
	stopping bool
	// panicked describes a panic of that goroutine.
	panicked error
}

// Writing says that the caller waits for its client from now until its next Read. The source must not have ended.
func (r *Reader) Writing() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.writing = true
}

func (r *Reader) Read(p []byte) (int, error) {
	if n, err := r.readBacklog(p); n > 0 || err != nil {
		return n, err
	}
	return r.source.Read(p)
}

// readBacklog returns nothing if the source is next, and nobody else reads it.
func (r *Reader) readBacklog(p []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.writing = false
	if r.backlog == nil {
		return 0, nil
	}
	if r.backlog.unread == 0 {
		r.stopFilling() // The client has caught up.
	}
	if r.backlog.unread > 0 {
		return r.backlog.read(p), nil
	}
	r.backlog.release()
	r.backlog = nil
	return 0, r.err
}

// Stop frees the memory, and leaves the source to the caller. It waits for a read of the source that is under way. That is
// short after a failed write, because net/http then ends the context of the request.
func (r *Reader) Stop() {
	r.watcher.forget(r)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stopFilling()
	if r.backlog != nil {
		r.backlog.release()
	}
	if r.panicked != nil {
		panic(r.panicked) // Here net/http logs it, and it ends only this request.
	}
}

// stopFilling returns when no goroutine reads ahead. It releases the mutex while it waits.
func (r *Reader) stopFilling() {
	filling := r.filling
	if filling == nil {
		return
	}
	r.stopping = true
	r.mu.Unlock()
	<-filling
	r.mu.Lock()
}

// check begins to read ahead if the client is slow. It also goes on with an answer for which the memory was used up.
func (r *Reader) check() {
	r.mu.Lock()
	defer r.mu.Unlock()
	slow := r.writing && r.wasWriting
	r.wasWriting = r.writing
	if !slow || r.filling != nil || r.err != nil {
		return
	}
	if r.backlog == nil {
		r.backlog = &backlog{claim: r.watcher.memory.NewReservation(fairshare.OwnerOf(r.cluster), nil), limit: r.watcher.maxEach}
	}
	if space := r.backlog.space(); space != nil {
		r.filling, r.stopping = make(chan struct{}), false
		go r.fill(space)
	}
}

// fill reads the source into the backlog.
func (r *Reader) fill(space []byte) {
	defer r.endFilling()
	for space != nil {
		n, err := r.source.Read(space)
		space = r.filled(n, err)
	}
}

// filled records the result of a read, and returns the space for the next one, or nil if none should follow.
func (r *Reader) filled(n int, err error) []byte {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.backlog.commit(n)
	r.err = err
	if err != nil || r.stopping {
		return nil
	}
	return r.backlog.space()
}

func (r *Reader) endFilling() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if value := recover(); value != nil {
		r.panicked = fmt.Errorf("read a response ahead: %v\n%s", value, debug.Stack())
		r.err = r.panicked
	}
	close(r.filling)
	r.filling = nil
}
