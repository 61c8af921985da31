package keepalive

import (
	"net/http"
	"sync"
)

// EarlyHeader has the headers that go out with a keep-alive which comes before the response. Links add to them while the request
// waits, and the timer of a Sender takes those that are known by then.
type EarlyHeader struct {
	mu sync.Mutex
	// header is nil once the client has got any headers.
	header http.Header
}

// NewEarlyHeader returns an EarlyHeader that owns h.
func NewEarlyHeader(h http.Header) *EarlyHeader { return &EarlyHeader{header: h} }

// Edit calls change unless it is too late for that. The EarlyHeader can be nil.
func (e *EarlyHeader) Edit(change func(http.Header)) {
	if e == nil {
		return
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.header != nil {
		change(e.header)
	}
}

// take returns the headers, and ends their edits. The EarlyHeader can be nil.
func (e *EarlyHeader) take() (h http.Header) {
	e.Edit(func(known http.Header) { h, e.header = known, nil })
	return h
}
