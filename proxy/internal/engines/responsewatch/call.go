// Package responsewatch inspects one server's response to an inference request, to detect failures that the HTTP status
// does not show.
//
// An engine sends status 200 for a stream before it has processed the prompt, and reports a failure as an event. So a
// stream counts as begun only at its first output. Until then, its headers are delayed briefly, and a failure is turned
// into a response with the matching error status. Retries, fallback, server health and the clients' own retries then
// treat it like any other error response. A later failure is forwarded unchanged, and recorded in the Call.
package responsewatch

import (
	"net/http"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
)

// Call holds the state of one inference request that the proxy's middleware shares with the code that sends the request
// to servers.
type Call struct {
	inference.Operation
	// Streams is true if the request asks for a stream. Background is true if the server continues the work without a
	// connected client. Both are set by ReadBody, which is called only where they matter.
	Streams, Background bool
	// MaxTokens is the request's limit on output tokens, or 0 if no limit is known.
	MaxTokens int64
	// BuffersUntilOutput is true if the proxy sends the client keep-alives, so a stream's headers can be delayed for as
	// long as necessary.
	BuffersUntilOutput bool
	// HasFallback is true if another backend gets the request when this backend fails before any output.
	HasFallback bool
	// Client is an identifier that distinguishes the request's sender from other clients.
	Client string
	// Quarantine tracks the servers that have failed this request, including in the client's earlier attempts.
	Quarantine requestquarantine.Request

	// Failure is the error that the latest Response reported in a stream event, or nil.
	Failure *inference.Failure
	// Begun is true if an event of the latest Response can be read without waiting.
	Begun bool
	// MayHaveActed is true if a server failed after the request may have caused side effects. The request must not go
	// to a fallback then.
	MayHaveActed bool
	// Whole is the Call for the whole prompt list if this Call is for one part of a split list. Otherwise it is nil.
	Whole       *Call
	abortStatus atomic.Int32
	// facts is the bit set of the Facts that Note has recorded.
	facts atomic.Uint32

	// HasAddedOption is true if the proxy has added a usage option to stream_options, and will resend the request
	// without it if the server rejects it.
	HasAddedOption bool
	// Corrected is true if the request is being resent in a corrected form. The request goes back to the last server,
	// because that server rejected only the earlier form.
	Corrected bool
	// HeaderTimer, if set, enforces HeaderTimeout, the time limit for response headers. It is stopped while the proxy
	// itself delays the headers.
	HeaderTimer   *time.Timer
	HeaderTimeout time.Duration
}

// ReadBody sets Streams, Background and MaxTokens from the request body.
func (c *Call) ReadBody(p *payload.Request) {
	c.Streams, c.Background = p.Bool(payload.Stream), c.Stores && p.Bool(payload.Background)
	c.MaxTokens = 0
	for _, limitField := range c.Limits {
		limit, _ := limitField.Int(p)
		c.MaxTokens = max(c.MaxTokens, limit)
	}
}

// AwaitsEngine reports whether the response depends on the engine running the model. It is false if the engine's HTTP
// server responds by itself, as it does when it only queues a background job.
func (c *Call) AwaitsEngine() bool { return c.Work != inference.NoWork && (!c.Background || c.Streams) }

// ErrorType returns the error_type metric label for an HTTP status, or "" for a success.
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
