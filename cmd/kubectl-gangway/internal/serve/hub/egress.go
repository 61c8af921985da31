package hub

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/net/http/httpproxy"
)

// connectTimeout leaves time for the detour where a firewall drops the packets of the first way.
const connectTimeout = 8 * time.Second

// FallbackEgress is how the Pods reach the hub. It is tried if the environment of this program gives no way.
type FallbackEgress struct {
	// Proxy is a URL as people write it into a Secret, or "".
	Proxy string
	// Authorities are trusted on both ways, beside those of this machine.
	Authorities []byte
}

// Transport returns one for a Hub. Its requests must have no body, so that they can be repeated.
func (d FallbackEgress) Transport() http.RoundTripper {
	own := http.DefaultTransport.(*http.Transport).Clone()
	if pool, err := x509.SystemCertPool(); err == nil && pool.AppendCertsFromPEM(d.Authorities) {
		own.TLSClientConfig = &tls.Config{RootCAs: pool}
	}
	fromEnvironment := httpproxy.FromEnvironment().ProxyFunc()
	own.Proxy = func(r *http.Request) (*url.URL, error) { return fromEnvironment(r.URL) }
	if d.Proxy == "" {
		return own
	}
	proxy, second := parseProxy(d.Proxy), own.Clone()
	second.Proxy = http.ProxyURL(proxy)
	own.DialContext = (&net.Dialer{Timeout: connectTimeout}).DialContext
	return &fallbackTransport{first: own, second: second, proxy: proxy.Host}
}

// parseProxy accepts what the download does: the quotes and the end of line of a file, and a password in which nothing is escaped.
func parseProxy(text string) *url.URL {
	scheme, rest, hasScheme := strings.Cut(strings.Trim(text, " \t\r\n\"'\ufeff"), "://")
	if !hasScheme {
		scheme, rest = "http", scheme
	}
	at := strings.LastIndex(rest, "@")
	proxy := &url.URL{Scheme: scheme, Host: strings.TrimSuffix(rest[at+1:], "/")}
	if at >= 0 {
		user, password, _ := strings.Cut(rest[:at], ":")
		proxy.User = url.UserPassword(unescape(user), unescape(password))
	}
	return proxy
}

func unescape(text string) string {
	if plain, err := url.PathUnescape(text); err == nil {
		return plain
	}
	return text
}

// fallbackTransport switches to the second transport once a request fails on the first.
type fallbackTransport struct {
	first, second http.RoundTripper
	// proxy is the host of the second way.
	proxy     string
	hasFailed atomic.Bool
}

// RoundTrip implements http.RoundTripper.
func (w *fallbackTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if !w.hasFailed.Load() {
		response, err := w.first.RoundTrip(r)
		if err == nil || r.Context().Err() != nil {
			return response, err
		}
		w.hasFailed.Store(true)
	}
	response, err := w.second.RoundTrip(r)
	if err != nil {
		return nil, fmt.Errorf("this machine cannot connect directly, and the proxy %s failed: %w", w.proxy, err)
	}
	return response, nil
}
