package queue

import (
	"container/list"
	"context"
	"time"
)

// Request is what a queue needs to know of one.
type Request struct {
	Client string
	// Priority is greater for requests that go first.
	Priority int
	// Slot says that it runs the model. Others wait only while the model wakes.
	Slot bool
	// NotBefore is when the servers are known to stay, if the model was about to fall asleep.
	NotBefore time.Time
	Affinity
}

// Reason says why a request waits no longer.
type Reason int

// The reasons of a Refusal.
const (
	Full Reason = iota
	TimedOut
	Stopped
)

// Refusal is the error for a request that is not admitted.
type Refusal struct {
	Reason Reason
	// Asleep says that the model has no server, and Unschedulable that the cluster has no room for one.
	Asleep, Unschedulable bool
	// SlotTime is how long requests have recently held a slot.
	SlotTime time.Duration
}

func (r *Refusal) Error() string {
	return [...]string{Full: "too many requests wait", TimedOut: "the request has waited for too long", Stopped: "the data plane stops"}[r.Reason]
}

type state int

const (
	outside state = iota
	waiting
	admitted
	left
)

// Ticket is the place of a request in a queue, and then its slot. Its methods are for the goroutine of the request.
type Ticket struct {
	// Request can be changed before Wait.
	Request
	queue *queue
	// atOnce and waking are the result of Enter.
	atOnce, waking bool
	// server is the ID of slot.
	server uint64

	state  state
	client *client
	// since is when it began to wait, or to run.
	since time.Time
	// home is the server that was chosen for it at its turn. onlyHome says that no other will do.
	home     *server
	turn     time.Time
	onlyHome bool

	// These are for a request that waits.
	arrival             uint64
	size                int64
	model               string
	backlog             *backlog
	inBacklog, inClient *list.Element
	alarm               *time.Timer
	decided             chan struct{}
	refusal             error

	// slot is nil unless it holds one. unreserved says that it does so without a right to the reserve.
	slot       *server
	unreserved bool
}

// Admitted reports whether the request could begin without a wait.
func (t *Ticket) Admitted() bool { return t.atOnce }

// Waking reports whether the model was not known to be awake when the request came.
func (t *Ticket) Waking() bool { return t.waking }

// Wait returns nil when the request is admitted, or else a *Refusal or the error of ctx. size is its memory.
func (t *Ticket) Wait(ctx context.Context, size int64) error {
	t.size, t.decided = size, make(chan struct{})
	if ctx.Err() != nil { // It must not push another one out.
		return ctx.Err()
	}
	t.locked(func() { t.queue.add(t) })
	select {
	case <-t.decided:
	case <-ctx.Done():
	}
	if ctx.Err() != nil {
		t.Leave()
		return ctx.Err()
	}
	return t.refusal
}

// Server returns the ID of the server on which an admitted request has its slot, or 0. The Ticket can be nil.
func (t *Ticket) Server() uint64 {
	if t == nil {
		return 0
	}
	return t.server
}

// MoveTo moves the slot to the server that gets the request, even if that one is full: a retry does not wait again. The
// Ticket can be nil.
func (t *Ticket) MoveTo(server uint64) {
	if t == nil || t.server == server {
		return
	}
	t.locked(func() {
		if q := t.queue; t.slot != nil {
			q.occupy(t.slot, t, -1)
			t.slot, t.server = q.server(server), server
			q.occupy(t.slot, t, 1)
			q.dispatch()
		}
	})
}

// Leave gives up the place or the slot. It must be called for each Ticket, and can be called again.
func (t *Ticket) Leave() {
	t.locked(func() {
		q := t.queue
		switch {
		case t.state == left:
			return
		case t.state == waiting:
			q.drop(t)
		case t.slot != nil:
			q.finish(t)
		}
		t.state = left
		if q.tickets--; q.tickets == 0 && q.onEmpty != nil {
			q.onEmpty()
		}
	})
}

func (t *Ticket) locked(f func()) {
	t.queue.all.mu.Lock()
	defer t.queue.all.mu.Unlock()
	f()
}

// setAlarm must follow each change that can bring the deadline forward.
func (t *Ticket) setAlarm() {
	q := t.queue
	at := q.deadline(t)
	if q.opens.After(time.Now()) && q.opens.Before(at) {
		at = q.opens
	}
	if t.alarm == nil {
		t.alarm = time.AfterFunc(time.Until(at), func() { t.locked(t.onAlarm) })
	} else {
		t.alarm.Reset(time.Until(at))
	}
}

func (t *Ticket) onAlarm() {
	q := t.queue
	if t.state != waiting {
		return
	}
	switch q.dispatch(); {
	case t.state != waiting:
	case time.Now().Before(q.deadline(t)):
		t.setAlarm()
	default:
		q.refuse(t, TimedOut)
	}
}
