package responsewatch

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// hold waits until the stream has begun. A limit on the first token takes the place of holdTime: only while the headers
// are held can a fallback take over.
func (a *Response) hold(r *http.Response) (*http.Response, error) {
	c := a.call
	paused := c.HeaderTimer != nil && c.HeaderTimer.Stop()
	if paused {
		defer c.HeaderTimer.Reset(c.HeaderTimeout)
	}
	var timeUp <-chan time.Time
	if a.first == nil && !c.BuffersUntilOutput {
		timer := time.NewTimer(holdTime)
		defer timer.Stop()
		timeUp = timer.C
	}
	a.held = readAhead(r)
	r = a.held.response
	err := a.await(timeUp, a.look)
	if err == nil && a.failure == nil {
		a.source, a.call.Begun, r.Body = a.held, a.opened, a
		return r, nil
	}
	_ = a.held.Close() // Nobody reads the rest.
	if err != nil {
		return nil, err
	}
	r.StatusCode, r.Trailer = a.call.Failure.Status, nil
	sse.DropLength(r)
	r.Header.Set("Content-Type", "application/json")
	r.ContentLength, r.Body = int64(len(a.failure)), io.NopCloser(bytes.NewReader(a.failure))
	return r, nil
}

// await holds the stream until the client is due something, an event reports a failure, or the time is up. It returns an error
// if the stream ends before that. look reads the bytes that arrive.
func (a *Response) await(timeUp <-chan time.Time, look func(p []byte, last bool)) error {
	body := a.held
	for inTime := true; inTime && !a.isDecided() && body.err == nil; {
		var data []byte
		a.clock.start()
		data, inTime = body.more(timeUp)
		a.clock.stop()
		look(data, body.err != nil)
		a.due = a.due || len(body.held) > maxHeld
	}
	a.seen = len(body.held)
	// An answer can be empty: then nothing but its opening comes before the end.
	a.due = a.due || a.opened && errors.Is(body.err, io.EOF)
	if a.isDecided() || body.err == nil {
		return nil
	}
	return cmp.Or(context.Cause(a.ctx), fmt.Errorf("%w: %w", ErrNoEvent, body.err))
}

// isDecided reports whether the held bytes show what the client gets: the stream, or an error in its place.
func (a *Response) isDecided() bool { return a.due || a.failure != nil }

// Pending reports whether the stream of another server could still take the place of this one, although its headers have been
// released. That holds while the client is due nothing but keep-alives, and only if each Read comes after Await.
func (a *Response) Pending() bool {
	if a.held == nil || !a.events || a.call.Failure != nil {
		return false
	}
	onlyKeepAlives := !a.opened && len(a.splitter.Rest()) == 0
	return !a.due || onlyKeepAlives
}

// Await returns when a Pending stream can be read without waiting. If it has failed instead, the result is an error, or the
// Failure of the Call is set. Read then tells the client of that.
func (a *Response) Await() error {
	if a.due && len(a.held.held) > 0 {
		return nil
	}
	a.due = false
	return a.await(nil, a.lookOnBorrowedStack)
}
