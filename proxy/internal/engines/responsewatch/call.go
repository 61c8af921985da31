// Package responsewatch follows the answer of one server to a call of a model, where the status is not the whole truth.
//
// An engine sends the status 200 of a stream before it has looked at the prompt, and reports a failure as an event. So a
// stream has begun only with its first output. Until then its headers are held for a moment, and a failure becomes a
// response with the status that it stands for. Retries, fallback, the health of servers and the clients' own retries then
// treat it as any other. A later failure passes unchanged, and is noted in the Call.
package responsewatch

import (
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
)

// Call is a request to a model, as the links of the data plane share it with those that send it.
type Call struct {
	inference.Operation
	// Streams says that the request asks for a stream, and Background that the server goes on without its client. They are
	// known only where they make a difference.
	Streams, Background bool
	// MaxTokens is the limit for the answer, or 0 if none is known.
	MaxTokens int64
	// BuffersUntilOutput says that the client gets keep-alives, so the headers of a stream can be held for as long as it takes.
	BuffersUntilOutput bool
	// HasFallback says that another backend gets the request if this backend fails it before any output.
	HasFallback bool
	// Client tells its sender from others.
	Client string
	// Quarantine has the servers that have failed the request, also in earlier tries of its client.
	Quarantine requestquarantine.Request

	// Failure is the one that the last Response has reported in an event, or nil.
	Failure *inference.Failure
	// Begun says that an event of the last Response can be read without waiting.
	Begun bool
	// MayHaveActed says that a server failed the request after it may have caused side effects, so it must not go to a fallback.
	MayHaveActed bool
	// Whole is the Call of the list of which this one is a part, or nil.
	Whole       *Call
	abortStatus int32
	// facts has a bit for each Fact that was noted.
	facts uint32

	// HasAddedOption says that the data plane has added an option for usage, and will take it out if the server refuses it.
	HasAddedOption bool
	// Corrected says that the request goes back to its last server, which has refused only its form.
	Corrected bool
	// HeaderTimer limits the time until the headers of a response to HeaderTimeout. It rests while they are held. Optional.
	HeaderTimer   *time.Timer
	HeaderTimeout time.Duration
}

// ReadBody sets Streams, Background and MaxTokens.
func (c *Call) ReadBody(p *payload.Request) {
	c.Streams, c.Background = p.Bool(payload.Stream), c.Stores && p.Bool(payload.Background)
	c.MaxTokens = 0
	for _, place := range c.Limits {
		limit, _ := place.Int(p)
		c.MaxTokens = max(c.MaxTokens, limit)
	}
}

// AwaitsEngine is false if the API server answers alone, as it does for a job that it only queues.
func (c *Call) AwaitsEngine() bool { return c.Work != inference.NoWork && (!c.Background || c.Streams) }

// ErrorType returns the label of metrics for a status, which is empty for a success.
func ErrorType(status int) string {
	switch {
	case status == http.StatusTooManyRequests:
		return "429"
	case status == AbortedByClient:
		return "499"
	case status >= http.StatusInternalServerError:
		return "5xx"
	case status >= http.StatusBadRequest:
		return "4xx"
	}
	return ""
}
