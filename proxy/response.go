package proxy

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/request"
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
	e.writeHeader(r)
	return e.copyBody(r)
}

func (e *exchange) writeHeader(r *http.Response) {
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

// responder writes to a client, and gives up on one that does not read. It would occupy a model server.
type responder struct {
	w       http.ResponseWriter
	control http.ResponseController
	http2   bool
	// timeout is how long a write may take. 0: any time.
	timeout time.Duration
	// extended is when the deadline of a connection with HTTP/1.1 was set.
	extended time.Time
	// chunks is the connection of the client. It is nil once it is known that the body will not consist of chunks.
	chunks net.Conn
	// flushed says that net/http has sent the headers, and holds nothing back.
	flushed bool
}

func newResponder(w http.ResponseWriter, r *http.Request, conn net.Conn, timeout time.Duration) responder {
	o := responder{w: w, control: *http.NewResponseController(w), http2: r.ProtoMajor == 2, timeout: timeout}
	if r.Proto == "HTTP/1.1" && r.Method != http.MethodHead {
		o.chunks = conn
	}
	return o
}

// inform sends an informational response.
func (o *responder) inform(status int, h http.Header) {
	request.RemoveHopByHop(h)
	maps.Copy(o.w.Header(), h)
	o.w.WriteHeader(status)
	clear(o.w.Header())
}

func (o *responder) writeHeader(status int) {
	if h := o.w.Header(); status != http.StatusOK || h["Content-Length"] != nil || h["Transfer-Encoding"] != nil {
		o.chunks = nil
	}
	o.w.WriteHeader(status)
}

func (o *responder) write(p []byte, flush bool) (err error) {
	o.setDeadline()
	if isEvent := flush && 0 < len(p) && len(p) <= smallBuffer; isEvent && o.chunks != nil && o.flushed {
		err = o.writeChunk(p)
	} else {
		err = o.writeBuffered(p, flush)
	}
	switch {
	case err == nil, errors.Is(err, http.ErrBodyNotAllowed):
	case errors.Is(err, os.ErrDeadlineExceeded), o.timeout > 0 && time.Since(o.extended) >= o.timeout:
		return request.ErrSlowReader
	default:
		return request.ErrDisconnected
	}
	if o.http2 && o.timeout > 0 {
		// Here a deadline also ends a stream that waits for its server.
		_ = o.control.SetWriteDeadline(time.Time{})
	}
	return nil
}

func (o *responder) writeBuffered(p []byte, flush bool) (err error) {
	if len(p) > 0 {
		_, err = o.w.Write(p)
	}
	if err == nil && flush {
		err = o.control.Flush()
	}
	o.flushed = flush && err == nil
	return err
}

// chunkBuffer has room for a small part, its size and two line endings.
type chunkBuffer [smallBuffer + 8]byte

var chunkBuffers = sync.Pool{New: func() any { return new(chunkBuffer) }}

// writeChunk sends the same bytes as writeBuffered, which takes each event through two buffers and package fmt. net/http keeps no
// state between chunks, so the two can take turns.
func (o *responder) writeChunk(p []byte) error {
	buffer := chunkBuffers.Get().(*chunkBuffer)
	defer chunkBuffers.Put(buffer)
	chunk := append(strconv.AppendInt(buffer[:0], int64(len(p)), 16), "\r\n"...)
	chunk = append(append(chunk, p...), "\r\n"...)
	_, err := o.chunks.Write(chunk)
	if err != nil {
		// net/http ends the request and gives up the connection only if a write of its own fails, as this one must.
		_ = o.control.SetWriteDeadline(time.Unix(1, 0))
		_ = o.writeBuffered(p, true)
	}
	return err
}

func (o *responder) setDeadline() {
	// A little more time saves setting it for each event.
	if slack := o.timeout / 64; o.timeout > 0 && (o.http2 || time.Since(o.extended) > slack) {
		o.extended = time.Now()
		_ = o.control.SetWriteDeadline(o.extended.Add(o.timeout + slack)) // Then the write fails too.
	}
}
