package queue

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// Reason says why a request waits no longer.
type Reason int

// The reasons of a Refusal.
const (
	Full Reason = iota
	TimedOut
	Stopped
	Down
)

// Refusal is the error for a request that is not admitted.
type Refusal struct {
	Reason Reason
	// ScaledToZero says that the model has no server, and Unschedulable that the cluster has no room for one.
	ScaledToZero, Unschedulable bool
	// WaitsForSwap says that other models keep the GPUs that the model needs, and FailsToStart that its last turn has failed.
	WaitsForSwap, FailsToStart bool
	// WaitsForQuota says that Kueue has not admitted the model's Pods.
	WaitsForQuota bool
	// RetryAfter is set if the model's wait for GPUs is known to be long.
	RetryAfter time.Duration
	// SlotTime is how long requests have recently held a slot.
	SlotTime time.Duration
}

func (r *Refusal) Error() string {
	return [...]string{
		Full: "too many requests are waiting", TimedOut: "the request waited too long", Stopped: "the proxy is shutting down",
		Down: "the model is down",
	}[r.Reason]
}

// refuse ends the wait of a request, with a Refusal unless it can begin after all.
func (q *queue) refuse(t *Ticket, reason Reason) {
	if !q.isAsleepFor(t) {
		// While slots are free, the data plane's own lack of room is no reason to refuse a request.
		t.ignoresWindows = reason == Stopped || reason == Full && !t.Overflows
		hasBegun := q.admitAnywhere(t)
		if hasBegun {
			return
		}
	}
	t.refusal = &Refusal{
		Reason: reason, ScaledToZero: q.isAsleepFor(t), SlotTime: q.Load.SlotTime(), RetryAfter: q.ScaleToZero.RetryAfter,
		Unschedulable: q.ScaleToZero.Unschedulable, WaitsForSwap: q.ScaleToZero.WaitsForTurn, FailsToStart: q.ScaleToZero.FailsToStart, WaitsForQuota: q.ScaleToZero.WaitsForQuota,
	}
	q.drop(t)
}

// releaseIfDown refuses the requests that another model can take. A frozen engine frees no slot for as long as its clients wait.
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

// releaseToWoken refuses the requests for which an alternative has woken first. If the two models take turns on the same GPUs,
// this model would not wake for as long as the alternative is in use.
func (q *queue) releaseToWoken() {
	if !q.isAsleep() {
		return
	}
	for _, t := range slices.Collect(q.clients.waiting) {
		if q.isAwaitedInVain(t) {
			q.release(t)
		}
	}
}

func (q *queue) isAwaitedInVain(t *Ticket) bool {
	return q.isAsleep() && slices.ContainsFunc(t.Alternatives, func(name string) bool {
		other := q.all.backends[name]
		return other != nil && other.Ready
	})
}

// release ends the wait of a request that another model can take.
func (q *queue) release(t *Ticket) {
	t.refusal = &Refusal{Reason: Down}
	q.drop(t)
}

// enforceLimits follows a request that has begun to wait.
func (q *queue) enforceLimits(t *Ticket) {
	all := q.all
	switch {
	case all.stopped:
		q.refuse(t, Stopped)
	case q.isAwaitedInVain(t):
		q.release(t)
	case t.size > all.maxBytes:
		q.refuse(t, Full)
	case !t.Buffered() && q.isOverfull():
		q.shorten()
	}
	// All models share the next two limits. Buffered requests go to their servers first, so that they never cause a rejection.
	for all.bytes > all.maxBytes || all.hasTooManyWaiting() {
		hasReleased := all.releaseAnyBuffered()
		if !hasReleased {
			break
		}
	}
	// Whoever holds the most is refused, so that no flood locks out another team, another model or another client.
	for all.bytes > all.maxBytes {
		largest := all.largest(q, func(q *queue) int64 { return q.bytes })
		largest.refuse(largest.clients.withMostBytes().newest(), Full)
	}
	if all.hasTooManyWaiting() {
		largest := all.largest(q, func(q *queue) int64 { return int64(q.waiting) })
		largest.refuse(largest.clients.withMostRequests().newest(), Full)
	}
}

// shorten removes one request from an overfull queue. If a higher priority can begin, no request has to be refused.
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
	if q.onlyWaitsToWake() {
		return q.all.byModel[q.ScaleToZero.Model] > q.ScaleToZero.MaxHeld
	}
	return q.waiting > q.Queue.MaxWaiting
}

// onlyWaitsToWake reports whether the limits of scaling to zero apply, and not those of the queue.
func (q *queue) onlyWaitsToWake() bool { return q.isAsleep() || q.Queue.RequestsPerServer == 0 }

// largest returns the largest queue of the owner that holds the most. newcomer is the queue that has just grown.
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

// countWaiting adds a request to the numbers that have limits, or with a sign of -1 takes it out.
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

// deadline returns when a request has waited for too long. The time for a slot begins when the model has woken.
func (t *Ticket) deadline() time.Time {
	q, began := t.queue, t.since.Add(-t.waited)
	timeout := max(q.Queue.Timeout, t.MinTimeout)
	switch {
	case t.Buffered():
		return began.Add(maxBuffering)
	case q.onlyWaitsToWake(), q.isAsleepFor(t):
		return began.Add(q.ScaleToZero.Hold)
	case t.woke.After(began) && t.woke.After(q.woke):
		return t.woke.Add(timeout)
	case q.woke.After(began):
		return q.woke.Add(timeout)
	}
	return began.Add(timeout)
}

// setAlarm must follow each change that can bring the deadline forward.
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
			// Every higher priority that can begin does so before this request may take a slot.
		}
		t.queue.refuse(t, TimedOut)
	}
}
