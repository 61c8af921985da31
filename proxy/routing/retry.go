package routing

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
)

// Retry is a route's retry policy. It retries requests that get no response, or a response with one of the configured
// statuses.
type Retry struct {
	// Attempts is the maximum number of retries, not counting the first attempt.
	Attempts int
	// Timeout limits how long each attempt waits for the response headers. Zero means no limit.
	Timeout time.Duration

	statuses         []uint32
	backoff, longest time.Duration
}

const (
	retryOn = "reset,retriable-status-codes"
	// defaultBackoff matches Envoy's default.
	defaultBackoff = 25 * time.Millisecond
)

func compileRetry(p *routev3.RetryPolicy) (*Retry, error) {
	if p == nil {
		return nil, nil //nolint:nilnil // Both are valid.
	}
	if p.GetRetryOn() != retryOn {
		return nil, fmt.Errorf("retry_policy.retry_on is %q; this proxy supports only %s", p.GetRetryOn(), retryOn)
	}
	r := &Retry{
		Attempts: 1, Timeout: p.GetPerTryTimeout().AsDuration(), statuses: p.GetRetriableStatusCodes(),
		backoff: defaultBackoff, longest: p.GetRetryBackOff().GetMaxInterval().AsDuration(),
	}
	if p.GetNumRetries() != nil {
		r.Attempts = int(p.GetNumRetries().GetValue())
	}
	if b := p.GetRetryBackOff(); b != nil {
		r.backoff = b.GetBaseInterval().AsDuration()
	}
	if r.longest == 0 {
		r.longest = 10 * r.backoff
	}
	return r, nil
}

// Repeats reports whether a response with this status should be retried.
func (r *Retry) Repeats(status int) bool { return slices.Contains(r.statuses, uint32(status)) }

// Backoff returns how long to wait after the given attempt, counting from 0. The wait grows with each attempt, and
// includes random jitter so that the clients of a failed server do not all retry at once. The jitter only adds to the
// wait, whereas Envoy can wait less than the configured time.
func (r *Retry) Backoff(attempt int) time.Duration {
	d := min(r.backoff<<min(attempt, 10), r.longest)
	return d + rand.N(d/2+1)
}
