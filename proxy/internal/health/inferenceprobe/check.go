// Package inferenceprobe checks that an engine works, by asking it for one token.
//
// The hard part is that a full engine answers as late as a frozen one: its slots can be taken by the requests of other data
// planes, by answers that are not streamed, or by long prompts. So a late answer only raises the question, and any of these
// settles it for the engine:
//
//   - It produces something for a request of this data plane. Then it is not even asked.
//   - It answers an earlier check. The oldest one stays open, and so keeps its place in the engine's queue.
//   - Its own counters have moved (progress.go).
//
// An engine without such counters is not called hung while a request that may occupy it is open, or while it says that it is full.
package inferenceprobe

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// Result is what the checks have shown of a server.
type Result string

// The results are values of a metric's label.
const (
	// Working servers produce tokens. New ones count as such.
	Working Result = "working"
	// Busy servers work, and have no room for the check.
	Busy Result = "busy"
	// Refused says that the check does not suit the server, as with a wrong API key. It shows nothing.
	Refused Result = "refused"
	// Unavailable servers cannot be reached, or say that they do not serve now, as a proxy in front of one does too.
	Unavailable Result = "unavailable"
	// Silent servers accept the check, and produce no token.
	Silent Result = "silent"
	// Hung servers have been silent for healthCheck.replaceAfter.
	Hung Result = "hung"
)

// IsFailure reports whether a server should get no requests.
func (r Result) IsFailure() bool { return r == Unavailable || r == Silent || r == Hung }

// IsWorseThan reports whether a Result says more against a server than another. Any is worse than none.
func (r Result) IsWorseThan(other Result) bool {
	order := []Result{Working, Busy, Refused, Unavailable, Silent, Hung}
	return slices.Index(order, r) > slices.Index(order, other)
}

// ResultWithStatus is a Result with the status of the response that it rests on, or 0.
type ResultWithStatus struct {
	Result Result
	Status int
}

// isUnreachedByProxy reports whether a proxy, such as the sidecar of a mesh, has got no connection to the server. It accepts
// all connections itself, and can need longer than the timeout to give up.
func (v ResultWithStatus) isUnreachedByProxy() bool {
	return v.Result == Unavailable && (v.Status == http.StatusBadGateway || v.Status == http.StatusServiceUnavailable)
}

// threshold is the number of checks in a row that must fail. The first late one only reads the counters.
const threshold = 2

// Server is what a check needs of a server. It must be safe for concurrent use.
type Server interface {
	// Send sends a request, whose URL has only a path. It counts as no load.
	Send(*http.Request) (*http.Response, error)
	// Accepts reports whether a new connection can be opened.
	Accepts(context.Context) bool
	// HeardSince reports whether the engine has produced something for a client since then.
	HeardSince(time.Time) bool
	// HasRequestWithoutOutput reports whether a request that began before a time is open, and has had no output.
	HasRequestWithoutOutput(before time.Time) bool
}

// Check checks one server.
type Check struct {
	Settings balancing.HealthCheck
	Server   Server
	// Rank is nil unless the server shares its port with other data-parallel ranks.
	Rank *Rank
	// Proven is shared by the checks of a backend. It says that some server has answered their request, so that an error
	// is not due to its form.
	Proven *atomic.Bool

	// form is the index of the one that was answered last.
	form atomic.Int32
	// judgesItself says that the engine passes its check whenever it works, also for others.
	judgesItself atomic.Bool

	verdict ResultWithStatus
	// decided is the time of the last verdict.
	decided time.Time
	// oldest is the late request that stays open, or nil.
	oldest *request
	// counters is their last reading since the engine has answered, or empty.
	counters string
	// failures counts the failed checks in a row. silentSince is zero unless the last failures show that the engine is silent.
	failures    int
	silentSince time.Time
}

// Next checks the server once. The request that it may leave open ends with ctx.
func (c *Check) Next(ctx context.Context) ResultWithStatus {
	if c.decided.IsZero() {
		c.verdict, c.decided = ResultWithStatus{Result: Working}, time.Now().Add(-c.Settings.Interval)
	}
	found := finding{ResultWithStatus: ResultWithStatus{Result: Working}}
	if !c.Server.HeardSince(c.decided) {
		found = c.examine(ctx)
	}
	if c.Server.HeardSince(c.decided) {
		found = finding{ResultWithStatus: ResultWithStatus{Result: Working}}
	}
	c.decide(found)
	return c.verdict
}

// finding is the result of one check. mayBeFull says that a full engine would explain it.
type finding struct {
	ResultWithStatus
	mayBeFull bool
}

func (c *Check) examine(ctx context.Context) finding {
	v, late := c.ask(ctx)
	if v == (ResultWithStatus{Busy, http.StatusServiceUnavailable}) {
		isFrozen := c.standsStill(ctx)
		if isFrozen {
			return finding{ResultWithStatus: ResultWithStatus{Silent, v.Status}}
		}
	}
	if !late {
		return finding{ResultWithStatus: v}
	}
	if !c.Server.Accepts(ctx) {
		return finding{ResultWithStatus: ResultWithStatus{Result: Unavailable}}
	}
	silent := finding{ResultWithStatus: ResultWithStatus{Result: Silent}}
	if c.judgesItself.Load() {
		return silent
	}
	before, now := c.counters, c.readProgress(ctx)
	c.counters = cmp.Or(now.counters, before)
	if before != "" && before != c.counters {
		return finding{ResultWithStatus: ResultWithStatus{Result: Busy}}
	}
	silent.mayBeFull = now.incomplete && c.Server.HasRequestWithoutOutput(c.oldest.sent)
	return silent
}

// standsStill reports whether the engine has counters, and they are the same as at their last reading. The API server of vLLM
// says by itself that the queue is full, and the queue of a frozen engine soon is. A 429 proves less: it can be a rate limit in
// front of an idle engine.
func (c *Check) standsStill(ctx context.Context) bool {
	before := c.counters
	c.counters = c.readProgress(ctx).counters
	return before != "" && before == c.counters
}

// request is one for a token.
type request struct {
	sent   time.Time
	cancel context.CancelFunc
	answer chan ResultWithStatus
}

// ask waits for a token until the timeout. If it is late, c.oldest is set.
func (c *Check) ask(ctx context.Context) (v ResultWithStatus, late bool) {
	ctx, cancel := context.WithCancel(ctx)
	r := &request{time.Now(), cancel, make(chan ResultWithStatus, 1)}
	go func() { r.answer <- c.requestToken(ctx) }()
	defer func() {
		if c.oldest != r {
			cancel()
		}
	}()
	timeUp := time.After(c.Settings.Timeout)
	for {
		var earlier chan ResultWithStatus
		if c.oldest != nil {
			earlier = c.oldest.answer
		}
		select {
		case v := <-r.answer:
			return v, false
		case v := <-earlier:
			c.dropOldest()
			if !v.Result.IsFailure() || v.isUnreachedByProxy() {
				return v, false
			}
		case <-timeUp:
			if c.oldest == nil {
				c.oldest = r
			}
			return ResultWithStatus{}, true
		}
	}
}

func (c *Check) dropOldest() {
	if c.oldest != nil {
		c.oldest.cancel()
		c.oldest = nil
	}
}

func (c *Check) decide(found finding) {
	c.decided = time.Now()
	if found.Result == Working {
		c.dropOldest()
		c.counters = ""
	}
	if found.Result != Silent || found.mayBeFull {
		c.silentSince = time.Time{}
	} else if c.silentSince.IsZero() {
		c.silentSince = c.decided
	}
	c.failures++
	if !found.Result.IsFailure() {
		c.failures = 0
	} else if c.failures < threshold {
		return
	}
	c.verdict = found.ResultWithStatus
	if limit := c.Settings.ReplaceAfter; limit > 0 && !c.silentSince.IsZero() && c.decided.Sub(c.silentSince) >= limit {
		c.verdict.Result = Hung
	}
}
