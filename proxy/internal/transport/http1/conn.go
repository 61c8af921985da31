package http1

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
)

// maxHeaderBytes limits the total size of a response's headers, including the headers of any 1xx responses before it.
const maxHeaderBytes = 1 << 20

// readBuffer is the size of a connection's read buffer. It is small because every open stream needs its own buffer.
// Large reads bypass it.
const readBuffer = 1 << 10

// ErrStale is returned when a reused connection closes before the first byte of a response arrives.
var ErrStale = errors.New("the server closed a kept-alive connection as it was reused")

// Conn is an HTTP/1.1 connection to a server. It carries one request at a time.
type Conn struct {
	pool *Pool
	// socket reads and writes the raw connection, through TLS if the connection uses it.
	socket io.ReadWriter
	raw    net.Conn
	limit  io.LimitedReader
	reader *bufio.Reader
	// aborted is the cause that was passed to Pool.Abort, or nil if the connection has not been aborted.
	aborted atomic.Pointer[error]

	// list is the idle list that the connection returns to. It is nil before the first response.
	list                 *idleList
	idleSince            time.Time
	idleFor, idleTimeout time.Duration
}

func newConn(p *Pool, socket net.Conn) *Conn {
	c := &Conn{pool: p, socket: tcpconn.Direct(socket)}
	c.limit.R = c.socket
	if secure, ok := socket.(*tls.Conn); ok {
		socket = secure.NetConn()
	}
	c.raw, c.reader = socket, bufio.NewReaderSize(&c.limit, readBuffer)
	p.open.Store(c, nil)
	return c
}

// close closes the raw connection and removes it from the pool. It skips the TLS shutdown, which can block.
func (c *Conn) close() {
	c.pool.open.Delete(c)
	_ = c.raw.Close()
}

// quiet reports whether the connection is open and has no unread bytes, which would be mistaken for the next response.
func (c *Conn) quiet() bool {
	if _, ok := c.socket.(*tls.Conn); ok {
		// With a deadline in the past, a TLS read returns only data that is already buffered.
		_ = c.raw.SetReadDeadline(time.Unix(1, 0))
		if _, err := c.reader.Peek(1); !errors.Is(err, os.ErrDeadlineExceeded) {
			return false
		}
		if err := c.raw.SetReadDeadline(time.Time{}); err != nil {
			return false
		}
	}
	socket, isTCP := c.raw.(*net.TCPConn)
	return isTCP && c.reader.Buffered() == 0 && tcpconn.Quiet(socket)
}

// RoundTrip sends a request and closes its body. A reusable connection returns to its Pool once the response has been
// read to the end. informational, if not nil, is called for each 1xx response other than 101.
func (c *Conn) RoundTrip(r *http.Request, informational func(int, http.Header)) (*http.Response, error) {
	x := &call{conn: c, ctx: r.Context(), detach: context.AfterFunc(r.Context(), c.close)}
	if b := body.Of(r); small(b) {
		x.writeAtOnce(r)
	} else {
		// Write in the background, because the server can respond before it has read the whole request.
		go x.writeInParts(r)
	}
	response, err := x.read(r, informational)
	if err != nil {
		x.end(false)
		return nil, x.causeOf(err)
	}
	c.pool.planReuse(c, response)
	switch {
	case response.StatusCode == http.StatusSwitchingProtocols:
		response.Body = upgraded{c.reader, c.socket, x}
	case response.Body == http.NoBody:
		x.end(true)
	case len(response.TransferEncoding) > 0:
		x.body, response.Body = newChunkedBody(c, &response.Trailer), x
	default:
		x.body, response.Body = response.Body, x
	}
	return response, nil
}

func small(b *body.Body) bool {
	if b == nil {
		return true
	}
	data, ok := b.Borrow()
	return ok && len(data) <= body.Small
}

// call is one request and response on a connection. It also serves as the response's body.
type call struct {
	conn *Conn
	ctx  context.Context
	// detach stops the cancellation of ctx from closing the connection. It returns false if ctx was already canceled.
	detach      func() bool
	body        io.Reader
	sent, ended atomic.Bool
	// invalid is the error from serializing the request or reading its body, or nil.
	invalid atomic.Pointer[error]

	writing  sync.Mutex
	writeErr error
}

var (
	buffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}
	writers = sync.Pool{New: func() any { return bufio.NewWriter(nil) }}
)

func (x *call) writeAtOnce(r *http.Request) {
	buffer := buffers.Get().(*bytes.Buffer)
	defer buffers.Put(buffer)
	buffer.Reset()
	var err error
	if isUsual := writeUsual(buffer, r); !isUsual {
		buffer.Reset()
		err = r.Write(buffer)
	}
	if err == nil {
		_, err = x.Write(buffer.Bytes())
	}
	x.wrote(err)
}

func (x *call) writeInParts(r *http.Request) {
	w := writers.Get().(*bufio.Writer)
	defer writers.Put(w)
	w.Reset(x)
	defer w.Reset(nil)
	err := r.Write(w)
	if err == nil {
		err = w.Flush()
	}
	x.wrote(err)
}

// Write writes request bytes to the connection and records any error in writeErr.
func (x *call) Write(p []byte) (n int, err error) {
	x.writing.Lock()
	defer x.writing.Unlock()
	n, x.writeErr = x.conn.socket.Write(p)
	return n, x.writeErr
}

// ReadFrom keeps bufio.Writer from delaying parts of a request body. If the body is in memory, ReadFrom sends it
// without copying it.
func (x *call) ReadFrom(r io.Reader) (int64, error) {
	if limited, ok := r.(*io.LimitedReader); ok {
		if content, ok := limited.R.(*body.Body); ok {
			if data, ok := content.Next(limited.N); ok {
				n, err := x.Write(data)
				limited.N -= int64(len(data))
				return int64(n), err
			}
		}
	}
	return io.Copy(struct{ io.Writer }{x}, r)
}

func (x *call) wrote(err error) {
	x.sent.Store(err == nil)
	// Leave the connection open after a socket error, because a response may still be waiting to be read.
	if err != nil && x.writeErr == nil {
		x.invalid.Store(new(err))
		x.conn.close()
	}
}

func (x *call) read(r *http.Request, informational func(int, http.Header)) (*http.Response, error) {
	c := x.conn
	c.limit.N = maxHeaderBytes
	if _, err := c.reader.Peek(1); err != nil {
		return nil, x.noResponseError(err)
	}
	for {
		response, err := http.ReadResponse(c.reader, r)
		switch {
		case err != nil && c.limit.N == 0:
			return nil, fmt.Errorf("the response headers are larger than %d bytes", maxHeaderBytes)
		case err != nil:
			return nil, err
		case response.StatusCode < http.StatusContinue:
			return nil, fmt.Errorf("the response has the status %d", response.StatusCode)
		case response.StatusCode >= http.StatusOK, response.StatusCode == http.StatusSwitchingProtocols:
			c.limit.N = math.MaxInt64
			return response, nil
		case informational != nil:
			informational(response.StatusCode, response.Header)
		}
	}
}

// noResponseError closes a connection that failed before the first byte of a response, and returns the error to report.
// The error wraps ErrStale if the server closed a reused connection.
func (x *call) noResponseError(err error) error {
	x.conn.close()
	x.writing.Lock()
	defer x.writing.Unlock()
	switch invalid := x.invalid.Load(); {
	case invalid != nil:
		return *invalid
	case tcpconn.IsLost(x.writeErr):
		// The kernel reports a socket error only once, so the writer may have received it instead of the reader.
		return x.writeErr
	case x.conn.list == nil, x.ctx.Err() != nil, x.conn.aborted.Load() != nil, tcpconn.IsLost(err):
		return err
	}
	x.conn.pool.closedInUse(x.conn)
	return fmt.Errorf("%w: %w", ErrStale, err)
}

func (x *call) Read(p []byte) (int, error) {
	n, err := x.body.Read(p)
	if err == nil {
		return n, nil
	}
	complete := errors.Is(err, io.EOF)
	x.end(complete)
	if !complete {
		err = x.causeOf(err)
	}
	return n, err
}

// causeOf returns the cause if the call's context was canceled or the connection was aborted. Otherwise it returns err.
func (x *call) causeOf(err error) error {
	if cause := x.conn.aborted.Load(); cause != nil {
		err = *cause
	}
	return cmp.Or(context.Cause(x.ctx), err)
}

// Close closes the connection if the response is incomplete, which tells the server to stop working on it.
func (x *call) Close() error {
	x.end(false)
	return nil
}

func (x *call) end(complete bool) {
	hadEnded := x.ended.Swap(true)
	if hadEnded {
		return
	}
	isOpen := x.detach()
	if isOpen && complete && x.sent.Load() {
		x.conn.pool.put(x.conn)
	} else {
		x.conn.close()
	}
}

// upgraded is the body of a 101 Switching Protocols response. It reads and writes the connection directly.
type upgraded struct {
	io.Reader
	io.Writer
	io.Closer
}
