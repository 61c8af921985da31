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
	// A reading answers all requests for the same client or user for keepStored, or for keepLocal if it has needed no store.
	keepStored, keepLocal = 5 * time.Second, time.Second
	// readTimeout is how long a client waits for a store that hangs, or for the readings of other clients.
	readTimeout = 3 * time.Second
)

// Ledger is what a Reader needs of a ledger.Ledger.
type Ledger interface {
	Read(context.Context, spending.Query) (spending.Report, error)
	Spent(at time.Time, policy string, per spending.Period, c ledger.Client) spending.Totals
	CountsAs(at time.Time, user ledger.Client) ledger.Client
	ValkeyState() valkeyerror.Usage
}

// Reader makes the Statements of a data plane. No limit of a policy applies to them, so the Reader itself protects the store: it
// reads for one client at a time, and keeps each result for some seconds.
type Reader struct {
	ledger Ledger
	// turn is full while the ledger is read.
	turn chan struct{}
	// doors has a channel like turn for each recent client. A reading must pass its client's door before it waits for the turn, so
	// a key that names many users cannot fill the line in front of other clients.
	doors sync.Map
	// readings has a *reading for each recent spending.Query.
	readings sync.Map
}

// reading has its result when done is closed.
type reading struct {
	done   chan struct{}
	report spending.Report
	err    error
}

// NewReader returns a Reader of a ledger.
func NewReader(l Ledger) *Reader { return &Reader{ledger: l, turn: make(chan struct{}, 1)} }

// read returns a report that the caller must not change.
func (r *Reader) read(ctx context.Context, q spending.Query) (spending.Report, error) {
	found, isRecent := r.readings.LoadOrStore(q, &reading{done: make(chan struct{})})
	result := found.(*reading)
	if !isRecent {
		// A client that leaves must not fail the reading for the other users of its key.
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
	result.report, result.err = r.readInTurn(ctx, q)
	close(result.done)
	keep := keepStored
	if result.err == nil && !result.report.Stored {
		keep = keepLocal
	}
	time.AfterFunc(keep, func() { r.readings.Delete(q) })
}

func (r *Reader) readInTurn(ctx context.Context, q spending.Query) (spending.Report, error) {
	door := r.doorOf(ledger.Client{FoundBy: q.FoundBy, Name: q.Client})
	if !enter(ctx, door) {
		return spending.Report{}, ctx.Err()
	}
	defer func() { <-door }()
	if !enter(ctx, r.turn) {
		return spending.Report{}, ctx.Err()
	}
	defer func() { <-r.turn }()
	return r.ledger.Read(ctx, q)
}

func (r *Reader) doorOf(c ledger.Client) chan struct{} {
	door, isRecent := r.doors.LoadOrStore(c, make(chan struct{}, 1))
	if !isRecent {
		time.AfterFunc(keepStored, func() { r.doors.Delete(c) })
	}
	return door.(chan struct{})
}

// enter fills the one place of a channel, unless the context ends first.
func enter(ctx context.Context, place chan<- struct{}) bool {
	select {
	case place <- struct{}{}:
		return true
	case <-ctx.Done():
		return false
	}
}
