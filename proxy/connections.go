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

// accept handles a connection of a Listener that does not have only HTTP.
func (s *server) accept(conn *clientConn, c *config) {
	// Without a wrapper, the kernel copies the data.
	client := conn.Conn
	l, chain, first := s.log("TCP", c.listener, conn.peerText), c.listener.Chain(""), []byte(nil)
	if c.listener.TLS {
		l.Protocol = "TLS"
		h := &handshake{Conn: conn}
		secure := tls.Server(h, s.tls)
		_ = client.SetDeadline(time.Now().Add(s.http.ReadHeaderTimeout)) // The handshake fails on a closed connection.
		err := secure.Handshake()
		_ = client.SetDeadline(time.Time{})
		l.Host = h.serverName
		if h.config != nil {
			c = h.config // The handshake can take longer than a change of the configuration.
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

// forward connects a client with a server of l.Cluster until both have sent all data. The first data of the client were read already.
func (s *server) forward(client net.Conn, first []byte, to *routing.Connections, c *config, l *accesslog.Record) error {
	cluster := c.Clusters[l.Cluster]
	if cluster == nil {
		return errNoBackend
	}
	server, err := cluster.ConnectClient(s.context, l.Client, to.Attempts)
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

// transfer sends all data of a connection to another one, and then its end. The other direction continues.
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

// handshake is a connection whose Chain is selected by the first message of its TLS handshake.
type handshake struct {
	net.Conn
	// received are the bytes of this message. The server gets them if TLS is not terminated here.
	received []byte
	selected bool
	// config has the chain.
	config     *config
	chain      *routing.Chain
	serverName string
}

// passthrough says that the server terminates TLS.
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
		// It is the message that the handshake cannot continue here. A connection without a Chain is closed without it, as
		// Envoy does.
		return len(b), nil
	}
	return h.Conn.Write(b)
}

// acceptQueue is a net.Listener for connections that were accepted already.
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
		_ = c.Close() // No request was received.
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
