package sse

import (
	"bytes"
	"net/http"
	"strings"
)

// Announced reports whether the headers are those of a stream of events.
func Announced(h http.Header) bool {
	const kind = "text/event-stream"
	given := h.Get("Content-Type")
	return len(given) >= len(kind) && strings.EqualFold(given[:len(kind)], kind)
}

// Is reports whether the headers are those of a stream of events that is not compressed.
func Is(h http.Header) bool { return Announced(h) && !Compressed(h) }

// Compressed reports whether a body with these headers must be decoded before it can be read.
func Compressed(h http.Header) bool {
	encoding := h.Get("Content-Encoding")
	return encoding != "" && !strings.EqualFold(encoding, "identity")
}

// DropLength prepares a response for a body of another size.
func DropLength(r *http.Response) {
	r.ContentLength = -1
	r.Header.Del("Content-Length")
}

// CanBegin reports whether an event can have these first bytes. The field error is llama.cpp's.
func CanBegin(text []byte) bool {
	for _, field := range [...]string{"data:", "event:", ":", "id:", "retry:", "error:"} {
		if n := min(len(text), len(field)); string(text[:n]) == field[:n] {
			return true
		}
	}
	return false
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
