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

// maxHeaderBytes limits the headers of a response, with those of informational ones.
const maxHeaderBytes = 1 << 20

// readBuffer is small because each open stream has one. Large reads bypass it.
const readBuffer = 1 << 10

// ErrStale says that a connection that was used before ended without a byte of a response.
var ErrStale = errors.New("the server closed a kept-alive connection as it was reused")

// Conn is a connection to a server.
type Conn struct {
	pool *Pool
	// socket is raw, or TLS around it.
	socket io.ReadWriter
	raw    net.Conn
	limit  io.LimitedReader
	reader *bufio.Reader
	// aborted is nil, or the cause with which the Pool has ended the connection.
	aborted atomic.Pointer[error]

	// list is nil before the first response.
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

// close does not wait, as closing TLS can.
func (c *Conn) close() {
	c.pool.open.Delete(c)
	_ = c.raw.Close()
}

// quiet reports whether the connection is open and has no bytes that would be taken for the next response.
func (c *Conn) quiet() bool {
	if _, ok := c.socket.(*tls.Conn); ok {
		// With a deadline in the past, TLS returns only what is in its own buffers.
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

// RoundTrip sends a request and closes its body. The connection returns to its Pool at the end of the response.
// informational gets the responses with a status of 1xx, and can be nil.
func (c *Conn) RoundTrip(r *http.Request, informational func(int, http.Header)) (*http.Response, error) {
	x := &call{conn: c, ctx: r.Context(), detach: context.AfterFunc(r.Context(), c.close)}
	if b := body.Of(r); small(b) {
		x.writeAtOnce(r)
	} else {
		// The server can respond before it has read the request.
		go x.writeInParts(r)
	}
	response, err := x.read(r, informational)
	if err != nil {
		x.end(false)
		return nil, x.causeOf(err)
	}
	c.pool.plan(c, response)
	switch {
	case response.StatusCode == http.StatusSwitchingProtocols:
		response.Body = upgraded{c.reader, c.socket, x}
	case response.Body == http.NoBody:
		x.end(true)
	case len(response.TransferEncoding) > 0:
		x.body, response.Body = newChunks(c, &response.Trailer), x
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

// call is one use of a connection, and the body of its response.
type call struct {
	conn *Conn
	ctx  context.Context
	// detach keeps the end of ctx from closing the connection, and reports whether that was in time.
	detach      func() bool
	body        io.Reader
	sent, ended atomic.Bool
	// invalid is why the request could not be made.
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

// Write sends a part of the request.
func (x *call) Write(p []byte) (n int, err error) {
	x.writing.Lock()
	defer x.writing.Unlock()
	n, x.writeErr = x.conn.socket.Write(p)
	return n, x.writeErr
}

// ReadFrom keeps bufio.Writer from holding back parts of a body, and sends one that is in memory without a copy.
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
	// After an error of the connection, a response can still be waiting to be read.
	if err != nil && x.writeErr == nil {
		x.invalid.Store(new(err))
		x.conn.close()
	}
}

func (x *call) read(r *http.Request, informational func(int, http.Header)) (*http.Response, error) {
	c := x.conn
	c.limit.N = maxHeaderBytes
	if _, err := c.reader.Peek(1); err != nil {
		return nil, x.unanswered(err)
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

// unanswered returns why the connection ended without a byte of a response.
func (x *call) unanswered(err error) error {
	x.conn.close()
	x.writing.Lock()
	defer x.writing.Unlock()
	switch invalid := x.invalid.Load(); {
	case invalid != nil:
		return *invalid
	case tcpconn.IsLost(x.writeErr):
		// The kernel reports an error once, to the reader or to the writer.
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

// causeOf returns why the data plane has ended the call, or else the error of the connection.
func (x *call) causeOf(err error) error {
	if cause := x.conn.aborted.Load(); cause != nil {
		err = *cause
	}
	return cmp.Or(context.Cause(x.ctx), err)
}

// Close closes the connection of an incomplete response, which tells the server to stop.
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

// upgraded is a connection with another protocol.
type upgraded struct {
	io.Reader
	io.Writer
	io.Closer
}
