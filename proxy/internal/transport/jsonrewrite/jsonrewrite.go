// Package jsonrewrite replaces selected values in a JSON response while the client reads it. All other bytes pass
// through unchanged, and the response is not buffered as a whole.
package jsonrewrite

import (
	"io"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// Role determines whether and how an Editor edits a JSON value.
type Role uint8

const (
	// Other is a value that passes through unchanged, along with everything nested in it.
	Other Role = iota
	// Event is the JSON object in the data of a server-sent event.
	Event
	// Document is an object whose fields have their own roles.
	Document
	// Value is a string that is replaced as a whole.
	Value
	// Message is free text, or an object or array that contains free text. A long Message is edited in chunks.
	Message
	// Object is a small object whose fields are replaced together. It is left unchanged if it is too long or
	// incomplete.
	Object
)

// Editor decides which values in a response are rewritten, and supplies their replacements.
type Editor interface {
	// Field returns the role of the named field of an Event or a Document.
	Field(of Role, name []byte) Role
	// Hints returns substrings that identify events to edit. An event that contains none of them can be skipped.
	Hints() [][]byte
	// Edit returns the replacement for a Value or a Message. The text argument and the result are both JSON-escaped,
	// without the surrounding quotes. For an Object, they are what lies between the braces.
	Edit(role Role, text string) string
}

// Response wraps the body of r so that e edits it as it is read. An error response is treated as a single Message,
// since it can have any format. A compressed body is left unchanged.
func Response(r *http.Response, e Editor) { edit(r, scanner{editor: e, top: Document}) }

// BatchResponse is like Response, but the body may also be an array of Documents, as in the response to a batch
// request.
func BatchResponse(r *http.Response, e Editor) {
	edit(r, scanner{editor: e, top: Document, editsLists: true})
}

func edit(r *http.Response, s scanner) {
	if r.ContentLength == 0 || r.StatusCode == http.StatusSwitchingProtocols {
		return
	}
	if sse.Compressed(r.Header) {
		return
	}
	a := &editedBody{ReadCloser: r.Body, scanner: s}
	switch {
	case r.StatusCode >= http.StatusBadRequest:
		a.scanner.top, a.scanner.holds = Message, Message
	case sse.Announced(r.Header):
		a.scanner.top = Event
	}
	r.Body, r.ContentLength = a, -1
	for _, name := range [...]string{"Content-Length", "Content-Digest", "Content-Md5"} {
		delete(r.Header, name)
	}
}

type editedBody struct {
	io.ReadCloser
	scanner scanner
	// pending is edited output that did not fit into the caller's buffer. err is returned once pending has been read.
	pending []byte
	err     error
}

func (b *editedBody) Read(p []byte) (int, error) {
	for len(b.pending) == 0 && b.err == nil && len(p) > 0 {
		var n int
		n, b.err = b.ReadCloser.Read(p)
		var changed bool
		b.pending, changed = b.scanner.scan(p[:n], b.err != nil)
		if !changed {
			return n, b.err
		}
	}
	n := copy(p, b.pending)
	b.pending = b.pending[n:]
	if len(b.pending) > 0 {
		return n, nil
	}
	b.pending = nil // Free the buffer, because a stream spends most of its time waiting.
	return n, b.err
}
