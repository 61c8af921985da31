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

// timePerByte is the waiting time that a byte earns its client, who must send 500 of them a second in the long run.
const timePerByte = 2 * time.Millisecond

// upload reads the body of a request from its client. It ends one that is too large or too slow.
type upload struct {
	source io.Reader
	out    *responder
	limits *limits

	// reading is held during Read, which a transport can call after the end of the handler.
	reading  sync.Mutex
	size     int64
	patience time.Duration

	mu                sync.Mutex
	complete, stopped bool
	err               error
}

func newUpload(r *http.Request, out *responder, l *limits) *upload {
	return &upload{source: r.Body, out: out, limits: l, patience: out.timeout}
}

func (u *upload) Read(p []byte) (int, error) {
	u.reading.Lock()
	defer u.reading.Unlock()
	start := time.Now()
	if !u.setDeadline(start.Add(u.patience)) {
		return 0, http.ErrBodyReadAfterClose
	}
	n, err := u.source.Read(p)
	if u.out.http2 {
		// Here a deadline also expires between reads. With HTTP/1.1, net/http removes it at the end of the body.
		u.setDeadline(time.Time{})
	}
	left := u.patience - time.Since(start)
	u.size, u.patience = u.size+int64(n), min(u.out.timeout, left+time.Duration(n)*timePerByte)

	u.mu.Lock()
	defer u.mu.Unlock()
	switch {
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

// setDeadline reports whether the body may still be read.
func (u *upload) setDeadline(t time.Time) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	if !u.stopped && !u.complete && u.out.timeout > 0 {
		_ = u.out.control.SetReadDeadline(t) // Then the read fails too.
	}
	return !u.stopped
}

// incomplete reports whether the client has more to send. u can be nil.
func (u *upload) incomplete() bool {
	if u == nil {
		return false
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	return !u.complete
}

// interrupt makes a read that waits for the client fail. Any goroutine can call it, and u can be nil.
func (u *upload) interrupt() {
	if u == nil {
		return
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	if !u.stopped && !u.complete {
		u.stopped = true
		_ = u.out.control.SetReadDeadline(time.Unix(1, 0)) // Then the connection is closed already.
	}
}

// Stop ends the reading, and returns what was wrong with the body. The handler must call it. u can be nil.
func (u *upload) Stop() error {
	if u == nil {
		return nil
	}
	u.mu.Lock()
	u.stopped = true
	u.mu.Unlock()
	if !u.out.http2 && u.incomplete() {
		// If a read is still open after the handler, net/http removes the deadline and waits for the rest without one.
		_ = u.out.control.SetReadDeadline(time.Unix(1, 0))
		u.reading.Lock()
		defer u.reading.Unlock()
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.err
}
