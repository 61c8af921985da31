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

// responder writes to a client, and gives up on one that does not read. It would occupy a model server.
type responder struct {
	w       http.ResponseWriter
	control http.ResponseController
	// http10 and http2 are false for HTTP/1.1.
	http10, http2 bool
	// timeout is how long a write may take. 0: any time.
	timeout time.Duration
	// extended is when the deadline of a connection with HTTP/1.1 was set.
	extended time.Time
	// chunks is the connection of the client. It is nil once it is known that the body will not consist of chunks.
	chunks net.Conn
	// flushed says that net/http has sent the headers, and holds nothing back.
	flushed bool
	// req has the audit record, which gets everything before the client does.
	req *request.Request
}

func newResponder(req *request.Request, w http.ResponseWriter, r *http.Request, conn net.Conn, timeout time.Duration) responder {
	o := responder{req: req, w: w, control: *http.NewResponseController(w), http10: !r.ProtoAtLeast(1, 1), http2: r.ProtoMajor == 2, timeout: timeout}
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
	if audit := o.req.Audit; audit != nil {
		audit.WriteHeader(status, o.w.Header())
	}
	o.w.WriteHeader(status)
}

func (o *responder) write(p []byte, flush bool) (err error) {
	if audit := o.req.Audit; audit != nil && audit.Write(p) != nil {
		return request.ErrNotRecorded
	}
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
