package responsewatch

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"time"
)

const (
	// maxHeaderDelay is how long response headers are delayed while the proxy waits for the start of the body. It is
	// short because clients and load balancers have header timeouts.
	maxHeaderDelay = 2 * time.Second
	// maxBuffered limits the bytes of the body that are buffered while the headers are delayed.
	maxBuffered = 256 << 10
	// maxErrorText is the number of bytes of an error response that is enough to get its message.
	maxErrorText = 4 << 10
)

// readAheadBody wraps a response body so that its start can be inspected, with a time limit. Read later returns the
// inspected bytes again.
type readAheadBody struct {
	io.ReadCloser
	// buffered holds the bytes that were read ahead and that Read has not returned yet. Read returns err after them.
	buffered []byte
	err      error
	// pending delivers the result of the read in progress. It is nil if no read is in progress.
	pending chan part
	// original is the transport's response, and response is the copy that callers use. The transport sets the trailers
	// of original during a read, so they are copied to response only after that read.
	original, response *http.Response
}

type part struct {
	data []byte
	err  error
}

// readAhead wraps r's body for reading ahead. The caller must use the result's response field instead of r.
func readAhead(r *http.Response) *readAheadBody {
	a := &readAheadBody{ReadCloser: r.Body, original: r, response: new(*r)}
	a.response.Body, a.response.Trailer = a, r.Trailer.Clone()
	r.Header, r.Request = nil, nil // Drop these references, which would otherwise stay in memory for as long as the stream lasts.
	return a
}

// more reads the next bytes into the buffer and returns them. ok is false if timeUp fires first. A nil timeUp means no
// time limit.
func (a *readAheadBody) more(timeUp <-chan time.Time) (data []byte, ok bool) {
	if a.pending == nil {
		a.pending = make(chan part, 1)
		go func(results chan<- part, buffer []byte) {
			n, err := a.ReadCloser.Read(buffer)
			results <- part{buffer[:n], err}
		}(a.pending, make([]byte, max(512, len(a.buffered))))
	}
	select {
	case p := <-a.pending:
		a.pending, a.buffered, a.err = nil, append(a.buffered, p.data...), p.err
		return p.data, true
	case <-timeUp:
		return nil, false
	}
}

func (a *readAheadBody) Read(p []byte) (n int, err error) {
	if len(a.buffered) == 0 && a.pending != nil {
		a.more(nil)
	}
	switch {
	case len(a.buffered) > len(p):
		n = copy(p, a.buffered)
		a.buffered = a.buffered[n:]
	case len(a.buffered) > 0, a.err != nil:
		n, err, a.buffered = copy(p, a.buffered), a.err, nil
	default:
		n, err = a.ReadCloser.Read(p)
	}
	if err != nil {
		a.response.Trailer = a.original.Trailer
	}
	return n, err
}

// Refusal returns the start of an error response's body as text. The caller must use the returned response, which still
// has the whole body, instead of r.
func Refusal(r *http.Response) (text string, _ *http.Response) {
	a := readUpTo(r, maxErrorText)
	return string(a.buffered), a.response
}

// Keep closes an error response and returns an in-memory copy. It returns nil if the body is too long, too slow or
// incomplete.
func Keep(r *http.Response) *http.Response {
	a := readUpTo(r, maxBuffered)
	_ = a.Close()
	if !errors.Is(a.err, io.EOF) {
		return nil
	}
	a.response.Body, a.response.Trailer = io.NopCloser(bytes.NewReader(a.buffered)), nil
	return a.response
}

func readUpTo(r *http.Response, size int) *readAheadBody {
	a, timer := readAhead(r), time.NewTimer(maxHeaderDelay)
	defer timer.Stop()
	for ok := true; ok && a.err == nil && len(a.buffered) < size; {
		_, ok = a.more(timer.C)
	}
	return a
}
