package egress

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strings"
	"sync/atomic"
	"time"
)

// handshakeTimeout limits the TLS handshake with an HTTP proxy that has an https URL.
const handshakeTimeout = 10 * time.Second

// ProxyError explains why a request did not get through the HTTP proxy. It never includes text that the proxy sent,
// because that text could quote the password.
type ProxyError struct {
	// Reason describes the problem and its fix. It does not contain any address, so it may be shown to a Gateway's
	// clients.
	Reason string
	// IsRefusal is true if a retry would fail too. Retrying with a wrong password could also lock the account.
	IsRefusal bool
	// IsUnknownCA is true if the certificate received through the HTTP proxy is signed by an unknown CA.
	IsUnknownCA bool

	host string
	// detail describes how the connection to the HTTP proxy failed.
	detail string
}

func (e *ProxyError) Error() string {
	if e.detail != "" {
		return fmt.Sprintf("%s (%s)", e.Reason, e.detail)
	}
	return fmt.Sprintf("%s (the host is %.100s)", e.Reason, e.host)
}

// tunnels sends requests through the HTTP proxy, and distinguishes the proxy's failures from the destination servers'
// failures.
type tunnels struct {
	options   Options
	transport *http.Transport
}

func newTunnels(w Options, template *http.Transport) *tunnels {
	t := &tunnels{options: w, transport: template.Clone()}
	t.transport.TLSClientConfig = newTLSConfig(w.Authorities, w.Proxy.Authorities)
	proxy, err := w.Proxy.urlWithLogin()
	if err != nil {
		t.transport.Proxy = func(*http.Request) (*url.URL, error) { return nil, err }
		return t
	}
	// For the TLS connection to the HTTP proxy itself, net/http would use the CAs and protocols that are meant for the
	// destination server. So net/http is given a plain http URL for the proxy, and dial adds the TLS.
	plain := *proxy
	plain.Scheme = "http"
	t.transport.Proxy = http.ProxyURL(&plain)
	t.transport.DialContext = func(ctx context.Context, _, _ string) (net.Conn, error) { return t.dial(ctx, proxy) }
	t.transport.OnProxyConnectResponse = func(_ context.Context, _ *url.URL, connect *http.Request, response *http.Response) error {
		if response.StatusCode == http.StatusOK {
			return nil
		}
		return t.errorFor(response.StatusCode, connect.Host)
	}
	return t
}

// dial connects to the HTTP proxy, with TLS if its URL is https. It does not need a Guard, because the address comes
// from the Helm chart and not from a user.
func (t *tunnels) dial(ctx context.Context, proxy *url.URL) (net.Conn, error) {
	address := net.JoinHostPort(proxy.Hostname(), cmp.Or(proxy.Port(), proxy.Scheme))
	conn, err := t.options.Dial(ctx, address, nil)
	if err == nil && proxy.Scheme == "https" {
		conn, err = t.encrypt(ctx, conn, proxy.Hostname())
	}
	if err != nil {
		return nil, &ProxyError{
			Reason: "the HTTP proxy cannot be reached; check that it is running, and check the chart value gateway.httpProxy.url",
			detail: proxy.Host + ": " + stableErrorText(err),
		}
	}
	return conn, nil
}

func (t *tunnels) encrypt(ctx context.Context, conn net.Conn, name string) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, handshakeTimeout)
	defer cancel()
	config := newTLSConfig("", t.options.Proxy.Authorities)
	config.ServerName = name
	encrypted := tls.Client(conn, config)
	if err := encrypted.HandshakeContext(ctx); err != nil {
		conn.Close()
		return nil, err
	}
	return encrypted, nil
}

// connect opens a CONNECT tunnel to address through the HTTP proxy, for a client that does not use net/http.
func (t *tunnels) connect(ctx context.Context, address string) (net.Conn, error) {
	proxy, err := t.options.Proxy.urlWithLogin()
	if err != nil {
		return nil, err
	}
	conn, err := t.dial(ctx, proxy)
	if err != nil {
		return nil, err
	}
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	request := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: address}, Host: address, Header: http.Header{}}
	if login := t.options.Proxy.Login; login != "" {
		request.Header.Set("Proxy-Authorization", "Basic "+base64.StdEncoding.EncodeToString([]byte(login)))
	}
	var response *http.Response
	if err = request.Write(conn); err == nil {
		// The server can send data first, so the reader must not consume anything after the response's headers.
		response, err = http.ReadResponse(bufio.NewReader(byteByByte{conn}), request) //nolint:bodyclose // The body is the tunnel.
	}
	switch {
	case err != nil:
		err = explain(request.WithContext(ctx), err, false)
	case response.StatusCode != http.StatusOK:
		err = t.errorFor(response.StatusCode, address)
	default:
		return conn, nil
	}
	conn.Close()
	return nil, err
}

type byteByByte struct{ io.Reader }

func (b byteByByte) Read(p []byte) (int, error) { return b.Reader.Read(p[:min(len(p), 1)]) }

func (t *tunnels) roundTrip(r *http.Request) (*http.Response, error) {
	var isTunnelOpen atomic.Bool
	response, err := t.transport.RoundTrip(r.WithContext(httptrace.WithClientTrace(r.Context(), &httptrace.ClientTrace{
		TLSHandshakeStart: func() { isTunnelOpen.Store(true) },
		GotConn:           func(httptrace.GotConnInfo) { isTunnelOpen.Store(true) },
	})))
	if err != nil {
		return nil, explain(r, err, isTunnelOpen.Load())
	}
	if isFromProxy(response) {
		response.Body.Close()
		return nil, t.errorFor(response.StatusCode, r.URL.Host)
	}
	return response, nil
}

// isFromProxy reports whether a response came from the HTTP proxy instead of the destination server, as can happen for
// a URL without TLS. A Squid proxy that intercepts TLS even accepts the tunnel to a forbidden host, and then rejects
// the request inside the tunnel.
func isFromProxy(r *http.Response) bool {
	return r.StatusCode == http.StatusProxyAuthRequired || r.StatusCode >= http.StatusBadRequest && r.Header.Get("X-Squid-Error") != ""
}

func (t *tunnels) errorFor(status int, host string) error {
	var reason string
	switch {
	case status == http.StatusProxyAuthRequired && t.options.Proxy.Login == "":
		reason = "requires a password (status %d); specify a Secret in the chart value gateway.httpProxy.secret"
	case status == http.StatusProxyAuthRequired:
		reason = "rejected the username or password (status %d); correct the Secret in the chart value gateway.httpProxy.secret"
	case status < http.StatusInternalServerError:
		reason = "rejected the request (status %d); ask its administrators to allow the host"
	default:
		reason = "cannot reach the host (status %d); check the host, or read the HTTP proxy's log"
	}
	return &ProxyError{Reason: "the HTTP proxy " + fmt.Sprintf(reason, status), IsRefusal: status < http.StatusInternalServerError, host: host}
}

// explain converts err to a *ProxyError if the HTTP proxy caused it, and otherwise returns err unchanged. isTunnelOpen
// is true if the request got as far as a connection through the proxy.
func explain(r *http.Request, err error, isTunnelOpen bool) error {
	if ofProxy, ok := errors.AsType[*ProxyError](err); ok {
		return ofProxy
	}
	if _, isUnknown := errors.AsType[x509.UnknownAuthorityError](err); isUnknown {
		return &ProxyError{IsRefusal: true, IsUnknownCA: true, host: r.URL.Host, Reason: "the certificate received through the HTTP proxy is signed by an unknown CA; " +
			"add the CA of the proxy or the server to the ConfigMap in the chart value gateway.httpProxy.caConfigMap"}
	}
	if isTunnelOpen || errors.Is(context.Cause(r.Context()), context.Canceled) {
		return err
	}
	return &ProxyError{host: r.URL.Host, Reason: "the HTTP proxy did not return a valid response in time; check the chart value gateway.httpProxy.url, " +
		"or read the HTTP proxy's log"}
}

// stableErrorText returns an error's message without the parts that vary between attempts: local ports, name servers
// and the time. Every new message would cause a status update.
func stableErrorText(err error) string {
	if _, ok := errors.AsType[*net.DNSError](err); ok {
		return "the name cannot be resolved"
	}
	if withAddresses, ok := errors.AsType[*net.OpError](err); ok {
		err = withAddresses.Err
	}
	text, _, _ := strings.Cut(err.Error(), ": current time")
	return text
}
