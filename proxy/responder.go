package proxy

import (
	"errors"
	"maps"
	"net"
	"net/http"
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// responder writes a response to a client. It times out if the client stops reading, because that client would keep a
// model server occupied.
type responder struct {
	w       http.ResponseWriter
	control http.ResponseController
	// http10 and http2 identify the request's protocol. Both are false for HTTP/1.1.
	http10, http2 bool
	// timeout is how long one write may take, or 0 for no limit.
	timeout time.Duration
	// extended is when the write deadline was last extended.
	extended time.Time
	// chunks is the client's connection, to which writeChunk writes directly. It is nil once the body is known not to
	// use chunked encoding.
	chunks net.Conn
	// flushed is true if net/http has sent the headers and has no buffered data.
	flushed bool
	// req provides the audit record, to which all output is written before it goes to the client.
	req *request.Request
}

func newResponder(req *request.Request, w http.ResponseWriter, r *http.Request, conn net.Conn, timeout time.Duration) responder {
	o := responder{req: req, w: w, control: *http.NewResponseController(w), http10: !r.ProtoAtLeast(1, 1), http2: r.ProtoMajor == 2, timeout: timeout}
	if r.Proto == "HTTP/1.1" && r.Method != http.MethodHead {
		o.chunks = conn
	}
	return o
}

// inform sends an informational (1xx) response.
func (r *responder) inform(status int, h http.Header) {
	request.RemoveHopByHop(h)
	maps.Copy(r.w.Header(), h)
	r.w.WriteHeader(status)
	clear(r.w.Header())
}

func (r *responder) writeHeader(status int) {
	if h := r.w.Header(); status != http.StatusOK || h["Content-Length"] != nil || h["Transfer-Encoding"] != nil {
		r.chunks = nil
	}
	if audit := r.req.Audit; audit != nil {
		audit.WriteHeader(status, r.w.Header())
	}
	r.w.WriteHeader(status)
}

func (r *responder) write(p []byte, flush bool) (err error) {
	if audit := r.req.Audit; audit != nil && audit.Write(p) != nil {
		return request.ErrNotRecorded
	}
	r.setDeadline()
	if isEvent := flush && 0 < len(p) && len(p) <= smallBuffer; isEvent && r.chunks != nil && r.flushed {
		err = r.writeChunk(p)
	} else {
		err = r.writeBuffered(p, flush)
	}
	switch {
	case err == nil, errors.Is(err, http.ErrBodyNotAllowed):
	case errors.Is(err, os.ErrDeadlineExceeded), r.timeout > 0 && time.Since(r.extended) >= r.timeout:
		return request.ErrSlowReader
	default:
		return request.ErrDisconnected
	}
	if r.http2 && r.timeout > 0 {
		// Clear the deadline between writes. With HTTP/2, it would also end a stream that is only waiting for its
		// server.
		_ = r.control.SetWriteDeadline(time.Time{})
	}
	return nil
}

func (r *responder) writeBuffered(p []byte, flush bool) (err error) {
	if len(p) > 0 {
		_, err = r.w.Write(p)
	}
	if err == nil && flush {
		err = r.control.Flush()
	}
	r.flushed = flush && err == nil
	return err
}

// chunkBuffer holds one HTTP/1.1 chunk: up to smallBuffer bytes of data, the chunk size and two line endings.
type chunkBuffer [smallBuffer + 8]byte

var chunkBuffers = sync.Pool{New: func() any { return new(chunkBuffer) }}

// writeChunk writes p directly to the connection as an HTTP/1.1 chunk. It sends the same bytes as writeBuffered, but
// avoids passing each event through two buffers and package fmt. net/http keeps no state between chunks, so calls to
// the two methods can be mixed.
func (r *responder) writeChunk(p []byte) error {
	buffer := chunkBuffers.Get().(*chunkBuffer)
	defer chunkBuffers.Put(buffer)
	chunk := append(strconv.AppendInt(buffer[:0], int64(len(p)), 16), "\r\n"...)
	chunk = append(append(chunk, p...), "\r\n"...)
	_, err := r.chunks.Write(chunk)
	if err != nil {
		// net/http ends the request and drops the connection only if one of its own writes fails, so force such a
		// failure with an expired deadline.
		_ = r.control.SetWriteDeadline(time.Unix(1, 0))
		_ = r.writeBuffered(p, true)
	}
	return err
}

func (r *responder) setDeadline() {
	// Adding some slack to the deadline avoids having to set it for every event.
	if slack := r.timeout / 64; r.timeout > 0 && (r.http2 || time.Since(r.extended) > slack) {
		r.extended = time.Now()
		_ = r.control.SetWriteDeadline(r.extended.Add(r.timeout + slack)) // If this fails, the write fails too.
	}
}
