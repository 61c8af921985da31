package proxy

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var errNoBackend = errors.New("no valid backend for the connection")

// accept handles a connection on a listener that forwards TCP or TLS traffic. It forwards the connection to a backend,
// or hands it to net/http if the TLS server name selects HTTP routes.
func (s *server) accept(conn *clientConn, c *config) {
	// Use the unwrapped connection, so that the kernel can copy the data directly.
	client := conn.Conn
	l, chain, first := s.log("TCP", c.listener, conn.peerText), c.listener.Chain(""), []byte(nil)
	if c.listener.TLS {
		l.Protocol = "TLS"
		h := &handshake{Conn: conn}
		secure := tls.Server(h, s.tls)
		_ = client.SetDeadline(time.Now().Add(s.http.ReadHeaderTimeout)) // If this fails, the connection is closed and the handshake fails too.
		err := secure.Handshake()
		_ = client.SetDeadline(time.Time{})
		l.Host = h.serverName
		if h.config != nil {
			c = h.config // The configuration may have changed during the handshake.
		}
		chain = h.chain
		switch {
		case h.passthrough():
			first = h.received
		case err != nil:
			_ = conn.Close()
			s.ended(l, err)
			return
		case chain.Routes != nil:
			s.handshaken.add(secure)
			return
		default:
			client = secure
		}
	}
	defer conn.Close()
	conn.endHeaders()
	l.Cluster = chain.Connections.Cluster()
	s.limits.conns.setIdle(conn, false)
	if fits := conn.assign(fairshare.OwnerOf(l.Cluster)); !fits {
		s.ended(l, s.limits.tooManyConns)
		return
	}
	if client == conn.Conn {
		first = append(first, conn.unread...)
	}
	defer client.Close() //nolint:errcheck // The end of the data was sent before.
	s.metrics.connections.active.Inc()
	defer s.metrics.connections.active.Dec()
	s.ended(l, s.forward(client, first, chain.Connections, c, l))
}

// forward connects client to a server of the backend cluster l.Cluster, and copies data in both directions until both
// sides have finished. first holds the bytes that were already read from the client.
func (s *server) forward(client net.Conn, first []byte, to *routing.Connections, c *config, l *accesslog.Record) error {
	cluster := c.Clusters[l.Cluster]
	if cluster == nil {
		return errNoBackend
	}
	server, err := cluster.Connect(s.context, l.Client, to.Attempts)
	if err != nil {
		return err
	}
	defer server.Close() //nolint:errcheck // The end of the data was sent before.
	l.Endpoint = server.RemoteAddr().String()
	if _, err := server.Write(first); err != nil {
		return err
	}

	ctx, cancel := context.WithCancelCause(s.context)
	defer cancel(nil)
	defer context.AfterFunc(ctx, func() { _, _ = client.Close(), server.Close() })()
	var sending sync.WaitGroup
	sending.Go(func() { l.Received = int64(len(first)) + transfer(server.Conn, client, cancel) })
	l.Bytes = transfer(client, server.Conn, cancel)
	sending.Wait()
	return context.Cause(ctx)
}

// transfer copies all data from one connection to the other, and then closes the destination's sending side. The
// opposite direction stays open. It returns the number of bytes copied, and passes any error to cancel.
func transfer(to, from net.Conn, cancel context.CancelCauseFunc) int64 {
	n, err := io.Copy(to, from)
	if err == nil {
		err = to.(interface{ CloseWrite() error }).CloseWrite()
	}
	if err != nil {
		cancel(err)
	}
	return n
}

// handshake wraps a connection during the TLS handshake, whose ClientHello selects the listener's filter chain. It
// records the ClientHello for TLS passthrough.
type handshake struct {
	net.Conn
	// received holds the bytes read until the chain was selected, which contain the ClientHello. With TLS passthrough,
	// they are forwarded to the server.
	received []byte
	selected bool
	// config is the configuration from which chain was selected.
	config     *config
	chain      *routing.Chain
	serverName string
}

// passthrough reports whether the backend server terminates TLS instead of the proxy.
func (h *handshake) passthrough() bool { return h.chain != nil && h.chain.TLS == nil }

func (h *handshake) Read(b []byte) (int, error) {
	n, err := h.Conn.Read(b)
	if !h.selected {
		h.received = append(h.received, b[:n]...)
	}
	return n, err
}

func (h *handshake) Write(b []byte) (int, error) {
	if h.selected && (h.chain == nil || h.passthrough()) {
		// Discard the TLS alert that says the handshake cannot continue in the proxy. A connection without a matching
		// chain is closed without an alert, as in Envoy.
		return len(b), nil
	}
	return h.Conn.Write(b)
}

// acceptQueue is a net.Listener that hands connections that were already accepted to net/http.
type acceptQueue struct {
	address net.Addr
	waiting chan net.Conn
	closed  chan struct{}
	close   func()
}

func newAcceptQueue(address net.Addr) *acceptQueue {
	q := &acceptQueue{address: address, waiting: make(chan net.Conn), closed: make(chan struct{})}
	q.close = sync.OnceFunc(func() { close(q.closed) })
	return q
}

func (q *acceptQueue) add(c net.Conn) {
	select {
	case q.waiting <- c:
	case <-q.closed:
		_ = c.Close() // No request has been received, so none is lost.
	}
}

// Accept implements net.Listener.
func (q *acceptQueue) Accept() (net.Conn, error) {
	select {
	case c := <-q.waiting:
		return c, nil
	case <-q.closed:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener.
func (q *acceptQueue) Close() error {
	q.close()
	return nil
}

// Addr implements net.Listener.
func (q *acceptQueue) Addr() net.Addr { return q.address }
