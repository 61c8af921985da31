// Package inferenceprobe checks that an inference engine works, by asking it to generate one token.
//
// The hard part is that a full engine responds as late as a frozen engine. Its slots can be occupied by requests from
// other proxy Pods, by non-streaming requests, or by long prompts. So a late response is not conclusive, and any of the
// following shows that the engine works:
//
//   - It produces output for a client of this proxy Pod. The check is then skipped.
//   - It responds to an earlier check. The oldest check stays open, and so keeps its position in the engine's queue.
//   - Its own counters have changed (progress.go).
//
// An engine without these counters is not reported as hung while a request that may occupy it is open, or while it
// reports that it is full.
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

// Result is a server's state according to the token checks.
type Result string

// These results are also used as values of a metric label.
const (
	// Working servers produce tokens. A new server is assumed to be Working.
	Working Result = "working"
	// Busy servers work, but have no free capacity for the check.
	Busy Result = "busy"
	// Refused means that the server rejected the check, for example because of a wrong API key. It says nothing about
	// the engine's health.
	Refused Result = "refused"
	// Unavailable servers cannot be reached, or respond that they cannot serve now. That response can also come from a
	// proxy in front of the server.
	Unavailable Result = "unavailable"
	// Silent servers accept the check, but do not produce a token.
	Silent Result = "silent"
	// Hung servers have been silent for healthCheck.replaceAfter.
	Hung Result = "hung"
)

// IsFailure reports whether a server with this result should be avoided.
func (r Result) IsFailure() bool { return r == Unavailable || r == Silent || r == Hung }

// IsWorseThan reports whether r is more severe than other. Every Result is worse than the empty Result.
func (r Result) IsWorseThan(other Result) bool {
	order := []Result{Working, Busy, Refused, Unavailable, Silent, Hung}
	return slices.Index(order, r) > slices.Index(order, other)
}

// ResultWithStatus is a Result together with the status of the error response that it is based on, or 0 if there is no
// such response.
type ResultWithStatus struct {
	Result Result
	Status int
}

// isUnreachedByProxy reports whether an intermediate proxy, such as a service mesh sidecar, could not connect to the
// server. That proxy accepts all connections itself, and can take longer than the check's timeout to give up.
func (s ResultWithStatus) isUnreachedByProxy() bool {
	return s.Result == Unavailable && (s.Status == http.StatusBadGateway || s.Status == http.StatusServiceUnavailable)
}

// threshold is the number of consecutive checks that must fail before a failure is reported. The first check that times
// out only takes a baseline reading of the engine's counters.
const threshold = 2

// Server gives a Check access to the server under test. It must be safe for concurrent use.
type Server interface {
	// Send sends a request whose URL contains only a path. The request does not count as load.
	Send(*http.Request) (*http.Response, error)
	// Accepts reports whether a new connection can be opened.
	Accepts(context.Context) bool
	// HeardSince reports whether the engine has produced output for any client since the given time.
	HeardSince(time.Time) bool
	// HasRequestWithoutOutput reports whether a request that began before the given time is still open and has had no
	// output.
	HasRequestWithoutOutput(before time.Time) bool
}

// Check tests whether one server's engine can produce a token, and keeps the state between successive tests.
type Check struct {
	Settings balancing.HealthCheck
	Server   Server
	// Rank is nil unless the server shares its port with other data-parallel ranks.
	Rank *Rank
	// Proven is shared by all checks of a backend. It is true once some server has served the check's request, which
	// shows that later errors are not due to the request's form.
	Proven *atomic.Bool

	// form is the index in forms of the request that last succeeded.
	form atomic.Int32
	// passesWhenBusy is true if the engine passes the check whenever it produces output for any request, as SGLang
	// does. A late response then means that the engine is silent.
	passesWhenBusy atomic.Bool

	verdict ResultWithStatus
	// decided is when the last check finished.
	decided time.Time
	// oldest is the oldest check request that timed out and is being kept open, or nil.
	oldest *request
	// counters is the last reading of the engine's progress counters. It is empty if they have not been read since the
	// engine was last found Working.
	counters string
	// failures counts the consecutive failed checks. silentSince is the time of the first of the consecutive checks
	// that found the engine silent. It is zero if the last check had another result, or if the engine may only have
	// been full.
	failures    int
	silentSince time.Time
}

// Next checks the server once, and returns its current state. A request that times out may be left open until ctx ends.
func (c *Check) Next(ctx context.Context) ResultWithStatus {
	if c.decided.IsZero() {
		c.verdict, c.decided = ResultWithStatus{Result: Working}, time.Now().Add(-c.Settings.Interval)
	}
	found := finding{Result: Working}
	if !c.Server.HeardSince(c.decided) {
		found = c.examine(ctx)
	}
	if c.Server.HeardSince(c.decided) {
		found = finding{Result: Working}
	}
	c.decide(found)
	return c.verdict
}

// finding is the result of one check. mayBeFull is true if a full engine, rather than a frozen engine, could explain
// the result.
type finding struct {
	ResultWithStatus
	mayBeFull bool
}

func (c *Check) examine(ctx context.Context) finding {
	v, late := c.ask(ctx)
	if v == (ResultWithStatus{Busy, http.StatusServiceUnavailable}) {
		isFrozen := c.countersAreUnchanged(ctx)
		if isFrozen {
			return finding{ResultWithStatus: ResultWithStatus{Silent, v.Status}}
		}
	}
	if !late {
		return finding{ResultWithStatus: v}
	}
	if !c.Server.Accepts(ctx) {
		return finding{Result: Unavailable}
	}
	silent := finding{Result: Silent}
	if c.passesWhenBusy.Load() {
		return silent
	}
	before, now := c.counters, c.readProgress(ctx)
	c.counters = cmp.Or(now.counters, before)
	if before != "" && before != c.counters {
		return finding{Result: Busy}
	}
	silent.mayBeFull = now.incomplete && c.Server.HasRequestWithoutOutput(c.oldest.sent)
	return silent
}

// countersAreUnchanged reports whether the engine has progress counters, and they are the same as at the last reading.
// It is used after a 503, because vLLM's HTTP server reports a full queue by itself, and a frozen engine's queue soon
// fills up. A 429 proves less: it can come from a rate limiter in front of an idle engine.
func (c *Check) countersAreUnchanged(ctx context.Context) bool {
	before := c.counters
	c.counters = c.readProgress(ctx).counters
	return before != "" && before == c.counters
}

// request is an in-flight request that asks the engine to generate a token.
type request struct {
	sent   time.Time
	cancel context.CancelFunc
	result chan ResultWithStatus
}

// ask asks the server to generate a token, and waits up to the timeout for this request or the oldest open request to
// finish. If the timeout expires, the late result is true and c.oldest is not nil.
func (c *Check) ask(ctx context.Context) (v ResultWithStatus, late bool) {
	ctx, cancel := context.WithCancel(ctx)
	r := &request{time.Now(), cancel, make(chan ResultWithStatus, 1)}
	go func() { r.result <- c.requestToken(ctx) }()
	defer func() {
		if c.oldest != r {
			cancel()
		}
	}()
	timeUp := time.After(c.Settings.Timeout)
	for {
		var earlier chan ResultWithStatus
		if c.oldest != nil {
			earlier = c.oldest.result
		}
		select {
		case v := <-r.result:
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
