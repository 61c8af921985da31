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
	heartbeatInterval = 2 * time.Second
	heartbeatTimeout  = 5 * time.Second
)

// Outage describes a period during which the watches do not receive changes from the API server.
type Outage struct {
	// Since is when the watches were last known to be up to date.
	Since time.Time
	Cause error
}

// Heartbeat detects outages by pinging the API server. A watch cannot detect them, because it is equally silent when
// the network is down and when nothing changes.
type Heartbeat struct{ outage atomic.Pointer[Outage] }

// Outage returns the ongoing outage, or nil if there is none.
func (h *Heartbeat) Outage() *Outage { return h.outage.Load() }

// Now returns the time that the watched data reflects: the start of an ongoing outage, or otherwise the current time.
// If stale data were compared with a later time, a Lease would appear to have expired.
func (h *Heartbeat) Now() time.Time {
	if o := h.Outage(); o != nil {
		return o.Since
	}
	return time.Now()
}

// Run calls ping periodically until ctx is canceled. It reports an outage for as long as ping fails, or the
// interruption function returns an error on consecutive checks.
func (h *Heartbeat) Run(ctx context.Context, ping func(context.Context) error, interruption func() error) {
	current, wasInterrupted := time.Now(), false
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		ctx, cancel := context.WithTimeout(ctx, heartbeatTimeout)
		defer cancel()
		err := ping(ctx)
		if apierrors.IsForbidden(err) || apierrors.IsTooManyRequests(err) {
			err = nil // These responses show that the API server is reachable.
		}
		interrupted := interruption()
		isFirstInterruption := interrupted != nil && !wasInterrupted
		wasInterrupted = interrupted != nil
		if err == nil && isFirstInterruption {
			return // Do not report an outage yet, because a watch usually resumes at its next attempt.
		}
		err = cmp.Or(err, interrupted)
		if err != nil {
			h.outage.Store(&Outage{Since: current, Cause: err})
			return
		}
		current = time.Now()
		h.outage.Store(nil)
	}, heartbeatInterval)
}
