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
	// Where only the proxy resolves outside names, a name server often takes long to give up. For a name that the chart lists,
	// that is the normal case, so Gangway waits less.
	lookupTimeout, lookupTimeoutOfListed = 5 * time.Second, 2 * time.Second
)

// lookUp is replaced by tests.
var lookUp = func(ctx context.Context, host string) ([]netip.Addr, error) {
	return net.DefaultResolver.LookupNetIP(ctx, "ip", host)
}

// Dial opens a TCP connection, with the Control of a net.Dialer, which can be nil.
type Dial func(ctx context.Context, address string, check Control) (net.Conn, error)

// Control is that of a net.Dialer.
type Control = func(network, address string, c syscall.RawConn) error

// DialWithin returns a Dial with a timeout.
func DialWithin(timeout time.Duration) Dial {
	return func(ctx context.Context, address string, check Control) (net.Conn, error) {
		return (&net.Dialer{Timeout: timeout, Control: check}).DialContext(ctx, "tcp", address)
	}
}

// Options says how requests leave.
type Options struct {
	Guard Guard
	Proxy Proxy
	// Authorities are those that the author of the URL names, in PEM. They replace those of the system.
	Authorities string
	Dial        Dial
}

// Transport is the way out for the URLs of users: those of issuers, providers and Wasm modules. It ignores the variables of the
// environment, such as HTTPS_PROXY.
//
// A direct connection is checked by the Guard when it is opened. Through the proxy, the Guard would see only the proxy's address,
// so the Transport resolves the host first. Each request, and so each redirect, takes the first of these ways that applies:
//
//	the name is in the cluster, or in Bypass                  directly
//	an address is in allowedPrivateRanges, or in Bypass       directly
//	the Guard refuses one of the addresses                    not at all
//	the name cannot be resolved, and is not in Resolves       not at all
//	otherwise                                                 through the proxy
//
// The proxy gets the name and not the checked address, because companies allow hosts by their names.
//
// A Transport remembers the way to each host, so replace it about once a minute.
type Transport struct {
	way    Options
	direct *http.Transport
	// proxied is nil without a proxy.
	proxied *tunnels
	// isDirect has a bool for each host that has passed the checks.
	isDirect sync.Map
}

// NewTransport returns a Transport with the limits and timeouts of a template.
func NewTransport(w Options, template *http.Transport) *Transport {
	t := &Transport{way: w, direct: template.Clone()}
	t.direct.DialContext = func(ctx context.Context, _, address string) (net.Conn, error) {
		return w.Dial(ctx, address, w.Guard.Control)
	}
	// Nobody stands in the middle of a direct connection, so the company's authorities do not join those that an author names.
	t.direct.TLSClientConfig = trusting(w.Authorities, "")
	if w.Authorities == "" {
		t.direct.TLSClientConfig = trusting("", w.Proxy.Authorities)
	}
	if w.Proxy.URL != "" {
		t.proxied = newTunnels(w, template)
	}
	return t
}

// trusting returns a configuration that trusts some authorities, or those of the system if there are none, and further ones.
func trusting(authorities, further string) *tls.Config {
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

// RoundTrip implements http.RoundTripper. An error is a *ProxyError if the proxy or its settings are the cause.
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

// CloseIdleConnections does what that of an http.Transport does.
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
	isDirect, err = t.way.choose(ctx, host)
	// A lookup that was cut short says nothing of the name.
	if err == nil && ctx.Err() == nil {
		t.isDirect.Store(host, isDirect)
	}
	return isDirect, err
}

func (w *Options) choose(ctx context.Context, host string) (isDirect bool, err error) {
	if w.Proxy.IsBypassedBy(host, w.Guard) {
		return true, nil
	}
	addresses, err := w.Proxy.resolve(ctx, host)
	if err != nil {
		return false, err
	}
	if slices.ContainsFunc(addresses, func(a netip.Addr) bool { return w.Proxy.isBypassedAt(a, w.Guard) }) {
		return true, nil
	}
	// The proxy may connect to any of them.
	for _, a := range addresses {
		if err := w.Guard.Check(a); err != nil {
			return false, err
		}
	}
	if w.Proxy.Problem != "" {
		return false, &ProxyError{Reason: w.Proxy.Problem, IsRefusal: true, host: host}
	}
	return false, nil
}

// resolve returns no addresses and no error for a name that only the proxy resolves.
func (p Proxy) resolve(ctx context.Context, host string) ([]netip.Addr, error) {
	if address, err := netip.ParseAddr(host); err == nil {
		return []netip.Addr{address}, nil
	}
	// net/http would send the proxy another spelling than the one that is checked here.
	if strings.ContainsFunc(host, func(r rune) bool { return r > unicode.MaxASCII }) {
		return nil, &ProxyError{Reason: "only ASCII host names are sent to the HTTP proxy; write the host in Punycode", IsRefusal: true, host: host}
	}
	isListed, timeout := inDomains(host, p.Resolves), lookupTimeout
	if isListed {
		timeout = lookupTimeoutOfListed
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
