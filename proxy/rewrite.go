package proxy

import (
	"errors"
	"fmt"
	"net/http"
	"net/textproto"
	"net/url"
	"strings"

	"golang.org/x/net/http/httpguts"
)

// withRewrite turns the request of the client into that for the backend, and its response into that for the client.
func withRewrite(t target, next handler) handler {
	f := t.route.Forward
	noBackend := &failure{status: f.UnknownClusterStatus, code: "backend_not_found", message: "the backend of the route does not exist"}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		if e.attempts == nil {
			return nil, noBackend
		}
		// With other protocols, requests would not pass through the Routes.
		webSocket := e.webSockets && isWebSocket(r.Header)
		e.rewriteHeaders(r.Header, webSocket)
		t.destination.RequestHeaders.Apply(r.Header)
		if r.Header["User-Agent"] == nil {
			r.Header["User-Agent"] = nil // Else net/http sends its own.
		}
		if f.Host != "" {
			r.Host = f.Host
		}
		r.URL.RawPath = escapePath(f.Path.Apply(e.path))
		r.URL.Path, _ = url.PathUnescape(r.URL.RawPath) // All its escapes are valid.
		// A query can have spaces in HTTP/2, but not in a request line.
		r.URL.RawQuery = strings.ReplaceAll(r.URL.RawQuery, " ", "%20")
		r.Close = false

		response, err := next(e, r)
		switch {
		case err != nil:
			return nil, err
		case response.StatusCode != http.StatusSwitchingProtocols:
			removeHopByHop(response.Header)
		case !webSocket || !isWebSocket(response.Header):
			_ = response.Body.Close()
			return nil, errors.New("the server switched to a protocol that was not requested")
		}
		e.addRequestID(response.Header)
		t.destination.ResponseHeaders.Apply(response.Header)
		if response.Header["Content-Type"] == nil {
			response.Header["Content-Type"] = nil // Else net/http guesses one.
		}
		return response, nil
	}
}

func (e *exchange) rewriteHeaders(h http.Header, webSocket bool) {
	trailers := httpguts.HeaderValuesContainsToken(h["Te"], "trailers")
	removeHopByHop(h)
	// net/http answers it when the body is read.
	delete(h, "Expect")
	if trailers {
		h["Te"] = []string{"trailers"}
	}
	if webSocket {
		h["Connection"], h["Upgrade"] = []string{"Upgrade"}, []string{"websocket"}
	}
	e.origin.setHeaders(h)
	h[requestIDHeader] = []string{e.record.RequestID}
}

// removeHopByHop removes the headers that concern only one connection: RFC 9110, section 7.6.1.
func removeHopByHop(h http.Header) {
	for _, names := range h["Connection"] {
		for name := range strings.SplitSeq(names, ",") {
			h.Del(textproto.TrimString(name))
		}
	}
	for name := range h {
		switch name {
		case "Connection", "Keep-Alive", "Proxy-Authenticate", "Proxy-Authorization", "Proxy-Connection",
			"Te", "Trailer", "Transfer-Encoding", "Upgrade":
			delete(h, name)
		}
	}
}

// pathOf returns the path of a request with the escapes of its client. URL.EscapedPath drops them all, also those of
// slashes, if a single character lacks one.
func pathOf(u *url.URL) string {
	if u.RawPath != "" {
		return escapePath(u.RawPath)
	}
	return u.EscapedPath()
}

// escapePath adds the escapes that a path lacks.
func escapePath(path string) string {
	var escaped []byte
	done := 0
	for i := range len(path) {
		switch c := path[i]; {
		case 'a' <= c && c <= 'z', 'A' <= c && c <= 'Z', '0' <= c && c <= '9', strings.IndexByte("/-._~!$&'()*+,;=:@[]", c) >= 0:
		case c == '%' && i+2 < len(path) && strings.Trim(path[i+1:i+3], "0123456789abcdefABCDEF") == "":
		default:
			escaped, done = fmt.Appendf(escaped, "%s%%%02X", path[done:i], c), i+1
		}
	}
	return string(escaped) + path[done:]
}
