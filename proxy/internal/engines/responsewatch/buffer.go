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

// bufferUntilOutput delays the response headers until the stream has begun, and turns a server failure before that into
// an error response. It waits for at most maxHeaderDelay, unless the client gets keep-alives or a first-token timeout
// is set. A first-token timeout replaces maxHeaderDelay, because a fallback can take over only while the headers are
// delayed.
func (a *Response) bufferUntilOutput(r *http.Response) (*http.Response, error) {
	c := a.call
	paused := c.HeaderTimer != nil && c.HeaderTimer.Stop()
	if paused {
		defer c.HeaderTimer.Reset(c.HeaderTimeout)
	}
	var timeUp <-chan time.Time
	if a.first == nil && !c.BuffersUntilOutput {
		timer := time.NewTimer(maxHeaderDelay)
		defer timer.Stop()
		timeUp = timer.C
	}
	a.readAhead = readAhead(r)
	r = a.readAhead.response
	err := a.await(timeUp, a.inspect)
	if err == nil && a.failure == nil {
		a.source, a.call.Begun, r.Body = a.readAhead, a.opened, a
		return r, nil
	}
	_ = a.readAhead.Close() // The remainder of the stream is discarded.
	if err != nil {
		return nil, err
	}
	r.StatusCode, r.Trailer = a.call.Failure.Status, nil
	sse.DropLength(r)
	r.Header.Set("Content-Type", "application/json")
	r.ContentLength, r.Body = int64(len(a.failure)), io.NopCloser(bytes.NewReader(a.failure))
	return r, nil
}

// await buffers the stream until it has data that must go to the client, an event reports a failure, or timeUp fires.
// It returns an error if the stream ends before that. inspect is called with the bytes as they arrive.
func (a *Response) await(timeUp <-chan time.Time, inspect func(p []byte, last bool)) error {
	body := a.readAhead
	for inTime := true; inTime && !a.isDecided() && body.err == nil; {
		var data []byte
		a.clock.start()
		data, inTime = body.more(timeUp)
		a.clock.stop()
		inspect(data, body.err != nil)
		a.mustForward = a.mustForward || len(body.buffered) > maxBuffered
	}
	a.seen = len(body.buffered)
	// A response can be empty. Its stream then ends right after the opening events.
	a.mustForward = a.mustForward || a.opened && errors.Is(body.err, io.EOF)
	if a.isDecided() || body.err == nil {
		return nil
	}
	return cmp.Or(context.Cause(a.ctx), fmt.Errorf("%w: %w", ErrNoEvent, body.err))
}

// isDecided reports whether the buffered bytes determine what the client gets: the stream, or an error response
// instead.
func (a *Response) isDecided() bool { return a.mustForward || a.failure != nil }

// Pending reports whether another server's stream could still replace this stream, although its headers have been
// released. That is possible while the client has been sent nothing but keep-alives, and only if the caller calls Await
// before each Read.
func (a *Response) Pending() bool {
	if a.readAhead == nil || !a.events || a.call.Failure != nil {
		return false
	}
	onlyKeepAlives := !a.opened && len(a.splitter.Rest()) == 0
	return !a.mustForward || onlyKeepAlives
}

// Await blocks until a Pending stream can be read without waiting. If the stream fails instead, Await returns an error
// or sets Call.Failure, and Read then passes the failure on to the client.
func (a *Response) Await() error {
	if a.mustForward && len(a.readAhead.buffered) > 0 {
		return nil
	}
	a.mustForward = false
	return a.await(nil, a.inspectOnBorrowedStack)
}
