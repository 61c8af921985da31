package keepalive

import (
	"net/http"
	"sync"
)

// EarlyHeader holds the response headers to send if a keep-alive goes out before the real response arrives. Middleware
// adds headers while the request waits, and the Sender's timer sends whichever are set when it fires.
type EarlyHeader struct {
	mu sync.Mutex
	// header is nil once any headers have been sent to the client.
	header http.Header
}

// NewEarlyHeader returns an EarlyHeader that takes ownership of h.
func NewEarlyHeader(h http.Header) *EarlyHeader { return &EarlyHeader{header: h} }

// Edit calls change with the headers. It does nothing if headers have already been sent to the client, or if e is nil.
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

// take returns the headers and makes later calls to Edit do nothing. It returns nil if e is nil.
func (e *EarlyHeader) take() (h http.Header) {
	e.Edit(func(known http.Header) { h, e.header = known, nil })
	return h
}
