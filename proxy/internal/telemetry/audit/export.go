package audit

import (
	"math/rand/v2"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

const (
	// maxSenders is the maximum number of concurrent exports. With a distant endpoint, one batch per round trip would
	// be too slow.
	maxSenders = 4
	// batchDelay is how long the exporter waits for more records, so that a busy Pod does not send a request for each
	// record.
	batchDelay = 100 * time.Millisecond
	// minBackoff and maxBackoff bound the exponential backoff between attempts to reach a failing endpoint. An
	// endpoint's Retry-After can make the delay longer. maxBackoff is shorter than flushTimeout, so that a shutdown
	// includes at least one more attempt.
	minBackoff, maxBackoff = 250 * time.Millisecond, 5 * time.Second
	// maxRetryAfter caps an endpoint's Retry-After, so that a wrong value cannot stop the audit log for days.
	maxRetryAfter = 5 * time.Minute
	// probeValidity is how long a successful probe counts as evidence that the endpoint works. An export failure during
	// that time is attributed to the records.
	probeValidity = 5 * time.Second
)

// exporter is the state of the goroutine that empties the buffer.
//
// A failure, such as status 500 or a timeout, does not show whether the endpoint or a record is at fault. It is
// therefore followed by a probe, which exports a synthetic record. If the probe fails too, all records wait until a
// probe succeeds. Otherwise, the failed batch is retried alongside the other records. Probes also reveal a wrong
// endpoint at startup, and show that an endpoint has recovered even when there is no traffic.
type exporter struct {
	*Log
	// endpoint is the endpoint to which the state in the other fields applies.
	endpoint *endpoint
	delays   backoff
	retries  retries
	// needsProbe is true if a batch has failed and the follow-up probe has not been sent yet.
	needsProbe bool
	lastProbe  time.Time
	// isThrottled is true if the endpoint's last failure asked for a pause. Probes would then only use up its rate
	// limit.
	isThrottled bool
	// retriesFirst is true if retries are taken before new records. It alternates in each round of exports, so that
	// neither can starve the other.
	retriesFirst bool
}

func (l *Log) export() {
	x := &exporter{Log: l}
	for l.ctx.Err() == nil {
		l.followFlags()
		current, failure, hasAccepted := l.status()
		x.use(current)
		if x.needsProbe || !hasAccepted || failure != "" && !x.isThrottled {
			x.probe()
		} else if batches := x.takeBatches(); len(batches) > 0 {
			x.send(batches)
		} else if failure != "" {
			x.probe()
		} else {
			x.waitForRecords()
		}
	}
	x.use(nil)
}

func (x *exporter) use(e *endpoint) {
	if e == x.endpoint {
		return
	}
	if x.endpoint != nil {
		x.endpoint.disconnect()
	}
	x.endpoint, x.delays, x.needsProbe = e, x.newBackoff(), false
	x.retries.resetFailures()
}

func (x *exporter) waitForRecords() {
	var due <-chan time.Time
	if next, exists := x.retries.nextDue(); exists {
		due = time.After(time.Until(next))
	}
	select {
	case <-x.buffer.changed:
		x.pause(batchDelay)
	case <-due:
	case <-x.ctx.Done():
	}
}

// pause waits for d, but returns early if the Log switches to another endpoint. During shutdown it waits for at most
// maxBackoff, because a stopping Pod cannot afford a long Retry-After.
func (x *exporter) pause(d time.Duration) {
	start, timer := time.Now(), time.NewTimer(d)
	defer timer.Stop()
	for current, _, _ := x.status(); current == x.endpoint; current, _, _ = x.status() {
		if d > maxBackoff && x.buffer.isClosing() {
			timer.Reset(maxBackoff - time.Since(start))
		}
		select {
		case <-x.buffer.changed:
		case <-timer.C:
			return
		case <-x.ctx.Done():
			return
		}
	}
}

func (x *exporter) probe() {
	result := x.endpoint.export(x.ctx, x.envelope.wrap(newProbe()))
	x.needsProbe = false
	if result.failure != "" {
		x.retries.resetFailures()
		x.backOff(result)
		return
	}
	x.lastProbe = time.Now()
	x.publish(x.endpoint, result)
}

// backOff reports an endpoint failure, drops the connection, and waits before the next attempt.
func (x *exporter) backOff(result outcome) {
	x.isThrottled = result.isThrottled
	x.publish(x.endpoint, result)
	x.endpoint.disconnect()
	x.pause(x.delays.after(result))
}

func (x *exporter) takeBatches() (batches []*batch) {
	most := x.senders
	if _, failure, _ := x.status(); failure != "" {
		most = 1
	}
	x.retriesFirst = !x.retriesFirst
	if x.retriesFirst {
		batches = x.retries.takeDue(most)
	}
	for len(batches) < most && x.buffer.hasQueued() {
		batches = append(batches, &batch{entries: x.buffer.take(int(x.settings.MaxRecordSize) - batchEnvelope)})
	}
	return append(batches, x.retries.takeDue(most-len(batches))...)
}

// send exports batches concurrently, and decides what their results say about the endpoint.
func (x *exporter) send(batches []*batch) {
	results := make([]attempt, len(batches))
	var sending sync.WaitGroup
	for i, b := range batches {
		mayStrip := x.retries.mayStrip(b, len(batches) == 1, x.buffer.isClosing())
		sending.Go(func() { results[i] = x.attempt(b, mayStrip) })
	}
	sending.Wait()

	var throttled, failed outcome
	wasAccepted := false
	for i, result := range results {
		x.settle(batches[i], result)
		switch {
		case result.failure == "":
			wasAccepted = true
		case !result.isThrottled:
			failed = result.outcome
			x.endpoint.disconnect()
		case result.retryAfter >= throttled.retryAfter:
			throttled = result.outcome
		}
	}
	x.reportRefusedRecords(failed)
	if wasAccepted {
		x.delays.reset()
	}
	// With auditLogOnFailure: Drop, each rejected batch loses records, so always probe the endpoint before sending it
	// more.
	x.needsProbe = failed.failure != "" && (x.mayDrop() || !wasAccepted && !isRecent(x.lastProbe, probeValidity))
	switch {
	case throttled.failure != "":
		x.backOff(throttled)
	case failed.failure == auditlog.Unreachable && x.needsProbe:
		x.publish(x.endpoint, failed) // The probe can take another timeout, and the status should not wait for it.
	case failed.failure != "":
		x.pause(batchDelay)
	default:
		x.publish(x.endpoint, outcome{})
		if len(batches) < x.senders && !x.retries.hasDue() {
			x.pause(batchDelay)
		}
	}
}

// attempt is the result of sending a batch.
type attempt struct {
	outcome
	// isStripped is true if the endpoint accepted the batch's only record after its prompt and response were removed.
	isStripped bool
}

// attempt exports a batch. If mayStrip is true and the export fails without throttling, it immediately resends the
// record without its prompt and response. That content is given up only if the endpoint accepts the stripped record.
func (x *exporter) attempt(b *batch, mayStrip bool) attempt {
	records := make([][]byte, len(b.entries))
	for i, e := range b.entries {
		records[i] = e.data
	}
	result := x.endpoint.export(x.ctx, x.envelope.wrap(records...))
	if mayStrip && result.failure != "" && !result.isThrottled {
		stripped, err := withoutContent(records[0])
		if err == nil && x.endpoint.export(x.ctx, x.envelope.wrap(stripped)).failure == "" {
			x.log.Error(result.cause, "Sent an audit record without its content, because the endpoint keeps refusing it", "bytes", len(records[0]))
			return attempt{isStripped: true}
		}
	}
	return attempt{outcome: result}
}

// settle handles the result of a batch's export. It either counts the records in the metrics and frees their memory, or
// queues the batch for a retry.
func (x *exporter) settle(b *batch, result attempt) {
	size := len(b.entries)
	switch {
	case result.isStripped:
		x.count(x.metrics.stripped, size, &x.lastStripped)
	case result.failure == "":
		x.metrics.exported.Add(float64(size))
		x.retries.noteAccepted(b)
	case isRefusal(result.failure) && x.mayDrop():
		refused := size
		if result.rejected > 0 {
			refused = min(result.rejected, size)
		}
		x.count(x.metrics.refused, refused, &x.lastLoss)
		x.metrics.exported.Add(float64(size - refused))
	default:
		x.retries.add(b, result.outcome)
		return
	}
	for _, e := range b.entries {
		x.buffer.release(e.budgetReservation)
	}
}

func (x *exporter) reportRefusedRecords(latest outcome) {
	hasRefused := x.retries.hasRefused()
	x.mu.Lock()
	defer x.mu.Unlock()
	if hasRefused && !x.hasRefusedRecords {
		x.log.Error(latest.cause, "The audit log endpoint does not accept some records", "endpoint", x.endpoint.Endpoint.URL)
	}
	x.hasRefusedRecords = hasRefused
}

// backoff computes exponentially growing delays, with jitter, between attempts to reach a failing endpoint.
type backoff struct {
	jitter *rand.Rand
	last   time.Duration
}

func (l *Log) newBackoff() backoff { return backoff{jitter: l.seed.For("audit log")} }

func (b *backoff) reset() { b.last = 0 }

func (b *backoff) after(result outcome) time.Duration {
	b.last = min(max(2*b.last, minBackoff), maxBackoff)
	return max(b.last-time.Duration(b.jitter.Int64N(int64(b.last/2))), min(result.retryAfter, maxRetryAfter))
}
