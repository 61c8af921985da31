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

// connectTimeout limits the first attempt to connect, so that there is time left to try the fallback proxy if a
// firewall drops the packets.
const connectTimeout = 8 * time.Second

// FallbackEgress holds the network settings with which the Pods reach the Hugging Face Hub. The plugin falls back to
// their proxy if it cannot reach the Hub with the settings in its own environment.
type FallbackEgress struct {
	// Proxy is the proxy's URL as a user might write it into a Secret, possibly with quotes or an unescaped password.
	// It is empty if there is no proxy.
	Proxy string
	// Authorities are PEM-encoded CA certificates that are trusted in addition to this machine's, both with and without
	// the fallback proxy.
	Authorities []byte
}

// Transport returns a transport for a Hub that tries this machine's network settings first, and then the fallback
// proxy. Requests must not have a body, so that they can be repeated.
func (e FallbackEgress) Transport() http.RoundTripper {
	own := http.DefaultTransport.(*http.Transport).Clone()
	if pool, err := x509.SystemCertPool(); err == nil && pool.AppendCertsFromPEM(e.Authorities) {
		own.TLSClientConfig = &tls.Config{RootCAs: pool}
	}
	fromEnvironment := httpproxy.FromEnvironment().ProxyFunc()
	own.Proxy = func(r *http.Request) (*url.URL, error) { return fromEnvironment(r.URL) }
	if e.Proxy == "" {
		return own
	}
	proxy, second := parseProxy(e.Proxy), own.Clone()
	second.Proxy = http.ProxyURL(proxy)
	own.DialContext = (&net.Dialer{Timeout: connectTimeout}).DialContext
	return &fallbackTransport{first: own, second: second, proxy: proxy.Host}
}

// parseProxy parses a proxy URL as leniently as the Pods' download does. It accepts surrounding quotes, a trailing
// newline from a file, and a password with unescaped special characters.
func parseProxy(text string) *url.URL {
	scheme, rest, hasScheme := strings.Cut(unquote(text), "://")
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
	// proxy is the host of the proxy that the second transport uses, for error messages.
	proxy     string
	hasFailed atomic.Bool
}

// RoundTrip sends the request over the first transport. If that fails, it sends this request and all later ones over
// the second.
func (t *fallbackTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if !t.hasFailed.Load() {
		response, err := t.first.RoundTrip(r)
		if err == nil || r.Context().Err() != nil {
			return response, err
		}
		t.hasFailed.Store(true)
	}
	response, err := t.second.RoundTrip(r)
	if err != nil {
		return nil, fmt.Errorf("this machine cannot connect directly, and the proxy %s failed: %w", t.proxy, err)
	}
	return response, nil
}
