package request

import (
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/modelmetrics"
)

// Usage is what is known of the tokens of a request.
type Usage struct {
	// Series are the metrics of its model.
	Series *modelmetrics.Series
	// Estimate stands in for what the server does not report.
	Estimate usage.Estimate
	// Exact says that the body is understood, and may be changed so that the server reports its tokens. Enforced says that a
	// limit depends on that, so the request must fail if it cannot be done.
	Exact, Enforced bool
	// Limits is nil if no policy limits the request.
	Limits TokenLimits

	// Sent is when the request went on to its backend, and FirstToken when its stream had the first output.
	Sent, FirstToken time.Time
	// Abandoned says that the request has ended while it waited, so no server has worked on it.
	Abandoned bool

	closed bool
}

// Close ends the request in the metrics of its model. Only the first call counts, and the Usage can be nil.
func (u *Usage) Close(errorType string, seconds float64) {
	if u == nil || u.closed {
		return
	}
	u.closed = true
	u.Series.ObserveDuration(errorType, seconds)
	u.Series.Close()
}

// TokenLimits is the room of a request under the token limits of its client. A request that can have to wait for its backend
// comes with no tokens reserved. The link that lets it go on to a server must reserve them.
type TokenLimits interface {
	// Reserve reports whether the request has its tokens now. It does not wait, and it reserves only once.
	Reserve() bool
	// Await returns nil when Reserve is worth another try, or else the refusal. The caller must hold no slot meanwhile.
	Await(r *http.Request) error
	// Cover makes the room large enough for what a stream has used so far.
	Cover(prompt, output int64)
	// Settle replaces the room by the tokens that were used.
	Settle(tokens int64)
}

// ReserveTokens is TokenLimits.Reserve. It is true for a request without limits.
func (req *Request) ReserveTokens() bool {
	return req.Usage == nil || req.Usage.Limits == nil || req.Usage.Limits.Reserve()
}
