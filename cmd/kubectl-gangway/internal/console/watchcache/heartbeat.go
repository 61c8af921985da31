package watchcache

import (
	"cmp"
	"context"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
)

const (
	pulseInterval = 2 * time.Second
	pulseTimeout  = 5 * time.Second
)

// Outage is a time in which the watches get no changes.
type Outage struct {
	// Since is when they were last known to be current.
	Since time.Time
	Cause error
}

// Heartbeat finds outages. A watch cannot: it is as silent when the network is gone as when nothing changes.
type Heartbeat struct{ outage atomic.Pointer[Outage] }

// Outage returns the one that lasts, or nil.
func (p *Heartbeat) Outage() *Outage { return p.outage.Load() }

// Now returns the time of which the watches know. Compared with a later one, a Lease would seem to have expired.
func (p *Heartbeat) Now() time.Time {
	if o := p.Outage(); o != nil {
		return o.Since
	}
	return time.Now()
}

// Run calls ping until ctx ends. An outage lasts while that fails, or while interruption keeps returning an error.
func (p *Heartbeat) Run(ctx context.Context, ping func(context.Context) error, interruption func() error) {
	current, wasInterrupted := time.Now(), false
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		ctx, cancel := context.WithTimeout(ctx, pulseTimeout)
		defer cancel()
		err := ping(ctx)
		if apierrors.IsForbidden(err) || apierrors.IsTooManyRequests(err) {
			err = nil // These are answers.
		}
		interrupted := interruption()
		isFirstInterruption := interrupted != nil && !wasInterrupted
		wasInterrupted = interrupted != nil
		if err == nil && isFirstInterruption {
			return // A watch usually resumes at its next try.
		}
		err = cmp.Or(err, interrupted)
		if err != nil {
			p.outage.Store(&Outage{Since: current, Cause: err})
			return
		}
		current = time.Now()
		p.outage.Store(nil)
	}, pulseInterval)
}
