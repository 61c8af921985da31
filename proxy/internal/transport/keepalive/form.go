package keepalive

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/transport/clientstream"
)

// Form is a keep-alive that the clients of an API ignore.
type Form string

const (
	// comment is a block of its own. Clients that cut a stream at blank lines, such as Dify and `vllm bench serve`, skip each
	// block that begins with a colon. Without the blank line, they would skip the next event too.
	comment Form = ": keep-alive\n\n"
	// commentLine is for OpenAI's SDKs for Go and Python, which read by lines, and can take a block without data for an event
	// without JSON. Older versions for Go always fail at such a block, and those for Python once an event has had an id.
	commentLine Form = ": keep-alive\n"
	// ping is a part of Anthropic's API. Its SDKs skip it anywhere, also before message_start.
	ping Form = "event: ping\ndata: {\"type\": \"ping\"}\n\n"
	// codexEvent is for Codex, whose idle timer counts only events with data. No other client of the Responses API gets it:
	// OpenAI's SDKs for Python and JavaScript fail at any event before response.created.
	codexEvent Form = "event: keepalive\ndata: {\"type\":\"keepalive\",\"sequence_number\":%d}\n\n"
	// space is for Ollama's lines of JSON. It becomes the start of the next line, because clients fail at an empty one.
	space Form = " "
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
	return CommentFor(r.Header)
}

// CommentFor returns the comment that the client with these headers reads. OpenAI's SDKs also name their language in a header of
// its own, which stays when a program sets another User-Agent.
func CommentFor(h http.Header) Form {
	agent, language := h.Get("User-Agent"), h.Get("X-Stainless-Lang")
	if language == "go" || language == "python" || strings.Contains(agent, "OpenAI/Go") || strings.Contains(agent, "OpenAI/Python") {
		return commentLine
	}
	return comment
}

// Text returns the bytes of a keep-alive. An event of the Responses API has the number of the server's next event, because the
// server's numbers pass unchanged.
func (f Form) Text(nextNumber int64) []byte {
	if f == codexEvent {
		return fmt.Appendf(nil, string(f), nextNumber)
	}
	return []byte(f)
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
		return clientstream.JSONLines
	}
	return clientstream.Events
}

// Fits reports whether a response is a stream that can have keep-alives of the Form.
func (f Form) Fits(r *http.Response) bool { return clientstream.HasType(r, f.ContentType()) }
