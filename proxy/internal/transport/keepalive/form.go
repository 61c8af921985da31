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

// Form is the format of a keep-alive message, chosen so that the clients of an API ignore it.
type Form string

const (
	// comment is an SSE comment in a block of its own. Clients that split a stream at blank lines, such as Dify and
	// `vllm bench serve`, skip each block that begins with a colon. Without the blank line, they would skip the next
	// event too.
	comment Form = ": keep-alive\n\n"
	// commentLine is an SSE comment without a blank line, for OpenAI's Go and Python SDKs. They read line by line, and
	// can mistake a block without data for an event with missing JSON. Older versions of the Go SDK always fail on such
	// a block. Older versions of the Python SDK fail on it once an event has had an id.
	commentLine Form = ": keep-alive\n"
	// ping is the keep-alive event of Anthropic's API. Its SDKs skip it anywhere in a stream, even before
	// message_start.
	ping Form = "event: ping\ndata: {\"type\": \"ping\"}\n\n"
	// codexEvent is the keep-alive for Codex, whose idle timer is reset only by events with data. Other clients of the
	// Responses API do not get it, because OpenAI's Python and JavaScript SDKs fail on any event before
	// response.created.
	codexEvent Form = "event: keepalive\ndata: {\"type\":\"keepalive\",\"sequence_number\":%d}\n\n"
	// space is the keep-alive for Ollama's newline-delimited JSON. It becomes leading whitespace on the next line. A
	// newline would not work, because clients fail on an empty line.
	space Form = " "
)

// FormFor returns the keep-alive Form that suits a request's API and client.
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

// CommentFor returns the SSE comment Form that suits the client with these request headers. Besides User-Agent, which a
// program can override, it checks the header in which OpenAI's SDKs name their language.
func CommentFor(h http.Header) Form {
	agent, language := h.Get("User-Agent"), h.Get("X-Stainless-Lang")
	if language == "go" || language == "python" || strings.Contains(agent, "OpenAI/Go") || strings.Contains(agent, "OpenAI/Python") {
		return commentLine
	}
	return comment
}

// Text returns the bytes of a keep-alive. nextNumber is the sequence number of the server's next event. A keep-alive
// that is a Responses API event uses that number too, because the server's own events are not renumbered.
func (f Form) Text(nextNumber int64) []byte {
	if f == codexEvent {
		return fmt.Appendf(nil, string(f), nextNumber)
	}
	return []byte(f)
}

// isCodex reports whether a request comes from Codex or from a program that embeds it. Such a program sends its own
// name in both Originator and User-Agent.
func isCodex(r *http.Request) bool {
	return strings.HasPrefix(r.UserAgent(), cmp.Or(r.Header.Get("Originator"), "codex"))
}

// MayStream reports whether a request for this operation can ask for a stream that supports keep-alives. A speech
// stream does not, because it is raw audio.
func MayStream(o *inference.Operation) bool { return o.Known() && o.Work == inference.Generates }

// AsksForStream reports whether a request asks for a streamed response. MayStream must be true for the operation.
func AsksForStream(o *inference.Operation, p *payload.Request) bool {
	streamsByDefault := o.Dialect == inference.Ollama && !p.Has(payload.Stream)
	return p.Bool(payload.Stream) || streamsByDefault || o.Name == "generate_stream"
}

// ContentType returns the content type of the streams in which the Form is used.
func (f Form) ContentType() string {
	if f == space {
		return clientstream.JSONLines
	}
	return clientstream.Events
}

// Fits reports whether a response is a stream into which keep-alives of this Form can be inserted.
func (f Form) Fits(r *http.Response) bool { return clientstream.HasType(r, f.ContentType()) }
