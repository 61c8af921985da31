package responsewatch

import (
	"context"
	"fmt"
	"time"
)

// TimeoutError is the error for a server that has not sent a token for too long.
type TimeoutError struct {
	field string
	limit time.Duration
}

// ErrFrozen ends a call whose engine is known to be frozen. Its limit is zero, because it does not come from a policy's
// timeout.
var ErrFrozen = &TimeoutError{field: "engine"}

// NoFirstToken returns the error for an expired timeouts.firstToken.
func NoFirstToken(limit time.Duration) *TimeoutError { return &TimeoutError{"firstToken", limit} }

func (e *TimeoutError) Error() string {
	if e == ErrFrozen {
		return "the engine stopped producing tokens"
	}
	return fmt.Sprintf("timeouts.%s of the BackendLBPolicy (%s) has expired", e.field, e.limit)
}

func (*TimeoutError) Unwrap() error { return context.DeadlineExceeded }

// clock cancels a Response whose server exceeds a token timeout. It runs only while the proxy waits for the server, so
// a slow client does not use up the time. The zero value has no limit.
type clock struct {
	cancel context.CancelCauseFunc
	// limit is the timeout that currently applies, or nil.
	limit *TimeoutError
	left  time.Duration
	since time.Time
	timer *time.Timer
}

// set selects the timeout that applies, which can be nil, and resets the remaining time to its full length. The clock
// must be stopped.
func (c *clock) set(limit *TimeoutError) {
	if limit != c.limit {
		c.limit, c.timer = limit, nil
	}
	if limit != nil {
		c.left = limit.limit
	}
}

func (c *clock) start() {
	switch limit := c.limit; {
	case limit == nil:
		return
	case c.timer == nil:
		c.timer = time.AfterFunc(c.left, func() { c.cancel(limit) })
	default:
		c.timer.Reset(c.left)
	}
	c.since = time.Now()
}

func (c *clock) stop() {
	wasRunning := c.timer != nil && c.timer.Stop()
	if wasRunning {
		c.left -= time.Since(c.since)
	}
}
