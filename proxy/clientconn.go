package proxy

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"sync/atomic"
	"time"
)

// lingerTime is how long a closing connection keeps discarding data from a client that is still sending after its
// response. Tests extend it.
var lingerTime = 2 * time.Second

// clientConn is a client's TCP connection, underneath any TLS layer. It tracks the state that the connection and header
// limits need.
type clientConn struct {
	net.Conn
	direct io.ReadWriter
	// outer is the connection that net/http uses: either this clientConn, or a TLS connection that wraps it.
	outer net.Conn
	connSetEntry
	// peer is the remote address, or the source address in the PROXY protocol header if there is one.
	peer     netip.Addr
	peerText string
	// unread holds the bytes that were buffered along with the PROXY protocol header. Read returns them first.
	unread []byte

	// linger is true if the client may still be sending when the connection is closed. closed is true once Close has
	// been called.
	linger, closed atomic.Bool
	http2          atomic.Bool
	// incomplete is true while a response is unfinished and the client would mistake an orderly close for its end.
	incomplete atomic.Bool
	// parsed is true once net/http has read a request's headers. handled is true once the request has reached the
	// handler.
	parsed, handled atomic.Bool
	// The read and lines fields count the header bytes and header lines received so far. Lines cannot be counted inside
	// TLS. The charged field is how much of the headerBudget these headers use. timedOut and overBudget record why
	// net/http stopped reading the headers.
	read, lines, charged atomic.Int64
	timedOut, overBudget atomic.Bool
}

// connKey is the context key for a request's clientConn. It is the only value that is passed in the context, because
// net/http has no other way to give a handler its connection.
type connKey struct{}

func withConn(ctx context.Context, c net.Conn) context.Context {
	conn := unwrap(c)
	conn.outer = c
	return context.WithValue(ctx, connKey{}, conn)
}

func connOf(r *http.Request) *clientConn { return r.Context().Value(connKey{}).(*clientConn) }

func unwrap(c net.Conn) *clientConn {
	if secure, ok := c.(*tls.Conn); ok {
		c = secure.NetConn()
	}
	if h, ok := c.(*handshake); ok {
		c = h.Conn
	}
	return c.(*clientConn)
}

func (c *clientConn) setPeer(a net.Addr) {
	if address, ok := a.(*net.TCPAddr); ok {
		c.peer = address.AddrPort().Addr().Unmap().WithZone("")
		c.peerText = c.peer.String()
	}
}

// received records that a request on this connection has reached the handler.
func (c *clientConn) received(r *http.Request) {
	c.endHeaders()
	c.handled.Store(true)
	c.http2.Store(r.ProtoMajor == 2)
	// net/http reports no state change for a pipelined request, which arrives together with the previous request.
	c.set.setIdle(c, false)
}

// endHeaders records that the following bytes are not headers, and releases the connection's share of the header
// budget.
func (c *clientConn) endHeaders() {
	c.parsed.Store(true)
	c.set.headers.charge(&c.charged, 0)
}

// markIdle records that all responses are complete, and resets the header counters for the next request.
func (c *clientConn) markIdle() {
	c.read.Store(0)
	c.lines.Store(0)
	c.timedOut.Store(false)
	c.handled.Store(c.http2.Load())
	c.parsed.Store(c.http2.Load())
	c.set.setIdle(c, true)
}

func (c *clientConn) Read(p []byte) (n int, err error) {
	if !c.parsed.Load() && !c.set.headers.charge(&c.charged, c.read.Load()+lineCost*c.lines.Load()) {
		c.overBudget.Store(true)
		_ = c.Close() // Close first, or net/http would respond that the request is malformed.
		return 0, io.EOF
	}
	if len(c.unread) > 0 {
		n = copy(p, c.unread)
		c.unread = c.unread[n:]
	} else {
		n, err = c.direct.Read(p)
	}
	if err != nil {
		c.timedOut.Store(errors.Is(err, os.ErrDeadlineExceeded))
	}
	if !c.parsed.Load() {
		c.read.Add(int64(n))
		c.lines.Add(int64(bytes.Count(p[:n], []byte{'\n'})))
	}
	return n, err
}

func (c *clientConn) Write(p []byte) (int, error) { return c.direct.Write(p) }

// resetOnClose sets whether closing the connection sends a TCP reset, which then also happens if the process is killed.
// It is enabled while a response that is delimited by the connection's end (HTTP/1.0 without a length) is incomplete,
// so that the client notices a truncated response.
func (c *clientConn) resetOnClose(incomplete bool) {
	socket, isTCP := c.Conn.(interface{ SetLinger(seconds int) error })
	if wasIncomplete := c.incomplete.Swap(incomplete); wasIncomplete == incomplete || !isTCP {
		return
	}
	seconds := -1
	if incomplete {
		seconds = 0
	}
	_ = socket.SetLinger(seconds) // SetLinger fails only if the connection is closed.
}

// resetIfIncomplete resets the connection if it carries an unfinished response that only the connection's end delimits.
// Call it before net/http closes the connection, because TLS would first announce an orderly close.
func (c *clientConn) resetIfIncomplete() {
	if c.incomplete.Load() {
		_ = c.Close() // Nothing more will be sent.
	}
}

// CloseWrite shuts down the sending side of the connection, so that the client reads EOF.
func (c *clientConn) CloseWrite() error {
	if half, ok := c.Conn.(interface{ CloseWrite() error }); ok {
		return half.CloseWrite()
	}
	return errors.ErrUnsupported
}

func (c *clientConn) Close() error {
	c.set.headers.charge(&c.charged, 0)
	if wasClosed := c.closed.Swap(true); wasClosed {
		return nil
	}
	if !c.linger.Load() || c.incomplete.Load() {
		c.set.remove(c)
		return c.Conn.Close()
	}
	// Discard incoming data before closing. Closing with unread data resets the connection, and the client would lose
	// the response.
	err := c.CloseWrite()
	go func() {
		defer c.set.remove(c)
		defer c.Conn.Close()
		if c.SetDeadline(time.Now().Add(lingerTime)) == nil {
			_, _ = io.Copy(io.Discard, c.Conn)
		}
	}()
	return err
}
