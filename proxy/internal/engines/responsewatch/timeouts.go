package responsewatch

import (
	"context"
	"fmt"
	"time"
)

// TimeoutError says that a server has sent no token for too long.
type TimeoutError struct {
	field string
	limit time.Duration
}

// ErrFrozen ends a call whose engine is known to be frozen. It has no limit, since no field of a policy sets it.
var ErrFrozen = &TimeoutError{field: "engine"}

// NoFirstToken returns the error for timeouts.firstToken.
func NoFirstToken(limit time.Duration) *TimeoutError { return &TimeoutError{"firstToken", limit} }

func (e *TimeoutError) Error() string {
	if e == ErrFrozen {
		return "the engine stopped producing tokens"
	}
	return fmt.Sprintf("timeouts.%s of the BackendLBPolicy (%s) has expired", e.field, e.limit)
}

func (*TimeoutError) Unwrap() error { return context.DeadlineExceeded }

// clock ends a Response whose server takes too long. It runs only while the server is awaited, so a slow client uses
// none of the time. Its zero value has no limit.
type clock struct {
	cancel context.CancelCauseFunc
	// limit is nil if there is none at present.
	limit *TimeoutError
	left  time.Duration
	since time.Time
	timer *time.Timer
}

// set gives the server the whole time of a limit, which can be nil. The clock must be stopped.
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
