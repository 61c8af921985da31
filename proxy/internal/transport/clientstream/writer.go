// Package clientstream writes a model's streamed response to the client in such a way that the proxy can insert its own
// event at any time.
//
// A Writer sits where the response leaves the proxy, after all middleware. Only there is it known what the client has
// received: where the last event ended, and which ID and sequence number that event had. No other code therefore writes
// error events. Middleware that ends a stream returns an error from the body instead, which later middleware cannot
// mistake for the end of a complete response.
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

// These are the content types of streamed responses. Ollama's API streams JSON lines instead of server-sent events.
const (
	Events    = "text/event-stream"
	JSONLines = "application/x-ndjson"
)

// ErrCut is returned if a stream's body ended without an error, but before the stream was complete.
var ErrCut = errors.New("the stream ended before its last event")

// HasType reports whether a response is successful, is uncompressed, and has the given content type.
func HasType(r *http.Response, contentType string) bool {
	given := r.Header.Get("Content-Type")
	hasType := len(given) >= len(contentType) && strings.EqualFold(given[:len(contentType)], contentType)
	return hasType && r.StatusCode/100 == 2 && !sse.Compressed(r.Header)
}

// Writer passes the bytes of a response body on to the client unchanged. For a known API, it buffers each line until it
// is complete, so that a broken stream does not leave the client with half an event.
type Writer struct {
	progress inference.Progress
	send     func(p []byte, flush bool) error

	// isStream is false for a body that is not a stream. The content type alone does not decide this, because custom
	// servers sometimes label plain text as events.
	isStream bool
	// isJSONLines is true if the stream consists of JSON lines. begun is true once the stream has contained more than
	// white space.
	isJSONLines, begun bool
	// inEvent is true if the client has received an incomplete event, and inLine if it has received an incomplete line.
	inEvent, inLine bool
	pending         []byte
}

// NewWriter returns a Writer that sends its output to the client by calling send.
func NewWriter(progress inference.Progress, send func(p []byte, flush bool) error) *Writer {
	return &Writer{progress: progress, send: send}
}

// Begin must be called with the status and headers that the client receives. A body with a Content-Length is not
// treated as a stream, because no events can be added to it.
func (w *Writer) Begin(r *http.Response) {
	w.isJSONLines = HasType(r, JSONLines)
	w.isStream = r.ContentLength < 0 && (w.isJSONLines || HasType(r, Events))
	w.progress.EndsWithConnection = r.Close && len(r.TransferEncoding) == 0
}

// Follows reports whether the body is a stream to which an error event can be added. w can be nil.
func (w *Writer) Follows() bool { return w != nil && w.isStream }

// IsBetweenEvents reports whether the client expects another event, and has not received an incomplete event or line.
func (w *Writer) IsBetweenEvents() bool {
	// A stream of an unknown API can continue after an event that would end the stream of a known API.
	hasEnded := w.progress.Operation.Known() && w.progress.HasEnded()
	return w.isStream && !hasEnded && !w.inEvent && !w.inLine
}

// NextNumber returns the sequence_number of the next event of the Responses API.
func (w *Writer) NextNumber() int64 { return w.progress.NextNumber() }

// joinBuffers pools the buffers in which a pending incomplete line is joined with the next write, so that an idle
// stream does not keep such a buffer.
var joinBuffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

const maxPooled = 128 << 10

// Write sends the next piece of the body to the client. It may buffer an incomplete last line.
func (w *Writer) Write(p []byte, flush bool) error {
	if w.isStream && !w.begun {
		start := sse.TrimStart(p)
		w.begun, w.isStream = len(start) > 0, w.isJSONLines || sse.CanBegin(start)
	}
	if len(p) == 0 || !w.isStream && len(w.pending) == 0 {
		return w.send(p, flush)
	}
	if bytes.IndexByte(p, '\n') < 0 && w.mayBuffer(p) {
		w.pending = append(w.pending, p...)
		return nil
	}
	if len(w.pending) > 0 {
		joined := joinBuffers.Get().(*bytes.Buffer)
		defer putBack(joined)
		joined.Write(w.pending)
		joined.Write(p)
		p, w.pending = joined.Bytes(), nil
	}
	if end := endOfWholeLines(p); end < len(p) && w.mayBuffer(p[end:]) {
		p, w.pending = p[:end], bytes.Clone(p[end:])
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

// mayBuffer reports whether p may be buffered until its line is complete. Nothing is buffered for an unknown API,
// because its client may not read in lines. Data that ends with a carriage return is not buffered either, because a
// stream whose lines end with only that character would wait forever.
func (w *Writer) mayBuffer(p []byte) bool {
	return w.isStream && w.progress.Operation.Known() && len(w.pending)+len(p) <= sse.MaxEvent && p[len(p)-1] != '\r'
}

// endOfWholeLines returns the length of text without its incomplete last line. A trailing "event:" line is excluded
// too, so that it waits for its data, because OpenAI's SDKs fail on an event that has only a name.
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

// note updates the stream's state with the bytes that are about to be sent to the client.
func (w *Writer) note(text []byte) {
	if !w.isStream || len(text) == 0 {
		return
	}
	w.progress.Note(text)
	if w.isJSONLines || bytes.HasSuffix(text, []byte("\n\n")) {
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

// Finish must be called when the body has ended without an error. It sends any buffered last line, which may lack its
// newline, and returns ErrCut if the stream is incomplete.
func (w *Writer) Finish() error {
	if len(w.pending) > 0 {
		lastLine := w.pending[bytes.LastIndexByte(w.pending, '\n')+1:]
		if data := bytes.TrimSpace(bytes.TrimPrefix(lastLine, []byte("data:"))); bytes.HasPrefix(data, []byte("{")) && !json.Valid(data) {
			return ErrCut
		}
		w.note(w.pending)
		if err := w.send(w.pending, false); err != nil {
			return err
		}
	}
	if w.isStream && w.progress.IsCut() {
		return ErrCut
	}
	return nil
}

// Fail ends the stream with an error event, and returns the number of bytes that it sent. Call it only if Follows is
// true. The event is omitted if the client has already received its API's final event. model is the model name from the
// request.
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
	case w.isJSONLines:
		text = append(append(text, w.progress.Operation.Dialect.Error(failure, "")...), '\n')
	default:
		text = append(text, w.progress.ErrorEvent(failure, model)...)
	}
	return len(text), w.send(text, true)
}
