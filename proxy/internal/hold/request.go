package hold

import (
	"context"
	"errors"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// settleTime is how long the first request after an idle report waits although there are servers. Their deletion may have
// begun. After this time, either that is known, or the new demand has prevented it.
const settleTime = time.Second

// The reasons why a request is not held any longer.
var (
	ErrFull    = errors.New("too many requests wait for the model")
	ErrTimeout = errors.New("the model is not ready yet")
	ErrStopped = errors.New("the data plane stops")
)

// Request keeps a model awake until End.
type Request struct {
	all     *Models
	model   *model
	cluster string
}

// Begin wakes the model of a cluster, and reports whether the request has to Wait. It returns nil for other clusters.
func (all *Models) Begin(cluster string) (r *Request, wait bool) {
	all.mu.Lock()
	defer all.mu.Unlock()
	b, ok := all.backends[cluster]
	if !ok {
		return nil, false
	}
	m := all.models[b.Model]
	if m.open++; m.state == demand.Idle {
		m.trusted = time.Now().Add(settleTime)
	}
	all.set(m, demand.Active)
	return &Request{all, m, cluster}, !b.Ready || time.Now().Before(m.trusted)
}

// End begins the idle time, unless other requests are open.
func (r *Request) End() {
	r.all.mu.Lock()
	defer r.all.mu.Unlock()
	m := r.model
	if m.open--; m.open == 0 {
		m.since, m.hasServed = time.Now(), m.Ready
		m.timer.Reset(m.timeLeft())
	}
}

// Wait returns when the cluster has a server, or does not scale to zero any more. size is the memory of the request.
func (r *Request) Wait(ctx context.Context, size int64) error {
	all, m := r.all, r.model
	all.mu.Lock()
	defer all.mu.Unlock()
	full, deadline := m.held >= m.MaxHeld || size > all.freeBytes, time.Now().Add(m.Hold)
	m.held, all.freeBytes = m.held+1, all.freeBytes-size
	defer func() { m.held, all.freeBytes = m.held-1, all.freeBytes+size }()
	for ctx.Err() == nil {
		b, left := all.backends[r.cluster], time.Until(deadline)
		if b.Ready {
			left = min(left, time.Until(m.trusted))
		}
		switch over := full || all.stopped || left <= 0; {
		case all.models[b.Model] != m, over && b.Ready:
			return nil
		case all.stopped:
			return ErrStopped
		case full:
			return ErrFull
		case over:
			return ErrTimeout
		}
		updated := m.updated
		all.mu.Unlock()
		select {
		case <-updated:
		case <-time.After(left):
		case <-ctx.Done():
		}
		all.mu.Lock()
	}
	return ctx.Err()
}
