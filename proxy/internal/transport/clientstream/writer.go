// Package clientstream writes the stream of a model to its client, so that the data plane can add an event of its own at any time.
//
// A Writer stands where the response leaves the data plane, after all links. Only there is it known what the client has got: where
// its last event has ended, and which ID and number that event had. So no other place writes an error event. A link that ends a
// stream returns an error from the body instead, which no later link can mistake for the end of a whole answer.
package clientstream

import (
	"bytes"
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"sync"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// The types of streams. Ollama's API has lines of JSON.
const (
	Events    = "text/event-stream"
	JSONLines = "application/x-ndjson"
)

// ErrCut says that the body of a stream has ended without an error, but the stream is not whole.
var ErrCut = errors.New("the stream ended before its last event")

// HasType reports whether a response is a successful stream of a type, and is not compressed.
func HasType(r *http.Response, contentType string) bool {
	given := r.Header.Get("Content-Type")
	hasType := len(given) >= len(contentType) && strings.EqualFold(given[:len(contentType)], contentType)
	return hasType && r.StatusCode/100 == 2 && !sse.Compressed(r.Header)
}

// Writer passes on the bytes of a body as they are. For an API that is known, it holds a line back until the line is complete,
// so that a stream which breaks leaves no half event with the client.
type Writer struct {
	progress inference.Progress
	send     func(p []byte, flush bool) error

	// follows is false for a body that is no stream. Servers that people write themselves also label plain text as events.
	follows bool
	// ofLines says that the stream has lines of JSON, and begun that it has had more than white space.
	ofLines, begun bool
	// inEvent says that the client has a part of an event, and inLine that it has a part of a line.
	inEvent, inLine bool
	held            []byte
}

// NewWriter returns a Writer that gives its bytes to send.
func NewWriter(progress inference.Progress, send func(p []byte, flush bool) error) *Writer {
	return &Writer{progress: progress, send: send}
}

// Begin is called with the status and the headers that the client gets. A body with a length has no room for further events.
func (w *Writer) Begin(r *http.Response) {
	w.ofLines = HasType(r, JSONLines)
	w.follows = r.ContentLength < 0 && (w.ofLines || HasType(r, Events))
	w.progress.EndsWithConnection = r.Close && len(r.TransferEncoding) == 0
}

// Follows reports whether the body is a stream that can get an error event. The Writer can be nil.
func (w *Writer) Follows() bool { return w != nil && w.follows }

// IsBetweenEvents reports whether the client expects a further event, and has no part of an event or a line.
func (w *Writer) IsBetweenEvents() bool {
	// The stream of an unknown API can go on after an event that would end a known one.
	hasEnded := w.progress.Operation.Known() && w.progress.HasEnded()
	return w.follows && !hasEnded && !w.inEvent && !w.inLine
}

// NextNumber returns the sequence_number of the next event of the Responses API.
func (w *Writer) NextNumber() int64 { return w.progress.NextNumber() }

// joinBuffers put the held bytes before the next ones. A stream has no such buffer while it waits.
var joinBuffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

const maxPooled = 128 << 10

// Write passes on the next part of the body.
func (w *Writer) Write(p []byte, flush bool) error {
	if w.follows && !w.begun {
		start := bytes.TrimLeft(p, "\ufeff \t\r\n")
		w.begun, w.follows = len(start) > 0, w.ofLines || sse.CanBegin(start)
	}
	if len(p) == 0 || !w.follows && len(w.held) == 0 {
		return w.send(p, flush)
	}
	if bytes.IndexByte(p, '\n') < 0 && w.mayHold(p) {
		w.held = append(w.held, p...)
		return nil
	}
	if len(w.held) > 0 {
		joined := joinBuffers.Get().(*bytes.Buffer)
		defer putBack(joined)
		joined.Write(w.held)
		joined.Write(p)
		p, w.held = joined.Bytes(), nil
	}
	if end := endOfWholeLines(p); end < len(p) && w.mayHold(p[end:]) {
		p, w.held = p[:end], bytes.Clone(p[end:])
	}
	w.note(p)
	return w.send(p, flush)
}

func putBack(buffer *bytes.Buffer) {
	if buffer.Cap() <= maxPooled {
		buffer.Reset()
		joinBuffers.Put(buffer)
	}
}

// mayHold reports whether more bytes can wait for the end of their line. The client of an unknown API may not read in lines, and a
// stream whose lines end with a carriage return alone would wait for ever.
func (w *Writer) mayHold(p []byte) bool {
	return w.follows && w.progress.Operation.Known() && len(w.held)+len(p) <= sse.MaxEvent && p[len(p)-1] != '\r'
}

// endOfWholeLines returns the length of a text without its incomplete line. The name of an event waits for the data too, because
// OpenAI's SDKs fail at an event that has only a name.
func endOfWholeLines(text []byte) int {
	end := bytes.LastIndexByte(text, '\n') + 1
	if end == 0 {
		return 0
	}
	if lastLine := bytes.LastIndexByte(text[:end-1], '\n') + 1; bytes.HasPrefix(text[lastLine:end], []byte("event:")) {
		return lastLine
	}
	return end
}

// note records the bytes that the client gets next.
func (w *Writer) note(text []byte) {
	if !w.follows || len(text) == 0 {
		return
	}
	w.progress.Note(text)
	if w.ofLines || bytes.HasSuffix(text, []byte("\n\n")) {
		w.inEvent, w.inLine = false, text[len(text)-1] != '\n'
		return
	}
	for line := range bytes.Lines(text) {
		if isCommentOrRest := w.inLine || line[0] == ':'; !isCommentOrRest {
			w.inEvent = len(bytes.TrimRight(line, "\r\n")) > 0
		}
		w.inLine = line[len(line)-1] != '\n'
	}
}

// Finish follows the last part of a body that has ended without an error. The last line can lack its end.
func (w *Writer) Finish() error {
	if len(w.held) > 0 {
		lastLine := w.held[bytes.LastIndexByte(w.held, '\n')+1:]
		if data := bytes.TrimSpace(bytes.TrimPrefix(lastLine, []byte("data:"))); bytes.HasPrefix(data, []byte("{")) && !json.Valid(data) {
			return ErrCut
		}
		w.note(w.held)
		if err := w.send(w.held, false); err != nil {
			return err
		}
	}
	if w.follows && w.progress.IsCut() {
		return ErrCut
	}
	return nil
}

// Fail ends a stream that the Writer Follows with an error event, and returns the size of that event. A client that has got the
// last event of its API needs none. model is the name in the request.
func (w *Writer) Fail(failure inference.Failure, model string) (size int, err error) {
	var text []byte
	if w.inLine {
		text = append(text, '\n')
	}
	if w.inEvent {
		text = append(text, '\n')
	}
	switch {
	case w.progress.HasEnded():
	case w.ofLines:
		text = append(append(text, w.progress.Operation.Dialect.Error(failure, "")...), '\n')
	default:
		text = append(text, w.progress.ErrorEvent(failure, model)...)
	}
	return len(text), w.send(text, true)
}
