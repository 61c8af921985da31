package main

import (
	"crypto/tls"
	"io"
	"net"
	"sync"
	"time"

	"github.com/go-logr/logr"
)

// retryResponse is the last thing that the webhook server writes to a connection before closing it. It asks the client
// to retry.
//
// API servers call webhooks over HTTP/1.1, and keep their connections after a Pod's endpoint is removed. An HTTP/1.1
// server cannot safely close an idle connection, because a request may be in flight. The client then reads EOF, and
// does not retry a POST. No idle period is long enough to rule this out, because an API server uses its older
// connections only during a burst of requests.
//
// If a request is in flight, the API server takes retryResponse as the response, and immediately retries on another
// connection. Otherwise, it logs an unsolicited response and closes the connection. The usual status for this purpose,
// 408, does not work, because Go's client treats it like EOF.
const retryResponse = "HTTP/1.1 503 Service Unavailable\r\nRetry-After: 0\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"

// closeTimeout is how long the server waits for a client to close its end of a connection. Only an unreachable client
// takes that long.
const closeTimeout = 5 * time.Second

// webhookListener accepts TLS connections that send retryResponse to the client when they are closed.
type webhookListener struct {
	net.Listener
	logger logr.Logger
	// closing counts the connections that are waiting for the client to close its end.
	closing sync.WaitGroup
}

func listenForWebhooks(address string, config *tls.Config, logger logr.Logger) (*webhookListener, error) {
	listener, err := tls.Listen("tcp", address, config)
	if err != nil {
		return nil, err
	}
	return &webhookListener{Listener: listener, logger: logger}, nil
}

// Accept waits for the next connection, and wraps it in a webhookConn.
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

// Read reads from the connection, and logs a failed TLS handshake, which is the symptom of a wrong caBundle. net/http
// logs such failures only for a plain *tls.Conn.
func (c *webhookConn) Read(b []byte) (int, error) {
	if err := c.Handshake(); err != nil {
		c.logOnce.Do(func() {
			c.listener.logger.Info("TLS handshake error", "client", c.RemoteAddr().String(), "reason", err.Error())
		})
		return 0, err
	}
	return c.Conn.Read(b)
}

// Close closes the connection in the background and returns immediately, because an http.Server that is shutting down
// closes its connections one at a time.
func (c *webhookConn) Close() error {
	c.stopOnce.Do(func() { c.listener.closing.Go(c.askForRetry) })
	return nil
}

// askForRetry writes retryResponse, and reads until the client closes the connection. If the socket were closed
// earlier, an incoming request would trigger a TCP reset, which can fail the request before the client has read the
// response. Errors are ignored, because they mean that the client is gone and does not need a response.
func (c *webhookConn) askForRetry() {
	socket := c.NetConn()
	defer socket.Close()
	// Use a timer instead of a deadline, because the http.Server may still change the connection's deadlines.
	timeout := time.AfterFunc(closeTimeout, func() { _ = socket.Close() })
	defer timeout.Stop()
	_ = c.SetDeadline(time.Time{})
	if _, err := io.WriteString(c.Conn, retryResponse); err != nil {
		return
	}
	_ = c.CloseWrite()
	_, _ = io.Copy(io.Discard, c.Conn)
}
