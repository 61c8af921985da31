// Package cachefreshness tells a replica whether its informer caches are still in sync with the API server.
//
// An informer hides the loss of the API server, because it retries forever and keeps serving what it last saw. An open
// watch proves nothing either, because a network partition looks like a cluster in which nothing changes. A Monitor
// therefore probes the API server every few seconds, using the same connection and credentials as the informers.
//
// A replica is stale once these probes have failed for a while. It is fresh again when they succeed and it has caught
// up with the changes that it missed.
package cachefreshness

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/go-logr/logr"
)

const (
	probeInterval = 2 * time.Second
	probeTimeout  = 10 * time.Second
	// staleAfter is how long a replica can go without a successful probe before it is stale. It is long enough for an
	// API server to restart, or for a failover to another API server.
	staleAfter = 20 * time.Second
	// probesInARow is how many consecutive probes must agree before the replica becomes stale or fresh. A single
	// failure may only mean that this process was suspended.
	probesInARow = 2
	// fastResponse is how quickly the API server must respond to probes for a stale replica to become fresh. It is well
	// below probeTimeout, so that a slow API server does not make the state flap.
	fastResponse = probeTimeout / 2
	// catchUpLimit is the longest that a replica waits to catch up while the API server is responding. A longer delay
	// has another cause, such as a deleted CRD, which affects all replicas alike and must not take them all out of
	// service.
	catchUpLimit = 30 * time.Second
	// confirmInterval is how often Confirm checks whether it can return.
	confirmInterval = 10 * time.Millisecond
)

// Monitor probes the API server to detect when this replica's caches are stale. It implements manager.Runnable.
type Monitor struct {
	// PendingSince returns the time of the oldest change that the program has not processed yet, or the zero time. It
	// is optional, and meant for programs that derive state from their caches. Set it before Start.
	PendingSince func() time.Time

	log     logr.Logger
	probe   func(context.Context) error
	watches watches
	// probeNow triggers an immediate probe. It buffers one signal.
	probeNow chan struct{}

	mu sync.Mutex
	// lastContact is when the last successful probe was sent, and reachableSince is when the last failed probe ended.
	lastContact, reachableSince time.Time
	// failures counts the latest consecutive failed probes, and fastResponses counts the latest consecutive probes that
	// succeeded quickly.
	failures, fastResponses int
	// fresh is cancelled when the replica becomes stale. staleSince is then the time of the last contact with the API
	// server.
	fresh      context.Context
	endFresh   context.CancelCauseFunc
	staleSince time.Time
}

// New returns a Monitor that initially considers the replica fresh. The manager's rest.Config must be wrapped with the
// Monitor's Transport.
func New(log logr.Logger) *Monitor {
	m := &Monitor{log: log, probeNow: make(chan struct{}, 1), lastContact: time.Now()}
	m.fresh, m.endFresh = context.WithCancelCause(context.Background())
	return m
}

// WhileFresh returns a context that is cancelled when the replica becomes stale. If the replica is already stale, the
// context is already cancelled.
func (m *Monitor) WhileFresh() context.Context {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.fresh
}

// Err returns the reason why the replica is stale, or nil if it is fresh.
func (m *Monitor) Err() error { return context.Cause(m.WhileFresh()) }

// StaleSeconds returns how long a stale replica may have been missing changes, or 0 if the replica is fresh.
func (m *Monitor) StaleSeconds() float64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.fresh.Err() == nil {
		return 0
	}
	return time.Since(m.staleSince).Seconds()
}

// Confirm waits until the API server has responded to a new probe and the replica has caught up. It is meant for
// callers that cannot tolerate the usual delay in detecting an outage. It fails only if ctx is cancelled, and then
// returns the cause.
func (m *Monitor) Confirm(ctx context.Context) error {
	asked := time.Now()
	select {
	case m.probeNow <- struct{}{}:
	default:
	}
	for !m.isConfirmed(asked) {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(confirmInterval):
		}
	}
	return nil
}

func (m *Monitor) isConfirmed(asked time.Time) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.failures == 0 && !m.lastContact.Before(asked) && m.hasCaughtUp(asked)
}

// NeedLeaderElection returns false, because every replica has its own caches.
func (m *Monitor) NeedLeaderElection() bool { return false }

// Start probes the API server until ctx ends.
func (m *Monitor) Start(ctx context.Context) error {
	for {
		sent := time.Now()
		limited, cancel := context.WithTimeout(ctx, probeTimeout)
		err := m.probe(limited)
		cancel()
		switch {
		case ctx.Err() != nil:
			return nil
		case err != nil:
			m.recordFailure(err)
		default:
			m.recordSuccess(sent)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-m.probeNow:
		case <-time.After(probeInterval):
		}
	}
}

func (m *Monitor) recordFailure(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.failures++
	m.fastResponses, m.reachableSince = 0, time.Now()
	isLost := m.failures >= probesInARow && time.Since(m.lastContact) >= staleAfter
	if isLost && m.fresh.Err() == nil {
		m.staleSince = m.lastContact
		m.endFresh(fmt.Errorf("this replica lost its connection to the API server at %s: %w", m.staleSince.UTC().Format(time.RFC3339), err))
		m.log.Error(err, "This replica has lost the API server, and is not ready", "lastContact", m.staleSince)
	}
}

func (m *Monitor) recordSuccess(sent time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	previousContact := m.lastContact
	m.failures, m.lastContact = 0, sent
	m.fastResponses++
	if time.Since(sent) > fastResponse {
		m.fastResponses = 0
	}
	if m.fresh.Err() == nil || m.fastResponses < probesInARow {
		return
	}
	// In a busy cluster, some change is always being processed, so consider only the changes from before the previous
	// successful probe.
	if m.hasCaughtUp(previousContact) {
		m.fresh, m.endFresh = context.WithCancelCause(context.Background())
		m.log.Info("This replica has caught up with the API server", "staleFor", time.Since(m.staleSince).Round(time.Second).String())
	}
}

// hasCaughtUp reports whether the watches and the program have processed everything that happened until upTo. It
// ignores a backlog that has outlasted catchUpLimit. The caller must hold m.mu.
func (m *Monitor) hasCaughtUp(upTo time.Time) bool {
	backlog := m.watches.interruptions()
	if m.PendingSince != nil {
		backlog = append(backlog, m.PendingSince())
	}
	for _, since := range backlog {
		isOlder := !since.IsZero() && !since.After(upTo)
		waited := min(time.Since(since), time.Since(m.reachableSince))
		if isOlder && waited < catchUpLimit {
			return false
		}
	}
	return true
}

// isReachable reports whether the last probe has succeeded.
func (m *Monitor) isReachable() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.failures == 0
}
