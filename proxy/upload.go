package proxy

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// timePerByte is the additional waiting time that a client earns for each byte of request body. On average, a client
// must therefore send at least 500 bytes per second.
const timePerByte = 2 * time.Millisecond

// upload reads a request body from the client, and fails if the body is too large, arrives too slowly or is
// rejected by a check.
type upload struct {
	source io.Reader
	out    *responder
	limits *limits

	// reading is locked during Read, so that Stop can wait for it. A transport can call Read after the handler has
	// returned.
	reading       sync.Mutex
	size          int64
	waitAllowance time.Duration
	check         func(chunk []byte) error

	mu                sync.Mutex
	complete, stopped bool
	err               error
}

func newUpload(r *http.Request, out *responder, l *limits) *upload {
	return &upload{source: r.Body, out: out, limits: l, waitAllowance: out.timeout}
}

// Check implements request.Upload.
func (u *upload) Check(next func(chunk []byte) error) bool {
	// A transport of an earlier attempt can be blocked in Read.
	if !u.reading.TryLock() {
		return false
	}
	defer u.reading.Unlock()
	if u.size > 0 {
		return false
	}
	u.check = next
	return true
}

func (u *upload) Read(p []byte) (int, error) {
	u.reading.Lock()
	defer u.reading.Unlock()
	start := time.Now()
	if !u.setDeadline(start.Add(u.waitAllowance)) {
		return 0, http.ErrBodyReadAfterClose
	}
	n, err := u.source.Read(p)
	if u.out.http2 {
		// Clear the deadline, because with HTTP/2 it also expires between reads. With HTTP/1.1, net/http clears it at
		// the end of the body.
		u.setDeadline(time.Time{})
	}
	left := u.waitAllowance - time.Since(start)
	u.size, u.waitAllowance = u.size+int64(n), min(u.out.timeout, left+time.Duration(n)*timePerByte)
	var rejection error
	if u.check != nil {
		rejection = u.check(p[:n])
	}

	u.mu.Lock()
	defer u.mu.Unlock()
	switch {
	case rejection != nil:
		u.err = rejection
	case u.limits.maxBody > 0 && u.size > u.limits.maxBody:
		u.err = u.limits.bodyTooLarge
	case err == nil, errors.Is(err, io.EOF):
		u.complete = err != nil && !u.stopped
		return n, err
	case u.out.timeout > 0 && left <= 0:
		u.err = errSlowSender
	case u.stopped:
		return 0, http.ErrBodyReadAfterClose
	default:
		u.err = fmt.Errorf("%w: %w", request.ErrBadBody, err)
	}
	return 0, u.err
}

// setDeadline sets the read deadline if the body is still being read with a timeout. It returns false if the upload has
// been stopped.
func (u *upload) setDeadline(t time.Time) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	if !u.stopped && !u.complete && u.out.timeout > 0 {
		_ = u.out.control.SetReadDeadline(t) // If this fails, the read fails too.
	}
	return !u.stopped
}

// incomplete reports whether the request body has not been read to its end. u can be nil.
func (u *upload) incomplete() bool {
	if u == nil {
		return false
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	return !u.complete
}

// interrupt stops an unfinished upload, and fails any read that is waiting for the client. Any goroutine can call it,
// and u can be nil.
func (u *upload) interrupt() {
	if u == nil {
		return
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	if !u.stopped && !u.complete {
		u.stopped = true
		_ = u.out.control.SetReadDeadline(time.Unix(1, 0)) // This fails only if the connection is already closed.
	}
}

// Stop prevents further reads, and returns the error that reading the body ran into, if any. The handler must call it
// before returning. u can be nil.
func (u *upload) Stop() error {
	if u == nil {
		return nil
	}
	u.mu.Lock()
	u.stopped = true
	u.mu.Unlock()
	if !u.out.http2 && u.incomplete() {
		// End any pending read now. If a read is still pending after the handler returns, net/http clears the deadline
		// and waits indefinitely for the rest of the body.
		_ = u.out.control.SetReadDeadline(time.Unix(1, 0))
		u.reading.Lock()
		defer u.reading.Unlock()
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.err
}
