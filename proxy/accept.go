package proxy

import (
	"bufio"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"time"

	"github.com/pires/go-proxyproto"

	"github.com/gangway-serving/gangway/proxy/internal/request"
)

var errProxyHeader = &request.Error{Message: "the connection does not begin with a PROXY protocol header", Limit: request.LimitProxyProtocol}

// acceptor is the net.Listener from which net/http accepts connections. It wraps them in TLS if the current
// configuration requires that. Accept never waits for a client to send data.
type acceptor struct {
	net.Listener
	server *server
}

func (a acceptor) Accept() (net.Conn, error) {
	for s := a.server; ; {
		conn, err := a.Listener.Accept()
		if err != nil {
			return nil, err
		}
		c, ok := s.limits.conns.add(conn)
		if !ok {
			s.reject(c, s.limits.tooManyConns)
			continue
		}
		if s.options.ProxyProtocol && s.trust.Allows(c.peer) {
			s.Go(func() { s.acceptProxied(c) })
		} else if conn := s.dispatch(c); conn != nil {
			return conn, nil
		}
	}
}

// dispatch returns the connection that net/http should serve. If the listener also forwards connections that are not
// HTTP, dispatch handles the connection in a goroutine and returns nil.
func (s *server) dispatch(c *clientConn) net.Conn {
	switch config := s.config.Load(); {
	case config.listener.Forwards:
		s.Go(func() { s.accept(c, config) })
		return nil
	case config.listener.TLS:
		return tls.Server(c, s.tls)
	}
	return c
}

// acceptProxied reads the client's address from the PROXY protocol header that a load balancer sends first, and then
// dispatches the connection.
func (s *server) acceptProxied(c *clientConn) {
	_ = c.SetReadDeadline(time.Now().Add(s.http.ReadHeaderTimeout)) // If this fails, the read fails too.
	reader := bufio.NewReader(c.Conn)
	if _, err := reader.Peek(1); err != nil {
		_ = c.Close() // A load balancer's health check connects without sending data.
		return
	}
	header, err := proxyproto.Read(reader)
	if err != nil {
		s.reject(c, fmt.Errorf("%w: %w", errProxyHeader, err))
		return
	}
	_ = c.SetReadDeadline(time.Time{})
	if header.Command.IsProxy() {
		c.setPeer(header.SourceAddr)
	}
	c.unread = make([]byte, reader.Buffered())
	_, _ = reader.Read(c.unread) // Reading buffered bytes cannot fail.
	if conn := s.dispatch(c); conn != nil {
		s.handshaken.add(conn)
	}
}

// reject logs and counts a rejected connection, and closes it.
func (s *server) reject(c *clientConn, err error) {
	s.write(s.log("TCP", s.config.Load().listener, c.peerText), err)
	_ = c.Close() // Nothing was sent, so nothing can be lost.
}

// track is the http.Server's ConnState hook. It counts the open HTTP connections, and records when each becomes active
// or idle.
func (s *server) track(conn net.Conn, state http.ConnState) {
	switch c := unwrap(conn); state {
	case http.StateNew:
		s.connections.Add(1)
	case http.StateActive:
		c.endHeaders()
	case http.StateIdle:
		c.markIdle()
	case http.StateHijacked:
		s.connections.Add(-1)
	case http.StateClosed:
		if !c.handled.Load() {
			s.logUnhandled(c)
		}
		s.connections.Add(-1)
	}
}

// logUnhandled counts and logs a request that hit a limit before it reached the handler, because net/http does not
// report these requests.
func (s *server) logUnhandled(c *clientConn) {
	var f *request.Error
	switch read := c.read.Load(); {
	case c.surplus.Load():
		s.reject(c, s.limits.tooManyConns)
		return
	case c.overBudget.Load():
		f = errHeaderBudget
	case read >= int64(s.limits.maxParsedHeader()):
		f = s.limits.headersTooLarge
	case read > 0 && c.timedOut.Load():
		f = errSlowSender
	default:
		return
	}
	l := s.log("HTTP/1.1", s.config.Load().listener, c.peerText)
	l.Status = f.Status
	s.metrics.requests.add("", l.Status, l.Time)
	s.write(l, f)
}
