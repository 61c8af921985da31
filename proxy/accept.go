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

// acceptor returns the connections for HTTP, with TLS if the current configuration has it. It waits for no client.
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
			s.refuse(c, s.limits.tooManyConns)
			continue
		}
		if s.options.ProxyProtocol && s.trust.Allows(c.peer) {
			s.Go(func() { s.acceptProxied(c) })
		} else if conn := s.dispatch(c); conn != nil {
			return conn, nil
		}
	}
}

// dispatch returns the connection for net/http, or nil if the Listener does not have only HTTP.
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

// acceptProxied reads the address of the client from the header that a load balancer sends first.
func (s *server) acceptProxied(c *clientConn) {
	_ = c.SetReadDeadline(time.Now().Add(s.http.ReadHeaderTimeout)) // Then the read fails too.
	reader := bufio.NewReader(c.Conn)
	if _, err := reader.Peek(1); err != nil {
		_ = c.Close() // A health check sends nothing.
		return
	}
	header, err := proxyproto.Read(reader)
	if err != nil {
		s.refuse(c, fmt.Errorf("%w: %w", errProxyHeader, err))
		return
	}
	_ = c.SetReadDeadline(time.Time{})
	if header.Command.IsProxy() {
		c.setPeer(header.SourceAddr)
	}
	c.unread = make([]byte, reader.Buffered())
	_, _ = reader.Read(c.unread) // They are in memory.
	if conn := s.dispatch(c); conn != nil {
		s.handshaken.add(conn)
	}
}

// refuse closes, counts and logs a connection.
func (s *server) refuse(c *clientConn, err error) {
	s.write(s.log("TCP", s.config.Load().listener, c.peerText), err)
	_ = c.Close() // Nothing was sent.
}

// track follows the states of the connections for HTTP.
func (s *server) track(conn net.Conn, state http.ConnState) {
	switch c := unwrap(conn); state {
	case http.StateNew:
		s.connections.Add(1)
	case http.StateActive:
		c.endHeaders()
	case http.StateIdle:
		c.awaitsRequest()
	case http.StateHijacked:
		s.connections.Add(-1)
	case http.StateClosed:
		if !c.handled.Load() {
			s.logUnhandled(c)
		}
		s.connections.Add(-1)
	}
}

// logUnhandled counts and logs a request that a limit ended before it reached the handler. net/http does not report them.
func (s *server) logUnhandled(c *clientConn) {
	var f *request.Error
	switch read := c.read.Load(); {
	case c.surplus.Load():
		s.refuse(c, s.limits.tooManyConns)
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
