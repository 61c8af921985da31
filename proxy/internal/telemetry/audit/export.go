package audit

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

const (
	// maxSenders lets a Pod use a distant endpoint, where one batch per round trip would be too slow.
	maxSenders = 4
	// batchDelay collects records, so that a busy Pod does not send a request for each one.
	batchDelay = 100 * time.Millisecond
	// maxBackoff is shorter than flushTimeout, so that a shutdown includes at least one more attempt.
	minBackoff, maxBackoff = 250 * time.Millisecond, 5 * time.Second
	// maxRetryAfter keeps a wrong Retry-After from stopping the log for days.
	maxRetryAfter = 5 * time.Minute
	// batchEnvelope is the space in an export request that is left for the resource.
	batchEnvelope = 2 << 10
)

// exporter is the state of the goroutine that empties the buffer.
//
// While exports fail, it sends one batch at a time, with a backoff. Without a batch it sends a probe, which is an export without
// spans. That shows a wrong endpoint before any record is lost, and shows a recovery while no request is being served.
type exporter struct {
	*Log
	backoff time.Duration
	// refusals counts the batches that were refused in a row.
	refusals int
}

func (l *Log) export(ctx context.Context) {
	defer close(l.stopped)
	x := &exporter{Log: l}
	x.probe(ctx)
	for x.waitForWork(ctx) {
		batches := x.takeBatches()
		if len(batches) == 0 {
			x.probe(ctx)
		} else {
			x.send(ctx, batches)
		}
	}
}

// waitForWork returns false when the exporter should stop.
func (x *exporter) waitForWork(ctx context.Context) bool {
	for isIdle := false; ctx.Err() == nil; isIdle = true {
		hasQueued, isDone := x.buffer.status()
		switch {
		case isDone:
			return false
		case hasQueued && isIdle:
			x.pause(ctx, batchDelay)
			return true
		case hasQueued, x.needsProbe():
			return true
		}
		select {
		case <-x.buffer.changed:
		case <-ctx.Done():
		}
	}
	return false
}

// needsProbe is false after repeated refusals. The endpoint may accept probes and still refuse every record, so only an accepted
// record shows that it works again. The records of rejected requests provide those attempts.
func (x *exporter) needsProbe() bool { return x.lastFailure() != "" && x.refusals < 2 }

// pause ends early if the Log is closed and has nothing left to send.
func (x *exporter) pause(ctx context.Context, d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	for _, isDone := x.buffer.status(); !isDone; _, isDone = x.buffer.status() {
		select {
		case <-x.buffer.changed:
		case <-timer.C:
			return
		case <-ctx.Done():
			return
		}
	}
}

func (x *exporter) takeBatches() (batches [][]entry) {
	most := 1
	switch x.lastFailure() {
	case "":
		most = x.senders
	case auditlog.Unauthorized, auditlog.InvalidSecret:
		// OTLP forbids retrying a refused batch, so the other records wait until a probe shows that the credentials work.
		return nil
	default:
	}
	for range most {
		if batch := x.buffer.take(int(x.settings.MaxRecordSize) - batchEnvelope); len(batch) > 0 {
			batches = append(batches, batch)
		}
	}
	return batches
}

// probe gives up when the Log is done, because a silent endpoint should not delay a shutdown that has nothing to flush.
func (x *exporter) probe(ctx context.Context) {
	probeCtx, cancel := context.WithCancel(ctx)
	var result outcome
	var sending sync.WaitGroup
	sending.Go(func() {
		defer cancel()
		result = x.client.export(probeCtx, nil)
	})
	x.pause(probeCtx, 2*exportTimeout)
	isAbandoned := probeCtx.Err() == nil
	cancel()
	sending.Wait()
	if !isAbandoned {
		x.conclude(ctx, result)
	}
}

func (x *exporter) send(ctx context.Context, batches [][]entry) {
	results := make([]outcome, len(batches))
	var sending sync.WaitGroup
	for i, batch := range batches {
		sending.Go(func() { results[i] = x.client.export(ctx, batch) })
	}
	sending.Wait()
	var worst outcome
	for i, result := range results {
		x.settle(batches[i], result)
		if result.failure != "" && (worst.failure == "" || isPermanent(result.failure) || result.retryAfter > worst.retryAfter) {
			worst = result
		}
	}
	if hasQueued, _ := x.buffer.status(); worst.failure == "" && hasQueued && len(batches) < x.senders {
		defer x.pause(ctx, batchDelay)
	}
	x.conclude(ctx, worst)
}

// settle counts and frees a batch, or queues it again.
func (x *exporter) settle(batch []entry, result outcome) {
	refused := min(result.rejected, len(batch))
	switch result.failure {
	case auditlog.Unreachable, auditlog.Overloaded, auditlog.InvalidSecret:
		x.buffer.putBack(batch)
		x.refusals = 0
		return
	case auditlog.Refused:
		refused = len(batch)
		x.refusals++
	case auditlog.Unauthorized:
		refused, x.refusals = len(batch), 0
	default:
		x.refusals = 0
	}
	x.buffer.release(batch)
	x.countLost(x.metrics.refused, refused)
	x.metrics.exported.Add(float64(len(batch) - refused))
}

// conclude publishes the result of an export, and waits after a failure.
func (x *exporter) conclude(ctx context.Context, result outcome) {
	if ctx.Err() != nil {
		return
	}
	before := x.failure.Swap(result.failure)
	if result.failure == "" {
		if x.backoff = 0; before != result.failure {
			x.log.Info("The audit log endpoint accepts records again")
		}
		return
	}
	if before != result.failure {
		x.log.Error(result.cause, "Cannot export audit records", "reason", result.failure, "endpoint", x.settings.Endpoint.URL)
	}
	x.backoff = min(max(2*x.backoff, minBackoff), maxBackoff)
	x.pause(ctx, max(x.backoff-rand.N(x.backoff/2), min(result.retryAfter, maxRetryAfter)))
}
