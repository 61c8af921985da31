package sse

import (
	"bytes"
	"net/http"
	"strings"
)

// Announced reports whether the Content-Type header announces a stream of server-sent events.
func Announced(h http.Header) bool {
	const kind = "text/event-stream"
	given := h.Get("Content-Type")
	return len(given) >= len(kind) && strings.EqualFold(given[:len(kind)], kind)
}

// Is reports whether the headers describe an uncompressed stream of server-sent events.
func Is(h http.Header) bool { return Announced(h) && !Compressed(h) }

// Compressed reports whether a body with these headers must be decoded before it can be read.
func Compressed(h http.Header) bool {
	encoding := h.Get("Content-Encoding")
	return encoding != "" && !strings.EqualFold(encoding, "identity")
}

// DropLength removes a response's Content-Length, so that the size of its body can change.
func DropLength(r *http.Response) {
	r.ContentLength = -1
	r.Header.Del("Content-Length")
}

// CanBegin reports whether text could be the beginning of a server-sent event. It also accepts the nonstandard error
// field that llama.cpp sends.
func CanBegin(text []byte) bool {
	for _, field := range [...]string{"data:", "event:", ":", "id:", "retry:", "error:"} {
		if n := min(len(text), len(field)); string(text[:n]) == field[:n] {
			return true
		}
	}
	return false
}

// OnlyComments reports whether text consists of one or more complete SSE comment lines, which begin with a colon.
func OnlyComments(text []byte) bool {
	for line := range bytes.Lines(text) {
		if line[0] != ':' || line[len(line)-1] != '\n' || bytes.IndexByte(bytes.TrimRight(line, "\r\n"), '\r') >= 0 {
			return false
		}
	}
	return len(text) > 0
}
