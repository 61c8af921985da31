package egress

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
)

// Unguarded connects to one host that the cluster's operator has configured. That host may have any address, so no
// Guard checks it. Unguarded trusts the company's CAs in addition to the system's, and ignores environment variables
// such as HTTPS_PROXY.
type Unguarded struct {
	proxy Proxy
	dial  Dial
	// Exactly one of direct and proxied is set.
	direct  *http.Transport
	proxied *tunnels
}

// NewUnguarded returns an Unguarded for host that copies its connection limits from template. It connects directly if
// the Proxy has no URL or bypasses the host.
func NewUnguarded(host string, p Proxy, dial Dial, template *http.Transport) *Unguarded {
	u := &Unguarded{proxy: p, dial: dial}
	if !p.IsBypassedBy(host, Guard{}) {
		u.proxied = newTunnels(Options{Proxy: p, Dial: dial}, template)
		return u
	}
	u.direct = template.Clone()
	u.direct.TLSClientConfig = u.TLSConfig()
	u.direct.DialContext = func(ctx context.Context, _, address string) (net.Conn, error) { return u.Dial(ctx, address) }
	return u
}

// TLSConfig returns the TLS configuration to use on a connection that Dial has opened.
func (u *Unguarded) TLSConfig() *tls.Config { return newTLSConfig("", u.proxy.Authorities) }

// Dial opens a connection for a client that does not use RoundTrip. The error is a *ProxyError if the HTTP proxy caused
// the failure.
func (u *Unguarded) Dial(ctx context.Context, address string) (net.Conn, error) {
	switch {
	case u.direct != nil:
		return u.dial(ctx, address, nil)
	case u.proxy.Problem != "":
		return nil, &ProxyError{Reason: u.proxy.Problem, host: address}
	}
	return u.proxied.connect(ctx, address)
}

// RoundTrip implements http.RoundTripper. The error is a *ProxyError if the HTTP proxy caused the failure.
func (u *Unguarded) RoundTrip(r *http.Request) (*http.Response, error) {
	switch {
	case u.direct != nil:
		return u.direct.RoundTrip(r)
	case u.proxy.Problem != "":
		if r.Body != nil {
			r.Body.Close()
		}
		return nil, &ProxyError{Reason: u.proxy.Problem, host: r.URL.Host}
	}
	return u.proxied.roundTrip(r)
}

// CloseIdleConnections closes the idle connections that RoundTrip has opened.
func (u *Unguarded) CloseIdleConnections() {
	if u.direct != nil {
		u.direct.CloseIdleConnections()
	} else {
		u.proxied.transport.CloseIdleConnections()
	}
}
