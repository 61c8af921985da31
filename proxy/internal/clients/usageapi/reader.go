package usageapi

import (
	"context"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
)

const (
	// keepStored is how long the result of a ledger read is cached for the same client or user. keepLocal applies
	// instead if the read succeeded without Valkey.
	keepStored, keepLocal = 5 * time.Second, time.Second
	// readTimeout limits how long a ledger read waits for an unresponsive Valkey, or for the reads of other clients.
	readTimeout = 3 * time.Second
)

// Ledger is the subset of ledger.Ledger that a Reader uses.
type Ledger interface {
	Read(context.Context, spending.Query) (spending.Report, error)
	Spent(at time.Time, policy string, per spending.Period, c ledger.Client) spending.Totals
	CountsAs(at time.Time, user ledger.Client) ledger.Client
	ValkeyState() valkeyerror.Usage
}

// Reader builds the usage Statements in one proxy Pod. Policy limits do not apply to these requests, so the Reader
// itself protects Valkey: it reads for one client at a time, and caches each result for a few seconds.
type Reader struct {
	ledger Ledger
	// readLock is a semaphore with one slot, which is taken while the ledger is read.
	readLock chan struct{}
	// clientLocks holds a semaphore like readLock for each recent client. A read takes its client's lock before it
	// waits for readLock, so an API key that names many users cannot fill the queue ahead of other clients.
	clientLocks sync.Map
	// readings caches a *reading for each recent spending.Query.
	readings sync.Map
}

// reading is one read from the ledger, which requests with the same query share. report and err are valid once done is
// closed.
type reading struct {
	done   chan struct{}
	report spending.Report
	err    error
}

// NewReader returns a Reader that takes its usage data from l.
func NewReader(l Ledger) *Reader { return &Reader{ledger: l, readLock: make(chan struct{}, 1)} }

// read returns the report for a query, from the cache if possible. The report is shared, so the caller must not modify
// it.
func (r *Reader) read(ctx context.Context, q spending.Query) (spending.Report, error) {
	found, isRecent := r.readings.LoadOrStore(q, &reading{done: make(chan struct{})})
	result := found.(*reading)
	if !isRecent {
		// The read is shared, so a caller that disconnects must not cancel it for other callers with the same API key.
		go r.fill(context.WithoutCancel(ctx), result, q)
	}
	select {
	case <-result.done:
		return result.report, result.err
	case <-ctx.Done():
		return spending.Report{}, ctx.Err()
	}
}

func (r *Reader) fill(ctx context.Context, result *reading, q spending.Query) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	result.report, result.err = r.readExclusively(ctx, q)
	close(result.done)
	keep := keepStored
	if result.err == nil && !result.report.Stored {
		keep = keepLocal
	}
	time.AfterFunc(keep, func() { r.readings.Delete(q) })
}

func (r *Reader) readExclusively(ctx context.Context, q spending.Query) (spending.Report, error) {
	lock := r.clientLock(ledger.Client{FoundBy: q.FoundBy, Name: q.Client})
	if !acquire(ctx, lock) {
		return spending.Report{}, ctx.Err()
	}
	defer func() { <-lock }()
	if !acquire(ctx, r.readLock) {
		return spending.Report{}, ctx.Err()
	}
	defer func() { <-r.readLock }()
	return r.ledger.Read(ctx, q)
}

func (r *Reader) clientLock(c ledger.Client) chan struct{} {
	lock, isRecent := r.clientLocks.LoadOrStore(c, make(chan struct{}, 1))
	if !isRecent {
		time.AfterFunc(keepStored, func() { r.clientLocks.Delete(c) })
	}
	return lock.(chan struct{})
}

// acquire takes the only slot of a semaphore channel. It returns false if ctx ends first.
func acquire(ctx context.Context, lock chan<- struct{}) bool {
	select {
	case lock <- struct{}{}:
		return true
	case <-ctx.Done():
		return false
	}
}
