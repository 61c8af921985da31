package queue

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// Reason is why the queue rejected a request.
type Reason int

// The reasons for a Refusal: the queue is full, the request waited too long, the proxy is shutting down, or the model
// is unavailable and another model can take the request.
const (
	Full Reason = iota
	TimedOut
	Stopped
	Down
)

// Refusal is the error for a request that the queue rejects.
type Refusal struct {
	Reason Reason
	// ScaledToZero is true if the model has no server for the request. Unschedulable is true if the Kubernetes cluster
	// has no capacity to start one.
	ScaledToZero, Unschedulable bool
	// WaitsForSwap is true if other models occupy the GPUs that the model needs. FailsToStart is true if the model
	// failed to start when it was last swapped in.
	WaitsForSwap, FailsToStart bool
	// WaitsForQuota is true if Kueue has not admitted the model's Pods.
	WaitsForQuota bool
	// RetryAfter is set if the model's wait for GPUs is known to be long.
	RetryAfter time.Duration
	// SlotTime is how long recent requests have typically occupied a slot.
	SlotTime time.Duration
}

func (r *Refusal) Error() string {
	return [...]string{
		Full: "too many requests are waiting", TimedOut: "the request waited too long", Stopped: "the proxy is shutting down",
		Down: "the model is down",
	}[r.Reason]
}

// refuse ends a request's wait with a Refusal, unless a last attempt finds a server on which it can start.
func (q *queue) refuse(t *Ticket, reason Reason) {
	if !q.isScaledToZeroFor(t) {
		// While slots are free, the proxy's own lack of queue space is no reason to reject a request.
		t.ignoresWindows = reason == Stopped || reason == Full && !t.Overflows
		isDecided := q.admitAnywhere(t)
		if isDecided {
			return
		}
	}
	t.refusal = &Refusal{
		Reason: reason, ScaledToZero: q.isScaledToZeroFor(t), SlotTime: q.Load.SlotTime(), RetryAfter: q.ScaleToZero.RetryAfter,
		Unschedulable: q.ScaleToZero.Unschedulable, WaitsForSwap: q.ScaleToZero.WaitsForTurn, FailsToStart: q.ScaleToZero.FailsToStart, WaitsForQuota: q.ScaleToZero.WaitsForQuota,
	}
	q.drop(t)
}

// releaseIfDown rejects the waiting requests that another model can take, if this model is down. They would otherwise
// keep waiting, because a frozen engine frees no slot for as long as its clients wait.
func (q *queue) releaseIfDown() {
	if q.IsDown == nil || !q.IsDown() {
		return
	}
	for _, t := range slices.Collect(q.clients.waiting) {
		if t.LeavesIfDown {
			q.release(t)
		}
	}
}

// releaseToReadyAlternative rejects the requests that wait for this model's cold start if an alternative backend has
// become ready first, so that they can go to that backend. Waiting would not help if the two models are swapped on the
// same GPUs, because this model would not start for as long as the alternative is in use.
func (q *queue) releaseToReadyAlternative() {
	if !q.isScaledToZero() {
		return
	}
	for _, t := range slices.Collect(q.clients.waiting) {
		if q.hasReadyAlternative(t) {
			q.release(t)
		}
	}
}

func (q *queue) hasReadyAlternative(t *Ticket) bool {
	return q.isScaledToZero() && slices.ContainsFunc(t.Alternatives, func(name string) bool {
		other := q.all.backends[name]
		return other != nil && other.Ready
	})
}

// release rejects a waiting request with the reason Down, so that another model can take it.
func (q *queue) release(t *Ticket) {
	t.refusal = &Refusal{Reason: Down}
	q.drop(t)
}

// enforceLimits is called after t has started to wait. It rejects t or other requests as needed to keep the queues
// within their limits.
func (q *queue) enforceLimits(t *Ticket) {
	all := q.all
	switch {
	case all.stopped:
		q.refuse(t, Stopped)
	case q.hasReadyAlternative(t):
		q.release(t)
	case t.size > all.maxBytes:
		q.refuse(t, Full)
	case !t.Buffered() && q.isOverfull():
		q.shorten()
	}
	// All models share the limits on bytes and on waiting requests. While either is exceeded, first send buffered
	// requests to their servers, so that those requests never cause a rejection.
	for all.bytes > all.maxBytes || all.hasTooManyWaiting() {
		hasReleased := all.releaseAnyBuffered()
		if !hasReleased {
			break
		}
	}
	// Reject a request from the largest model in the largest namespace, so that a flood of requests cannot lock out
	// another team, model or client. The rejected request is the newest one of the largest client among those with the
	// lowest priority.
	for all.bytes > all.maxBytes {
		largest := all.largest(q, func(q *queue) int64 { return q.bytes })
		largest.refuse(largest.clients.withMostBytes().newest(), Full)
	}
	if all.hasTooManyWaiting() {
		largest := all.largest(q, func(q *queue) int64 { return int64(q.waiting) })
		largest.refuse(largest.clients.withMostRequests().newest(), Full)
	}
}

// shorten removes one request from an overfull queue. If a higher-priority request can start, no request has to be
// rejected.
func (q *queue) shorten() {
	last, before := q.clients.withMostRequests().newest(), q.waiting
	for q.placeAheadOf(last) {
		if q.waiting < before {
			return
		}
	}
	q.refuse(last, Full)
}

func (all *Queues) hasTooManyWaiting() bool {
	return all.MaxWaiting > 0 && all.waiting > all.MaxWaiting
}

func (q *queue) isOverfull() bool {
	if q.usesColdStartLimits() {
		return q.all.byModel[q.ScaleToZero.Model] > q.ScaleToZero.MaxHeld
	}
	return q.waiting > q.Queue.MaxWaiting
}

// usesColdStartLimits reports whether the scale-to-zero limits on waiting apply instead of the queue's own limits.
func (q *queue) usesColdStartLimits() bool {
	return q.isScaledToZero() || q.Queue.RequestsPerServer == 0
}

// largest finds the owner whose queues are largest in total, as measured by size, and returns that owner's largest
// queue. newcomer is the queue that has just grown.
func (all *Queues) largest(newcomer *queue, size func(*queue) int64) (largest *queue) {
	holdings := func(yield func(fairshare.Owner, int64) bool) {
		for q := range all.backlogged {
			if !yield(q.Owner, size(q)) {
				return
			}
		}
	}
	owner := fairshare.Largest(holdings, newcomer.Owner)
	for q := range all.backlogged {
		if q.Owner == owner && (largest == nil || size(q) > size(largest)) {
			largest = q
		}
	}
	return largest
}

// countWaiting adds a request to the counters of waiting requests and bytes if sign is 1, and removes it if sign is -1.
func (q *queue) countWaiting(t *Ticket, sign int) {
	all, bytes := q.all, int64(sign)*t.size
	q.waiting += sign
	q.bytes += bytes
	all.waiting += sign
	all.bytes += bytes
	all.byModel[t.model] += sign
	if all.byModel[t.model] == 0 {
		delete(all.byModel, t.model)
	}
	if q.waiting > 0 {
		all.backlogged[q] = struct{}{}
	} else {
		delete(all.backlogged, q)
	}
}

// deadline returns the time at which a waiting request times out. After a cold start, the queue's timeout counts from
// when the model became ready.
func (t *Ticket) deadline() time.Time {
	q, began := t.queue, t.since.Add(-t.waited)
	timeout := max(q.Queue.Timeout, t.MinTimeout)
	switch {
	case t.Buffered():
		return began.Add(maxBuffering)
	case q.usesColdStartLimits(), q.isScaledToZeroFor(t):
		return began.Add(q.ScaleToZero.Hold)
	case t.activatedAt.After(began) && t.activatedAt.After(q.activatedAt):
		return t.activatedAt.Add(timeout)
	case q.activatedAt.After(began):
		return q.activatedAt.Add(timeout)
	}
	return began.Add(timeout)
}

// setAlarm sets the request's timer to its deadline, or to the time when the queue opens if that is earlier. It must be
// called after each change that can move the deadline earlier.
func (t *Ticket) setAlarm() {
	at := t.deadline()
	if opens := t.queue.opens; opens.After(time.Now()) && opens.Before(at) {
		at = opens
	}
	if t.alarm == nil {
		t.alarm = time.AfterFunc(time.Until(at), func() { t.locked(t.onAlarm) })
	} else {
		t.alarm.Reset(time.Until(at))
	}
}

func (t *Ticket) onAlarm() {
	t.queue.dispatch()
	if t.state != waiting {
		return
	}
	switch {
	case time.Now().Before(t.deadline()):
		t.setAlarm()
	case t.queue.waitsForAbandonedWork(t):
		t.alarm.Reset(reviewInterval)
	default:
		for t.queue.placeAheadOf(t) {
			// Start every higher-priority request that can start, before this request may take a slot.
		}
		t.queue.refuse(t, TimedOut)
	}
}
