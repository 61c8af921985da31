// Package jsonrewrite replaces some values in the JSON of an answer while the client reads it. All other bytes stay, and it
// needs no buffer for the answer.
package jsonrewrite

import (
	"io"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// Role is what a JSON value is for an Editor.
type Role uint8

const (
	// Other values pass as they are, with all that they contain.
	Other Role = iota
	// Event is the data of a server-sent event.
	Event
	// Document is an object whose members have roles too.
	Document
	// Value is a string that is replaced as a whole.
	Value
	// Message is free text, or an object or array of it. A long one is edited in parts.
	Message
	// Object is a small object whose members are replaced as a whole. One that is too long or incomplete gets no edit.
	Object
)

// Editor says which strings change, and how.
type Editor interface {
	// Field returns the role of a member of an Event or a Document.
	Field(of Role, name []byte) Role
	// Hints are texts of which an event has at least one if it needs an edit.
	Hints() [][]byte
	// Edit returns what replaces a Value or a Message. Both texts have the escapes of JSON, and no quotes. For an Object,
	// they are what is between its braces.
	Edit(role Role, text string) string
}

// Response edits the body of a response. An error is one Message, since it can have any format. A compressed body stays
// as it is.
func Response(r *http.Response, e Editor) { edit(r, scanner{editor: e, top: Document}) }

// BatchResponse is Response for a body that can also be an array of Documents, as that of a batch is.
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

// editedBody is a response body that is edited as it is read.
type editedBody struct {
	io.ReadCloser
	scanner scanner
	// pending is what did not fit into the buffer of the caller, and err follows it.
	pending []byte
	err     error
}

func (a *editedBody) Read(p []byte) (int, error) {
	for len(a.pending) == 0 && a.err == nil && len(p) > 0 {
		var n int
		n, a.err = a.ReadCloser.Read(p)
		var changed bool
		a.pending, changed = a.scanner.scan(p[:n], a.err != nil)
		if !changed {
			return n, a.err
		}
	}
	n := copy(p, a.pending)
	a.pending = a.pending[n:]
	if len(a.pending) > 0 {
		return n, nil
	}
	a.pending = nil // A stream waits most of the time, and needs no buffer then.
	return n, a.err
}
