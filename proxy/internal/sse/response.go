package sse

import (
	"bytes"
	"net/http"
	"strings"
)

// Is reports whether the headers are those of a stream of events that is not compressed.
func Is(h http.Header) bool {
	const kind = "text/event-stream"
	given, encoding := h.Get("Content-Type"), h.Get("Content-Encoding")
	return len(given) >= len(kind) && strings.EqualFold(given[:len(kind)], kind) && (encoding == "" || strings.EqualFold(encoding, "identity"))
}

// DropLength prepares a response for a body of another size.
func DropLength(r *http.Response) {
	r.ContentLength = -1
	r.Header.Del("Content-Length")
}

// OnlyComments reports whether a text consists of complete lines that begin with a colon.
func OnlyComments(text []byte) bool {
	for line := range bytes.Lines(text) {
		if line[0] != ':' || line[len(line)-1] != '\n' || bytes.IndexByte(bytes.TrimRight(line, "\r\n"), '\r') >= 0 {
			return false
		}
	}
	return len(text) > 0
}
