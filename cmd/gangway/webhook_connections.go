package main

import (
	"crypto/tls"
	"io"
	"net"
	"sync"
	"time"

	"github.com/go-logr/logr"
)

// API servers call webhooks over HTTP/1.1, and keep their connections after the endpoint of a Pod is removed. In that
// protocol, a server cannot close an idle connection safely: a request may be on its way. The client then reads EOF, and
// does not repeat a POST. No period of silence rules this out, because an API server takes its older connections only
// in a burst of requests.
//
// So the last thing that the server writes to a connection is a response that asks for a retry. If a request is on its
// way, the API server takes this as its answer, and repeats the request at once on another connection. If not, it logs
// an unsolicited response and closes the connection. The usual status for this, 408, would not do: Go's client treats
// it like EOF.
const retryResponse = "HTTP/1.1 503 Service Unavailable\r\nRetry-After: 0\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"

// closeTimeout is how long a client has to close its end of a connection. Only one that is lost needs all of it.
const closeTimeout = 5 * time.Second

// webhookListener accepts TLS connections that end with retryResponse.
type webhookListener struct {
	net.Listener
	logger logr.Logger
	// closing counts the connections that wait for their client to close them.
	closing sync.WaitGroup
}

func listenForWebhooks(address string, config *tls.Config, logger logr.Logger) (*webhookListener, error) {
	listener, err := tls.Listen("tcp", address, config)
	if err != nil {
		return nil, err
	}
	return &webhookListener{Listener: listener, logger: logger}, nil
}

// Accept implements net.Listener.
func (l *webhookListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &webhookConn{Conn: conn.(*tls.Conn), listener: l}, nil
}

type webhookConn struct {
	*tls.Conn
	listener          *webhookListener
	logOnce, stopOnce sync.Once
}

// Read logs a failed handshake, which is how a wrong caBundle shows. net/http does that only for a plain *tls.Conn.
func (c *webhookConn) Read(b []byte) (int, error) {
	if err := c.Handshake(); err != nil {
		c.logOnce.Do(func() {
			c.listener.logger.Info("TLS handshake error", "client", c.RemoteAddr().String(), "reason", err.Error())
		})
		return 0, err
	}
	return c.Conn.Read(b)
}

// Close returns at once, because a stopping http.Server closes its connections one after the other.
func (c *webhookConn) Close() error {
	c.stopOnce.Do(func() { c.listener.closing.Go(c.askForRetry) })
	return nil
}

// askForRetry writes retryResponse, and reads until the client closes the connection. A socket that is closed earlier
// answers a request with a reset, which can fail the request before the client has read the response. Errors mean that
// the client has gone, and needs no response.
func (c *webhookConn) askForRetry() {
	socket := c.NetConn()
	defer socket.Close()
	// This is no deadline, because the http.Server may still change those.
	timeout := time.AfterFunc(closeTimeout, func() { _ = socket.Close() })
	defer timeout.Stop()
	_ = c.SetDeadline(time.Time{})
	if _, err := io.WriteString(c.Conn, retryResponse); err != nil {
		return
	}
	_ = c.CloseWrite()
	_, _ = io.Copy(io.Discard, c.Conn)
}
