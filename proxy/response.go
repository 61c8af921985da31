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

// respond sends a response to the client as it arrives.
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
	// Else net/http can send a length, after which there is no place for trailers.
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
	if e.mayBeStreamOfModel(r) {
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
	r.Header, r.Request = nil, nil // A stream would keep them for long.
	if len(r.Trailer) > 0 {
		h.Set("Trailer", strings.Join(slices.Sorted(maps.Keys(r.Trailer)), ", "))
		if !e.out.http2 {
			delete(h, "Content-Length") // Only chunks can have trailers.
		}
	}
	// net/http would wait for the rest of an incomplete request, and take it away from the server.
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

// A stream waits for its next event with a small buffer. A large one is used while there is more to read than that holds.
const smallBuffer, largeBuffer = 512, 32 << 10

var largeBuffers = sync.Pool{New: func() any { return new([largeBuffer]byte) }}

func (e *exchange) copyBody(r *http.Response) (err error) {
	defer e.stopReadingAhead()
	if r.ContentLength >= 0 {
		err = e.copyParts(r, 0)
	} else {
		small := make([]byte, smallBuffer)
		// The first event can take long. One that has come goes out together with the headers.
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

// copyParts uses a large buffer as long as the parts have at least this size.
func (e *exchange) copyParts(r *http.Response, size int) error {
	large := largeBuffers.Get().(*[largeBuffer]byte)
	defer largeBuffers.Put(large)
	for {
		if n, err := e.copyPart(r, large[:]); n < size || err != nil {
			return err
		}
	}
}

// copyPart forwards what one read returns.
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
		// net/http sends the last part together with the end of the response.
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

// responseBody closes its source as soon as that has ended. The call to a server counts until it is closed, and a slow client
// can take long for the last bytes.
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
		_ = b.source.Close() // Nothing more is read.
	}
}

func (e *exchange) readBody(buffer []byte) (int, error) {
	if e.answer != nil {
		return e.answer.Read(buffer)
	}
	return e.body.Read(buffer)
}

// allowReadingAhead lets the rest of a model's answer go into memory if the next write blocks. The links then run on another
// goroutine, so until stopReadingAhead this one uses nothing of the request but Log.Bytes.
func (e *exchange) allowReadingAhead() {
	if e.answer == nil {
		attempt := e.req.Attempt
		occupiesEngine := attempt.Call != nil && attempt.ProviderHost == ""
		if !occupiesEngine {
			return
		}
		e.answer = e.server.limits.answers.Watch(&e.body, attempt.Backend())
	}
	e.answer.Writing()
}

func (e *exchange) stopReadingAhead() {
	if e.answer != nil {
		e.answer.Stop()
	}
}
