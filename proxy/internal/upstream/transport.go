package upstream

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/textproto"
	"net/url"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/http1"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// lostAfter is how long a server's node may be unresponsive before its connections fail. It is a variable so that tests
// can shorten it.
var lostAfter = tcpconn.LostAfter

// isUnsent reports whether err means that no connection could be opened, so that the request was not sent.
func isUnsent(err error) bool {
	_, noConnection := errors.AsType[*tcpconn.ConnectError](err)
	return noConnection
}

// dial opens a connection to a server, with TLS if it is configured. A failed handshake, such as an invalid
// certificate, counts as a failure to connect.
func dial(ctx context.Context, settings *routing.Cluster, address string) (net.Conn, error) {
	conn, err := tcpconn.Dialer{Timeout: settings.ConnectTimeout, LostAfter: lostAfter}.Dial(ctx, address)
	if err != nil {
		return nil, &tcpconn.ConnectError{Err: err}
	}
	if settings.TLS == nil {
		return conn, nil
	}
	ctx, cancel := context.WithTimeout(ctx, settings.ConnectTimeout)
	defer cancel()
	secure := tls.Client(conn, settings.TLS)
	if err := secure.HandshakeContext(ctx); err != nil {
		_ = conn.Close() // The connection was never used, so the error does not matter.
		return nil, &tcpconn.ConnectError{Err: err}
	}
	return secure, nil
}

func newPool(settings *routing.Cluster, address string) *http1.Pool {
	return http1.NewPool(func(ctx context.Context) (net.Conn, error) { return dial(ctx, settings, address) },
		cmp.Or(settings.IdleTimeout, http1.DefaultIdleTimeout))
}

// newTransport returns the transport for backends that use HTTP/2.
func newTransport(settings *routing.Cluster) *http.Transport {
	connect := func(ctx context.Context, _, address string) (net.Conn, error) { return dial(ctx, settings, address) }
	t := &http.Transport{
		DialContext:    connect,
		DialTLSContext: connect,
		// Forward responses unchanged, without decompressing them.
		DisableCompression:  true,
		MaxIdleConnsPerHost: 1024,
		IdleConnTimeout:     cmp.Or(settings.IdleTimeout, http1.DefaultIdleTimeout),
		Protocols:           new(http.Protocols),
		// Pings can be rare, because TCP already detects lost nodes. gRPC servers close a quiet connection that sends
		// more than one ping in 5 minutes.
		HTTP2: &http.HTTP2Config{SendPingTimeout: 6 * time.Minute, PingTimeout: time.Minute},
	}
	t.Protocols.SetHTTP2(settings.TLS != nil)
	t.Protocols.SetUnencryptedHTTP2(settings.TLS == nil)
	return t
}

// send sends a request to the port. content is its body. Both content and informational can be nil.
func (p *port) send(r *http.Request, content *body.Body, reuse http1.Reuse, informational func(int, http.Header)) (*http.Response, error) {
	addressed := &struct {
		request http.Request
		url     url.URL
	}{*r, *r.URL}
	r = &addressed.request
	r.URL = &addressed.url
	r.URL.Scheme, r.URL.Host = "http", p.address
	if p.shared.connections.TLS != nil {
		r.URL.Scheme = "https"
	}
	if p.shared.connections.HTTP2 {
		return sendHTTP2(p.shared.transport, r, content, informational)
	}
	conn, err := p.pool.Get(r.Context(), reuse)
	if err != nil {
		return nil, err
	}
	if content != nil {
		r.Body = content.Clone()
	}
	return conn.RoundTrip(r, informational)
}

func sendHTTP2(transport *http.Transport, r *http.Request, content *body.Body, informational func(int, http.Header)) (*http.Response, error) {
	var (
		reused atomic.Bool
		// mu keeps the transport from calling informational after sendHTTP2 has returned.
		mu sync.Mutex
	)
	r = r.WithContext(httptrace.WithClientTrace(r.Context(), &httptrace.ClientTrace{
		GotConn:              func(conn httptrace.GotConnInfo) { reused.Store(conn.Reused) },
		GotFirstResponseByte: func() { reused.Store(false) },
		Got1xxResponse: func(status int, h textproto.MIMEHeader) error {
			mu.Lock()
			defer mu.Unlock()
			if informational != nil {
				informational(status, http.Header(h))
			}
			return nil
		},
	}))
	var clone *body.Body
	if content != nil {
		clone = content.Clone()
		r.Body = clone
		// The transport uses GetBody to resend a request that the server reports it did not process.
		r.GetBody = func() (io.ReadCloser, error) {
			_ = clone.Close()
			if !content.Repeatable() {
				return nil, errors.New("a part of the request was sent")
			}
			clone = content.Clone()
			return clone, nil
		}
	}
	response, err := transport.RoundTrip(r)
	mu.Lock()
	informational = nil
	mu.Unlock()
	if err == nil {
		return response, nil
	}
	if clone != nil {
		_ = clone.Close()
	}
	_, broken := errors.AsType[*net.OpError](err)
	if reused.Load() && !tcpconn.IsLost(err) && (broken || errors.Is(err, io.ErrUnexpectedEOF)) {
		err = fmt.Errorf("%w: %w", http1.ErrStale, err)
	}
	return nil, err
}
