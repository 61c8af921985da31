package egress

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
	"unicode"
)

const (
	// lookupTimeout limits a DNS lookup. In networks where only the HTTP proxy can resolve external names, a name
	// server often takes a long time to fail. That is the normal case for a name in Proxy.Resolves, so the shorter
	// listedLookupTimeout applies to those names.
	lookupTimeout, listedLookupTimeout = 5 * time.Second, 2 * time.Second
)

// lookUp resolves a host name. It is a variable so that tests can replace it.
var lookUp = func(ctx context.Context, host string) ([]netip.Addr, error) {
	return net.DefaultResolver.LookupNetIP(ctx, "ip", host)
}

// Dial opens a TCP connection. It uses check, which can be nil, as the net.Dialer's Control function.
type Dial func(ctx context.Context, address string, check Control) (net.Conn, error)

// Control is the type of net.Dialer.Control, a function that can reject an address before a connection is opened.
type Control = func(network, address string, c syscall.RawConn) error

// DialWithin returns a Dial that fails if the connection is not established within timeout.
func DialWithin(timeout time.Duration) Dial {
	return func(ctx context.Context, address string, check Control) (net.Conn, error) {
		return (&net.Dialer{Timeout: timeout, Control: check}).DialContext(ctx, "tcp", address)
	}
}

// Options configures how a Transport checks and sends outbound requests.
type Options struct {
	Guard Guard
	Proxy Proxy
	// Authorities holds the PEM-encoded CA certificates that the user specified along with the URL. They replace the
	// system's CAs.
	Authorities string
	Dial        Dial
}

// Transport sends requests to user-supplied URLs for OIDC issuers, providers and Wasm modules. It ignores environment
// variables such as HTTPS_PROXY.
//
// The Guard checks a direct connection when it is opened. For a connection through the HTTP proxy, the Guard would see
// only the proxy's address, so the Transport resolves the host first. Each request, including each redirect, follows
// the first of these rules that applies:
//
//  1. If the name is in the cluster or in Bypass, the request is sent directly.
//  2. If one of the addresses is in allowedPrivateRanges or in Bypass, the request is sent directly.
//  3. If the Guard rejects one of the addresses, the request is not sent.
//  4. If the name cannot be resolved and is not in Resolves, the request is not sent.
//  5. Otherwise, the request is sent through the HTTP proxy.
//
// The HTTP proxy receives the name rather than the checked address, because companies allow hosts by name.
//
// A Transport caches its decision for each host, so replace it about once a minute.
type Transport struct {
	options Options
	direct  *http.Transport
	// proxied sends requests through the HTTP proxy. It is nil if no proxy is configured.
	proxied *tunnels
	// isDirect maps each host that has passed the checks to a bool that is true if the host is reached directly.
	isDirect sync.Map
}

// NewTransport returns a Transport that copies its connection limits and timeouts from template.
func NewTransport(w Options, template *http.Transport) *Transport {
	t := &Transport{options: w, direct: template.Clone()}
	t.direct.DialContext = func(ctx context.Context, _, address string) (net.Conn, error) {
		return w.Dial(ctx, address, w.Guard.Control)
	}
	// No proxy intercepts TLS on a direct connection, so the company's CAs are not added to the CAs that the user
	// specified.
	t.direct.TLSClientConfig = newTLSConfig(w.Authorities, "")
	if w.Authorities == "" {
		t.direct.TLSClientConfig = newTLSConfig("", w.Proxy.Authorities)
	}
	if w.Proxy.URL != "" {
		t.proxied = newTunnels(w, template)
	}
	return t
}

// newTLSConfig returns a TLS configuration that trusts the PEM-encoded CAs in the authorities argument, or the system's
// CAs if that argument is empty. In both cases, it also trusts the CAs in the further argument.
func newTLSConfig(authorities, further string) *tls.Config {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if authorities == "" && further == "" {
		return config
	}
	config.RootCAs = x509.NewCertPool()
	if ofSystem, err := x509.SystemCertPool(); err == nil && authorities == "" {
		config.RootCAs = ofSystem
	}
	config.RootCAs.AppendCertsFromPEM([]byte(authorities + "\n" + further))
	return config
}

// RoundTrip implements http.RoundTripper. The error is a *ProxyError if the HTTP proxy or its settings caused the
// failure.
func (t *Transport) RoundTrip(r *http.Request) (*http.Response, error) {
	if t.proxied == nil {
		return t.direct.RoundTrip(r)
	}
	isDirect, err := t.choose(r.Context(), r.URL.Hostname())
	switch {
	case err != nil:
		if r.Body != nil {
			r.Body.Close()
		}
		return nil, err
	case isDirect:
		return t.direct.RoundTrip(r)
	}
	return t.proxied.roundTrip(r)
}

// CloseIdleConnections closes the idle connections, both the direct ones and those through the HTTP proxy.
func (t *Transport) CloseIdleConnections() {
	t.direct.CloseIdleConnections()
	if t.proxied != nil {
		t.proxied.transport.CloseIdleConnections()
	}
}

func (t *Transport) choose(ctx context.Context, host string) (isDirect bool, err error) {
	if known, found := t.isDirect.Load(host); found {
		return known.(bool), nil
	}
	isDirect, err = t.options.choose(ctx, host)
	// Do not cache the result of an interrupted lookup, which says nothing about the name.
	if err == nil && ctx.Err() == nil {
		t.isDirect.Store(host, isDirect)
	}
	return isDirect, err
}

func (o *Options) choose(ctx context.Context, host string) (isDirect bool, err error) {
	if o.Proxy.IsBypassedBy(host, o.Guard) {
		return true, nil
	}
	addresses, err := o.Proxy.resolve(ctx, host)
	if err != nil {
		return false, err
	}
	if slices.ContainsFunc(addresses, func(a netip.Addr) bool { return o.Proxy.isBypassedAt(a, o.Guard) }) {
		return true, nil
	}
	// Check every address, because the HTTP proxy may connect to any of them.
	for _, a := range addresses {
		if err := o.Guard.Check(a); err != nil {
			return false, err
		}
	}
	if o.Proxy.Problem != "" {
		return false, &ProxyError{Reason: o.Proxy.Problem, IsRefusal: true, host: host}
	}
	return false, nil
}

// resolve returns the addresses of a host. If the lookup fails for a name in p.Resolves, which only the HTTP proxy
// needs to resolve, it returns no addresses and no error.
func (p Proxy) resolve(ctx context.Context, host string) ([]netip.Addr, error) {
	if address, err := netip.ParseAddr(host); err == nil {
		return []netip.Addr{address}, nil
	}
	// net/http would convert a non-ASCII name, so the HTTP proxy would receive a different name than the one checked
	// here.
	if strings.ContainsFunc(host, func(r rune) bool { return r > unicode.MaxASCII }) {
		return nil, &ProxyError{Reason: "only ASCII host names are sent to the HTTP proxy; write the host in Punycode", IsRefusal: true, host: host}
	}
	isListed, timeout := inDomains(host, p.Resolves), lookupTimeout
	if isListed {
		timeout = listedLookupTimeout
	}
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	addresses, err := lookUp(limited, host)
	switch {
	case errors.Is(ctx.Err(), context.Canceled):
		return nil, context.Cause(ctx)
	case err == nil, isListed:
		return addresses, nil
	}
	return nil, &ProxyError{host: host, Reason: "Gangway cannot resolve the host, so it does not send it to the HTTP proxy; " +
		"correct the name, or add its domain to the chart value gateway.httpProxy.resolves"}
}
