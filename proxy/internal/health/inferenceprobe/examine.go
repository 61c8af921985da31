package inferenceprobe

import (
	"context"
	"time"
)

// Activity is what one examination has shown of an engine that is silent.
type Activity int

const (
	// Unknown: the engine has given no token, and either has no counters or has refused the check. It may be full, or be reading a
	// long prompt.
	Unknown Activity = iota
	// Responds: it has given a token.
	Responds
	// Progresses: its counters have moved.
	Progresses
	// Frozen: it has failed the check, and its counters stand still.
	Frozen
)

// Examine asks for one token, and compares the engine's counters before and after. Unless the token comes, it takes at least the
// timeout of the Settings. A Check is used either with Next or with Examine.
func (c *Check) Examine(ctx context.Context) Activity {
	timeUp := time.NewTimer(c.Settings.Timeout)
	defer timeUp.Stop()
	// The API server can hang too, so the first reading must not delay the request for a token.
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

// readAnyProgress also reads the counters of an SGLang without ranks, which Next does not need.
func (c *Check) readAnyProgress(ctx context.Context) progress {
	ctx, cancel := context.WithTimeout(ctx, c.Settings.Timeout)
	defer cancel()
	p := c.readProgress(ctx)
	if p.counters != "" || c.Rank != nil {
		return p
	}
	counters, _ := c.sglangCounters(ctx) // An engine without them has shown nothing.
	return progress{counters: counters}
}
