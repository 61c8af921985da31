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
	// trialInterval is how often one record tests an endpoint that has refused every probe since the Pod started.
	trialInterval = time.Minute
	// batchEnvelope is the space in an export request that is left for the resource.
	batchEnvelope = 2 << 10
)

// exporter is the state of the goroutine that empties the buffer.
//
// OTLP forbids retrying a refused batch, so records are not spent on testing a failing endpoint. They wait until the endpoint
// accepts a probe, which is an export without spans. Probes also show a wrong endpoint at startup, and a recovery without traffic.
type exporter struct {
	*Log
	backoff time.Duration
	// hasAcceptedProbe is false for an endpoint that may refuse empty exports but accept records.
	hasAcceptedProbe bool
	// refusals counts the attempts in a row in which records were refused, without a failed probe in between.
	refusals    int
	lastRefusal time.Time
}

func (l *Log) export(ctx context.Context) {
	defer close(l.stopped)
	x := &exporter{Log: l}
	x.probe(ctx)
	for x.waitForWork(ctx) {
		if x.needsProbe() && !x.probe(ctx) {
			continue
		}
		if batches := x.takeBatches(); len(batches) > 0 {
			x.send(ctx, batches)
		} else {
			x.conclude(ctx, outcome{}) // The probe has succeeded, and there is no record to confirm the recovery.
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

// needsProbe reports whether the endpoint is failing, unless only a record can show that it works.
func (x *exporter) needsProbe() bool {
	failure := x.lastFailure()
	hasQueued, _ := x.buffer.status()
	// The records of rejected requests test such an endpoint, so it can recover even if no request is served.
	refusesOnlyRecords := x.refusals >= 2
	mayRefuseOnlyProbes := failure == auditlog.Refused && !x.hasAcceptedProbe && hasQueued && time.Since(x.lastRefusal) >= trialInterval
	return failure != "" && !refusesOnlyRecords && !mayRefuseOnlyProbes
}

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
	most, size := x.senders, int(x.settings.MaxRecordSize)-batchEnvelope
	if failure := x.lastFailure(); isPermanent(failure) {
		most, size = 1, 0 // A batch always has at least one record, and another refusal should cost no more.
	} else if failure != "" {
		most = 1
	}
	for range most {
		if batch := x.buffer.take(size); len(batch) > 0 {
			batches = append(batches, batch)
		}
	}
	return batches
}

// probe gives up when the Log is done, because a silent endpoint should not delay a shutdown that has nothing to flush.
func (x *exporter) probe(ctx context.Context) (isAccepted bool) {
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
	switch {
	case isAbandoned:
		return false
	case result.failure != "":
		x.refusals = 0
		x.conclude(ctx, result)
		return false
	}
	x.hasAcceptedProbe = true
	return true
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
	if worst.isRefusal() {
		x.refusals, x.lastRefusal = x.refusals+1, time.Now()
	} else {
		x.refusals = 0
	}
	x.conclude(ctx, worst)
	if hasQueued, _ := x.buffer.status(); worst.failure == "" && hasQueued && len(batches) < x.senders {
		x.pause(ctx, batchDelay)
	}
}

// settle counts and frees a batch, or queues it again.
func (x *exporter) settle(batch []entry, result outcome) {
	refused := min(result.rejected, len(batch))
	switch {
	case result.isRefusal():
		refused = len(batch)
	case result.failure != "":
		x.buffer.putBack(batch)
		return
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
