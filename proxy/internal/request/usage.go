package request

import (
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/modelmetrics"
	"github.com/gangway-serving/gangway/proxy/internal/usage"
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
	// Reservations are settled when the tokens are known.
	Reservations []Reservation

	// Sent is when the request went on to its backend, and FirstToken when its stream had the first output.
	Sent, FirstToken time.Time
	// Abandoned says that the request has ended while it waited, so no server has worked on it.
	Abandoned bool
}

// Reservation is the room that a request has under a limit of tokens.
type Reservation interface {
	// Cover makes the room large enough for what a stream has used so far.
	Cover(prompt, output int64)
	// Settle replaces the room by the tokens that were used.
	Settle(tokens int64)
}
