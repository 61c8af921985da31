package keepalive

import (
	"cmp"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// Form is a keep-alive that the clients of an API ignore.
type Form string

const (
	// comment has no blank line after it, which versions of OpenAI's SDKs for Go and Python take for an event without JSON.
	comment Form = ": keep-alive\n"
	// ping is a part of Anthropic's API. Its SDKs skip it anywhere, also before message_start.
	ping Form = "event: ping\ndata: {\"type\": \"ping\"}\n\n"
	// codexEvent is for Codex, whose idle timer counts only events with data. No other client of the Responses API gets it:
	// OpenAI's SDKs for Python and JavaScript fail at any event before response.created.
	codexEvent Form = "event: keepalive\ndata: {\"type\":\"keepalive\"}\n\n"
	// space is for Ollama's lines of JSON. It becomes the start of the next line, because clients fail at an empty one.
	space Form = " "
)

const (
	eventStream = "text/event-stream"
	jsonLines   = "application/x-ndjson"
)

// FormFor returns the Form for the client of a request.
func FormFor(o *inference.Operation, r *http.Request) Form {
	switch {
	case o.Dialect == inference.Anthropic:
		return ping
	case o.Dialect == inference.Ollama:
		return space
	case o.Name == inference.Responses && isCodex(r):
		return codexEvent
	}
	return comment
}

// isCodex also knows the programs that embed Codex. They have their own name, both in Originator and in User-Agent.
func isCodex(r *http.Request) bool {
	return strings.HasPrefix(r.UserAgent(), cmp.Or(r.Header.Get("Originator"), "codex"))
}

// MayStream reports whether the body of a request can ask for a stream that has a Form. That of speech is bare audio.
func MayStream(o *inference.Operation) bool { return o.Known() && o.Work == inference.Generates }

// AsksForStream is for an operation that MayStream.
func AsksForStream(o *inference.Operation, p *payload.Request) bool {
	streamsByDefault := o.Dialect == inference.Ollama && !p.Has(payload.Stream)
	return p.Bool(payload.Stream) || streamsByDefault || o.Name == "generate_stream"
}

// ContentType returns that of the streams of the Form.
func (f Form) ContentType() string {
	if f == space {
		return jsonLines
	}
	return eventStream
}

// Fits reports whether a response is a stream that can have keep-alives of the Form.
func (f Form) Fits(r *http.Response) bool {
	hasType := strings.HasPrefix(strings.ToLower(r.Header.Get("Content-Type")), f.ContentType())
	return r.StatusCode/100 == 2 && hasType && !sse.Compressed(r.Header)
}

// Failure returns what ends a stream of the Form with an error.
func (f Form) Failure(o *inference.Operation, failure inference.Failure) []byte {
	if f == space {
		return append(o.Dialect.Error(failure, ""), '\n')
	}
	return o.ErrorEvent(failure)
}
