package readahead

import (
	"fmt"
	"io"
	"runtime/debug"
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// Reader reads a response body on behalf of a client, and reads ahead when the client is slow. Its methods must be
// called from one goroutine.
//
// Once the Writing method has been called, a background goroutine can start to read the source. Until Stop has
// returned, the caller must therefore not touch any state that reading the source modifies.
type Reader struct {
	source  io.Reader
	cluster string
	watcher *Watcher

	mu sync.Mutex
	// writing is true while the caller is writing to its client. wasWriting is the value of writing at the previous
	// check.
	writing, wasWriting bool
	// backlog holds the bytes that were read ahead, and is nil unless the client has fallen behind. err is returned
	// once the backlog is drained.
	backlog *backlog
	err     error
	// filling is non-nil while a goroutine reads ahead, and is closed when that goroutine exits. stopping tells the
	// goroutine to exit.
	filling  chan struct{}
	stopping bool
	// panicked describes a panic in the read-ahead goroutine, or is nil.
	panicked error
}

// Writing records that the caller is writing to its client from now until the next Read. It must not be called after
// the source has ended.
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

// readBacklog reads the bytes that were read ahead. If it returns 0 and nil, the backlog is empty and the read-ahead
// goroutine has stopped, so the caller can read the source directly.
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

// Stop frees the buffered bytes and hands the source back to the caller. It waits for any read of the source that is in
// progress. After a failed write, that wait is short, because net/http then cancels the request's context.
func (r *Reader) Stop() {
	r.watcher.forget(r)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stopFilling()
	if r.backlog != nil {
		r.backlog.release()
	}
	if r.panicked != nil {
		panic(r.panicked) // Panic again on the caller's goroutine, where net/http logs the panic and aborts only this request.
	}
}

// stopFilling stops the read-ahead goroutine, if there is one, and waits for it to exit. It releases the mutex while it
// waits.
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

// check starts reading ahead if the caller was writing to its client at two consecutive checks. It also resumes a
// read-ahead that had stopped for lack of memory.
func (r *Reader) check() {
	r.mu.Lock()
	defer r.mu.Unlock()
	slow := r.writing && r.wasWriting
	r.wasWriting = r.writing
	if !slow || r.filling != nil || r.err != nil {
		return
	}
	if r.backlog == nil {
		r.backlog = &backlog{reservation: r.watcher.memory.NewReservation(fairshare.OwnerOf(r.cluster), nil), limit: r.watcher.maxEach}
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

// filled records the result of a read. It returns the buffer for the next read, or nil if reading ahead should stop.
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
