package request

import (
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/modelmetrics"
)

// Usage holds the state for metering a request's tokens.
type Usage struct {
	// Series holds the metrics of the request's model.
	Series *modelmetrics.Series
	// Estimate supplies the token counts that the server does not report.
	Estimate usage.Estimate
	// Exact is true if the proxy understands the body and may edit it to make the server report token usage. Enforced
	// is true if a limit depends on that report, so the request must fail if the edit is impossible.
	Exact, Enforced bool
	// Limits is nil if no policy limits the request's tokens.
	Limits TokenLimits

	// Sent is when the request was passed on to its backend, and FirstToken is when its stream produced the first
	// output.
	Sent, FirstToken time.Time
	// Abandoned is true if the request ended while it was waiting, so no server worked on it.
	Abandoned bool

	closed bool
}

// Close records the end of the request in its model's metrics. Only the first call has an effect, and u can be nil.
func (u *Usage) Close(errorType string, seconds float64) {
	if u == nil || u.closed {
		return
	}
	u.closed = true
	u.Series.ObserveDuration(errorType, seconds)
	u.Series.Close()
}

// TokenLimits is a request's reservation under its client's token limits. A request that may have to wait for its
// backend starts with no tokens reserved. The middleware that lets it proceed to a server must reserve them.
type TokenLimits interface {
	// Reserve tries to reserve the request's tokens, and reports whether they are reserved. It does not block, and
	// repeated calls reserve only once.
	Reserve() bool
	// Await blocks until Reserve is worth calling again and then returns nil, or else returns the error that rejects
	// the request. The caller must not hold a queue slot while it waits.
	Await(r *http.Request) error
	// Cover grows the reservation to cover the tokens that a stream has used so far.
	Cover(prompt, output int64)
	// Settle replaces the reservation with the number of tokens that were actually used.
	Settle(tokens int64)
}

// ReserveTokens tries to reserve the request's tokens without blocking, and reports whether they are reserved. It
// returns true for a request without token limits.
func (req *Request) ReserveTokens() bool {
	return req.Usage == nil || req.Usage.Limits == nil || req.Usage.Limits.Reserve()
}
