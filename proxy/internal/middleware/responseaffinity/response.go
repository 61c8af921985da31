package responseaffinity

import (
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/request/responseid"
	"github.com/gangway-serving/gangway/proxy/internal/transport/jsonrewrite"
)

// idTranslator replaces the response IDs in a server's response with sealed IDs for one client.
type idTranslator struct {
	key    *responseid.Key
	at     responseid.Location
	client string
	// server returns the address of the engine that currently has the request, or "" for a provider. The function can
	// be nil. A stream can move to another engine after its headers were sent, so the at field is final only when the
	// first ID arrives.
	server func() string
	// known maps each of the server's IDs to the ID that the client sent or received for it.
	known map[string]string
	// created is called with the server's ID for a new response. It can be nil.
	created func(id string)
}

// maxKnown limits how many IDs are remembered per stream, to bound memory. A stream normally has two IDs: its own
// response ID and the previous_response_id.
const maxKnown = 8

func (t *idTranslator) seal(id string) string {
	if sealed, ok := t.known[id]; ok {
		return sealed
	}
	if !responseid.CanSeal(id) {
		return id
	}
	if t.server != nil && t.server() != "" {
		t.at.Server = responseid.ShortHash(t.server())
	}
	sealed := t.key.Seal(id, t.at, t.client)
	if len(t.known) < maxKnown {
		t.known[id] = sealed
	}
	if t.created != nil {
		t.created(id)
	}
	return sealed
}

// replaceIn replaces each known server ID that appears as a whole word in text with the client's ID.
func (t *idTranslator) replaceIn(text string) string {
	var out strings.Builder
	inWord := false
	for text != "" {
		if id := t.knownPrefix(text); id != "" && !inWord {
			out.WriteString(t.known[id])
			text = text[len(id):]
			continue
		}
		n := 1
		if strings.HasPrefix(text, `\u`) {
			n = len(`\u0027`)
		} else if text[0] == '\\' {
			n = len(`\n`)
		}
		n = min(n, len(text))
		out.WriteString(text[:n])
		inWord, text = responseid.IsWordCharacter(rune(text[0])), text[n:]
	}
	return out.String()
}

// knownPrefix returns the known server ID that is the first word of text, or "".
func (t *idTranslator) knownPrefix(text string) string {
	for id := range t.known {
		if rest, found := strings.CutPrefix(text, id); found && (rest == "" || !responseid.IsWordCharacter(rune(rest[0]))) {
			return id
		}
	}
	return ""
}

// translate wraps the response body so that its IDs are replaced while the client reads it.
func (t *idTranslator) translate(r *http.Response) { jsonrewrite.Response(r, t) }

// Field implements jsonrewrite.Editor. It selects the fields that contain an ID, and error messages, which can quote an
// ID. Text from the model or the client is never edited.
func (*idTranslator) Field(of jsonrewrite.Role, name []byte) jsonrewrite.Role {
	switch {
	case of == jsonrewrite.Event && string(name) == "response":
		return jsonrewrite.Document
	case of == jsonrewrite.Event && string(name) == "response_id", of == jsonrewrite.Document && (string(name) == "id" || string(name) == "previous_response_id"):
		return jsonrewrite.Value
	case string(name) == "error", string(name) == "message":
		return jsonrewrite.Message
	}
	return jsonrewrite.Other
}

// eventNames holds the endings of the field names that Field selects in a stream event. The first letters are omitted,
// because a search is faster if it begins with a rare letter.
var eventNames = [][]byte{[]byte(`ponse"`), []byte(`ponse_id"`), []byte(`rror"`), []byte(`ge"`)}

// Hints implements jsonrewrite.Editor.
func (*idTranslator) Hints() [][]byte { return eventNames }

// Edit implements jsonrewrite.Editor.
func (t *idTranslator) Edit(role jsonrewrite.Role, text string) string {
	if role == jsonrewrite.Value {
		return t.seal(text)
	}
	return t.replaceIn(text)
}
