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

// lingerTime is how long a client can continue to send after its response. Tests extend it.
var lingerTime = 2 * time.Second

// clientConn is the connection of a client, below TLS.
type clientConn struct {
	net.Conn
	direct io.ReadWriter
	// outer is the connection as net/http has it: this one, or TLS around it.
	outer net.Conn
	connSetEntry
	// peer is the address of the other end, or that in its PROXY header.
	peer     netip.Addr
	peerText string
	// unread was received together with the PROXY header.
	unread []byte

	// linger says that the client may still be sending when the connection is closed.
	linger, closed atomic.Bool
	http2          atomic.Bool
	// incomplete says that the client would take an orderly close for the end of a response that has not ended.
	incomplete atomic.Bool
	// parsed says that net/http has read the headers of a request, and handled that it has reached the handler.
	parsed, handled atomic.Bool
	// These describe the headers, and why net/http gave up on them. Lines inside TLS cannot be counted.
	read, lines, charged atomic.Int64
	timedOut, overBudget atomic.Bool
}

// connKey is the one value in the context of a request, because net/http has no other way to tell a handler its connection.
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

// received notes that a request has reached the handler.
func (c *clientConn) received(r *http.Request) {
	c.endHeaders()
	c.handled.Store(true)
	c.http2.Store(r.ProtoMajor == 2)
	// net/http does not report a request that arrived together with the one before it.
	c.set.setIdle(c, false)
}

// endHeaders notes that the following bytes are not those of headers.
func (c *clientConn) endHeaders() {
	c.parsed.Store(true)
	c.set.headers.charge(&c.charged, 0)
}

// awaitsRequest notes that all responses are complete.
func (c *clientConn) awaitsRequest() {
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
		_ = c.Close() // Else net/http blames the request.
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

// resetOnClose is for a response that ends with its connection, as one without a length does in HTTP/1.0. While that response is
// incomplete, the kernel resets the connection instead of closing it, also if the process is killed.
func (c *clientConn) resetOnClose(incomplete bool) {
	socket, isTCP := c.Conn.(interface{ SetLinger(seconds int) error })
	if wasIncomplete := c.incomplete.Swap(incomplete); wasIncomplete == incomplete || !isTCP {
		return
	}
	seconds := -1
	if incomplete {
		seconds = 0
	}
	_ = socket.SetLinger(seconds) // It fails only if the connection is closed.
}

// resetIfIncomplete comes before net/http closes the connection, since TLS would first announce an orderly end.
func (c *clientConn) resetIfIncomplete() {
	if c.incomplete.Load() {
		_ = c.Close() // Nothing more is sent.
	}
}

// CloseWrite sends the end of the data.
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
	// Closing with unread data resets the connection, and the client would lose the response.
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
