package inferenceprobe

import (
	"context"
	"time"
)

// Activity is the result of examining an engine that has been silent.
type Activity int

const (
	// Unknown means that the engine did not return a token, and either lacks usable counters or rejected the check. It
	// may be full, or be processing a long prompt. A canceled examination also gives Unknown.
	Unknown Activity = iota
	// Responds means that the engine returned a token.
	Responds
	// Progresses means that the engine did not return a token, but its counters changed.
	Progresses
	// Frozen means that the engine failed the check, and its counters did not change.
	Frozen
)

// Examine asks for one token, and compares the engine's counters before and after. Unless the token arrives or ctx
// ends, it takes at least Settings.Timeout. Use a Check with either Next or Examine, not both.
func (c *Check) Examine(ctx context.Context) Activity {
	timeUp := time.NewTimer(c.Settings.Timeout)
	defer timeUp.Stop()
	// The engine's HTTP server can hang too, so the first reading must not delay the request for a token.
	firstReading := make(chan progress, 1)
	go func() { firstReading <- c.readAnyProgress(ctx) }()
	v, _ := c.ask(ctx)
	c.dropOldest()
	if v.Result == Working {
		c.counters = ""
		return Responds
	}
	select {
	case <-timeUp.C:
	case <-ctx.Done():
		return Unknown
	}
	before := <-firstReading
	if before.counters == "" {
		c.counters = ""
		return Unknown
	}
	after, earlier := c.readAnyProgress(ctx), c.counters
	c.counters = after.counters
	movedBetweenExaminations := earlier != "" && earlier != before.counters
	switch {
	case after.counters == "":
		return Unknown
	case after.counters != before.counters, movedBetweenExaminations:
		return Progresses
	case after.incomplete, v.Result == Refused:
		return Unknown
	}
	return Frozen
}

// readAnyProgress is like readProgress, but also reads the counters of an SGLang engine without data-parallel ranks.
// The Next method does not need those counters.
func (c *Check) readAnyProgress(ctx context.Context) progress {
	ctx, cancel := context.WithTimeout(ctx, c.Settings.Timeout)
	defer cancel()
	p := c.readProgress(ctx)
	if p.counters != "" || c.Rank != nil {
		return p
	}
	counters, _ := c.sglangCounters(ctx) // After an error, the counters are empty, which is treated as inconclusive.
	return progress{counters: counters}
}
