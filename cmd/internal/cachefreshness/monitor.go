// Package cachefreshness tells a replica whether its caches still follow the API server.
//
// An informer hides the loss of the API server: it retries for ever, and answers from what it last saw. Its watch proves
// nothing either, because a cut network looks like a cluster in which nothing changes. So a Monitor asks the API server
// every few seconds, with the connection and the credentials of the informers.
//
// A replica is stale when these probes have failed for a while. It is fresh again when they succeed and it has caught
// up with the changes that it has missed.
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
	// staleAfter is long enough for a restart of an API server, or for a change to another one.
	staleAfter = 20 * time.Second
	// probesInARow must agree before the state changes. One failure can mean that this process was suspended.
	probesInARow = 2
	// promptAnswer is how fast answers must be to end staleness. The gap to probeTimeout keeps a slow API server from
	// changing the state back and forth.
	promptAnswer = probeTimeout / 2
	// catchUpLimit is how long a replica waits to catch up while the API server answers. What takes longer has another
	// cause, such as a deleted CRD. That affects all replicas alike, and must not take them all out of service.
	catchUpLimit = 30 * time.Second
	// confirmInterval is how often Confirm looks whether it can return.
	confirmInterval = 10 * time.Millisecond
)

// Monitor knows whether a replica is stale. It is a Runnable of a manager.
type Monitor struct {
	// PendingSince is optional, for a program that derives something from its caches. It returns the time of the oldest
	// change that the program has not processed, or zero. Set it before Start.
	PendingSince func() time.Time

	log     logr.Logger
	probe   func(context.Context) error
	watches watches
	// probeNow has room for one request.
	probeNow chan struct{}

	mu sync.Mutex
	// lastContact is when the last successful probe was sent, and reachableSince when the last failure ended.
	lastContact, reachableSince time.Time
	// failures and promptAnswers count the latest probes in a row.
	failures, promptAnswers int
	// fresh ends when the replica becomes stale. staleSince is then its last contact before.
	fresh      context.Context
	endFresh   context.CancelCauseFunc
	staleSince time.Time
}

// New returns the Monitor of a fresh replica. It needs a manager whose configuration has its Transport.
func New(log logr.Logger) *Monitor {
	m := &Monitor{log: log, probeNow: make(chan struct{}, 1), lastContact: time.Now()}
	m.fresh, m.endFresh = context.WithCancelCause(context.Background())
	return m
}

// WhileFresh returns a context that ends when the replica becomes stale. That of a stale replica has already ended.
func (m *Monitor) WhileFresh() context.Context {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.fresh
}

// Err returns why the replica is stale, or nil.
func (m *Monitor) Err() error { return context.Cause(m.WhileFresh()) }

// StaleSeconds returns for how long a stale replica may have missed changes, and 0 for a fresh one.
func (m *Monitor) StaleSeconds() float64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.fresh.Err() == nil {
		return 0
	}
	return time.Since(m.staleSince).Seconds()
}

// Confirm waits until the API server has answered a new probe, and the replica has caught up. It is for callers that
// cannot accept the time that it takes to notice a loss. The only error is the cause for which ctx has ended.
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

// NeedLeaderElection returns false: every replica has caches of its own.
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
			m.recordAnswer(sent)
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
	m.promptAnswers, m.reachableSince = 0, time.Now()
	isLost := m.failures >= probesInARow && time.Since(m.lastContact) >= staleAfter
	if isLost && m.fresh.Err() == nil {
		m.staleSince = m.lastContact
		m.endFresh(fmt.Errorf("this replica lost its connection to the API server at %s: %w", m.staleSince.UTC().Format(time.RFC3339), err))
		m.log.Error(err, "This replica has lost the API server, and is not ready", "lastContact", m.staleSince)
	}
}

func (m *Monitor) recordAnswer(sent time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	previousContact := m.lastContact
	m.failures, m.lastContact = 0, sent
	m.promptAnswers++
	if time.Since(sent) > promptAnswer {
		m.promptAnswers = 0
	}
	if m.fresh.Err() == nil || m.promptAnswers < probesInARow {
		return
	}
	// In a busy cluster, some change is always being processed. Only those from before the previous answer count.
	if m.hasCaughtUp(previousContact) {
		m.fresh, m.endFresh = context.WithCancelCause(context.Background())
		m.log.Info("This replica has caught up with the API server", "staleFor", time.Since(m.staleSince).Round(time.Second).String())
	}
}

// hasCaughtUp reports whether the watches and the program are done with all that happened up to a time. m.mu is held.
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
