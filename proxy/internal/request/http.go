package request

import (
	"fmt"
	"net/http"
	"net/textproto"
	"net/url"
	"strings"

	"golang.org/x/net/http/httpguts"
)

// IsWebSocket reports whether the headers request or accept a WebSocket upgrade.
func IsWebSocket(h http.Header) bool {
	return httpguts.HeaderValuesContainsToken(h["Connection"], "Upgrade") && strings.EqualFold(h.Get("Upgrade"), "websocket")
}

// usesJSON reports whether a request's Content-Type or Accept header names JSON.
func usesJSON(r *http.Request) bool {
	for _, name := range [...]string{"Content-Type", "Accept"} {
		for _, value := range r.Header[name] {
			value = strings.ToLower(value)
			if strings.Contains(value, "application/json") || strings.Contains(value, "+json") {
				return true
			}
		}
	}
	return false
}

// RemoveHopByHop removes the headers that apply only to a single connection (RFC 9110, section 7.6.1).
func RemoveHopByHop(h http.Header) {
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

// PathOf returns the URL's path, preserving the client's percent-encoding. URL.EscapedPath would discard that encoding,
// even for slashes, if the client left a single character unescaped that needs escaping.
func PathOf(u *url.URL) string {
	if u.RawPath != "" {
		return escapePath(u.RawPath)
	}
	return u.EscapedPath()
}

// escapePath percent-encodes the characters that are not allowed in a path, and leaves existing escapes unchanged.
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
