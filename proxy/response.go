package proxy

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
)

var errIncomplete = errors.New("the backend closed the connection before the end of the response")

// respond streams a response to the client as it arrives, including its trailers.
func (e *exchange) respond(r *http.Response) error {
	e.req.Respond(r)
	if r.StatusCode == http.StatusSwitchingProtocols {
		return e.switchProtocols(r)
	}
	if err := e.sendHeaderAndBody(r); err != nil {
		return err
	}
	if len(r.Trailer) == 0 {
		return nil
	}
	// Flush first. Otherwise net/http may send a Content-Length, which rules out trailers.
	if err := e.out.write(nil, true); err != nil {
		return err
	}
	h := e.out.w.Header()
	for name, values := range r.Trailer {
		delete(h, name)
		h[http.TrailerPrefix+name] = values
	}
	return nil
}

func (e *exchange) sendHeaderAndBody(r *http.Response) error {
	if e.keepAlives != nil {
		return e.respondWithKeepAlives(r)
	}
	if e.mayBeModelStream(r) {
		e.followStream()
	}
	e.writeHeader(r)
	return e.endBody(e.copyBody(r))
}

func (e *exchange) writeHeader(r *http.Response) {
	if e.stream != nil {
		e.stream.Begin(r)
	}
	h := e.out.w.Header()
	maps.Copy(h, r.Header)
	r.Header, r.Request = nil, nil // Release the headers and the request, which a long stream would otherwise keep in memory.
	if len(r.Trailer) > 0 {
		h.Set("Trailer", strings.Join(slices.Sorted(maps.Keys(r.Trailer)), ", "))
		if !e.out.http2 {
			delete(h, "Content-Length") // In HTTP/1.1, only a chunked body can have trailers.
		}
	}
	// Close the connection after a response that begins before the request body is complete. Otherwise net/http would
	// wait for the rest of the body and consume it, so the server would not receive it.
	early := !e.out.http2 && e.upload.incomplete()
	if early {
		e.conn.linger.Store(true)
	}
	if early || e.conn.surplus.Load() || e.conn.closing.Load() || e.server.draining.Load() {
		// With HTTP/2, net/http sends GOAWAY instead.
		h.Set("Connection", "close")
	} else if !e.out.http2 {
		e.keptAlive = true
		e.server.keptAlive.Add(1)
	}
	if endsWithConnection := e.out.http10 && h["Content-Length"] == nil; endsWithConnection {
		e.conn.resetOnClose(true)
	}
	e.out.writeHeader(r.StatusCode)
}

// smallBuffer and largeBuffer are the sizes of the buffers that copy a response. A stream waits for its next event with
// a small buffer, and uses a large buffer only while reads return at least smallBuffer bytes.
const smallBuffer, largeBuffer = 512, 32 << 10

var largeBuffers = sync.Pool{New: func() any { return new([largeBuffer]byte) }}

func (e *exchange) copyBody(r *http.Response) (err error) {
	defer e.stopReadingAhead()
	if r.ContentLength >= 0 {
		err = e.copyParts(r, 0)
	} else {
		small := make([]byte, smallBuffer)
		// Flush the headers now, because the first event can take a long time. If it has already arrived, it is sent
		// together with the headers instead.
		call := e.req.Attempt.Call
		err = e.write(nil, call == nil || !call.Begun)
		for err == nil {
			var n int
			n, err = e.copyPart(r, small)
			if n == len(small) && err == nil {
				err = e.copyParts(r, smallBuffer)
			}
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

// copyParts copies the response body with a large buffer, until a read returns fewer than size bytes or an error.
func (e *exchange) copyParts(r *http.Response, size int) error {
	large := largeBuffers.Get().(*[largeBuffer]byte)
	defer largeBuffers.Put(large)
	for {
		if n, err := e.copyPart(r, large[:]); n < size || err != nil {
			return err
		}
	}
}

// copyPart reads from the response body once, and sends that data to the client.
func (e *exchange) copyPart(r *http.Response, buffer []byte) (int, error) {
	n, err := e.readBody(buffer)
	complete := errors.Is(err, io.EOF)
	if e.req.Log.Bytes == 0 && (n > 0 || complete) && !e.req.Replied {
		e.server.firstByte(&e.req.Log)
	}
	if n > 0 {
		e.req.Log.Bytes += int64(n)
		if err == nil {
			e.allowReadingAhead()
		}
		// Do not flush the last part, so that net/http sends it together with the end of the response.
		if err := e.write(buffer[:n], !complete && e.req.Log.Bytes != r.ContentLength); err != nil {
			return n, err
		}
	}
	switch {
	case err == nil, complete:
		return n, err
	case errors.Is(err, io.ErrUnexpectedEOF):
		return n, errIncomplete
	}
	return n, fmt.Errorf("the response of the backend is incomplete: %w", err)
}

// responseBody closes the upstream body as soon as a read returns EOF or an error. The call counts as load on its
// server until the body is closed, and a slow client can take a long time to read the last bytes.
type responseBody struct {
	source io.ReadCloser
	closed bool
}

func (b *responseBody) Read(p []byte) (int, error) {
	n, err := b.source.Read(p)
	if err != nil {
		b.close()
	}
	return n, err
}

func (b *responseBody) close() {
	if !b.closed {
		b.closed = true
		_ = b.source.Close() // Nothing more will be read.
	}
}

func (e *exchange) readBody(buffer []byte) (int, error) {
	if e.readAhead != nil {
		return e.readAhead.Read(buffer)
	}
	return e.body.Read(buffer)
}

// allowReadingAhead lets the rest of a model's response be buffered in memory if the next write to the client blocks.
// The middleware then runs on another goroutine, so until stopReadingAhead, the calling goroutine must not use any
// field of the request except Log.Bytes.
func (e *exchange) allowReadingAhead() {
	if e.readAhead == nil {
		attempt := e.req.Attempt
		occupiesEngine := attempt.Call != nil && attempt.ProviderHost == ""
		if !occupiesEngine {
			return
		}
		e.readAhead = e.server.limits.readAhead.Watch(&e.body, attempt.Backend())
	}
	e.readAhead.Writing()
}

func (e *exchange) stopReadingAhead() {
	if e.readAhead != nil {
		e.readAhead.Stop()
	}
}
