package stored

import (
	"io"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/sse"
)

// ids translates those of a server for one client.
type ids struct {
	key    *Key
	at     location
	client string
	// known has what the client has sent or got for each id of the server.
	known map[string]string
}

// maxKnown limits the memory for a stream. It has two ids, its own and the previous one.
const maxKnown = 8

func (t *ids) seal(id string) string {
	if sealed, ok := t.known[id]; ok {
		return sealed
	}
	if !canSeal(id) {
		return id
	}
	sealed := t.key.seal(id, t.at, t.client)
	if len(t.known) < maxKnown {
		t.known[id] = sealed
	}
	return sealed
}

// replaceIn replaces the known ids where they are whole words of a text.
func (t *ids) replaceIn(text string) string {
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
		inWord, text = isWordCharacter(rune(text[0])), text[n:]
	}
	return out.String()
}

// knownPrefix returns the known id that is the first word of a text, or "".
func (t *ids) knownPrefix(text string) string {
	for id := range t.known {
		if rest, found := strings.CutPrefix(text, id); found && (rest == "" || !isWordCharacter(rune(rest[0]))) {
			return id
		}
	}
	return ""
}

// translate replaces the ids in an answer while the client reads it.
func (t *ids) translate(r *http.Response) {
	if r.ContentLength == 0 || r.StatusCode == http.StatusSwitchingProtocols {
		return
	}
	if engine.Decompress(r); sse.Compressed(r.Header) {
		return
	}
	a := &answer{ReadCloser: r.Body, scanner: scanner{ids: t, top: document}}
	switch {
	case r.StatusCode >= http.StatusBadRequest:
		// An error can have any format, and can quote the request.
		a.scanner.top, a.scanner.holds = message, message
	case sse.Announced(r.Header):
		a.scanner.top = event
	}
	r.Body, r.ContentLength = a, -1
	for _, name := range [...]string{"Content-Length", "Content-Digest", "Content-Md5"} {
		delete(r.Header, name)
	}
}

// answer is the body of a response with translated ids.
type answer struct {
	io.ReadCloser
	scanner scanner
	// pending is what did not fit into the buffer of the caller, and err follows it.
	pending []byte
	err     error
}

func (a *answer) Read(p []byte) (int, error) {
	for len(a.pending) == 0 && a.err == nil && len(p) > 0 {
		var n int
		n, a.err = a.ReadCloser.Read(p)
		var changed bool
		if a.pending, changed = a.scanner.scan(p[:n], a.err != nil); !changed {
			return n, a.err
		}
	}
	n := copy(p, a.pending)
	if a.pending = a.pending[n:]; len(a.pending) > 0 {
		return n, nil
	}
	a.pending = nil // A stream waits most of the time, and needs no buffer then.
	return n, a.err
}
