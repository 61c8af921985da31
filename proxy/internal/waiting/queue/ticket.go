package queue

import (
	"container/list"
	"context"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// Request holds what a queue needs to know about a request.
type Request struct {
	Client string
	// Priority orders the requests. Higher values are served first.
	Priority int
	// Slot is true if the request runs the model, and so needs a slot. Other requests wait only during a cold start.
	Slot bool
	load.Weight
	// NotBefore is the earliest time to admit the request if the model was about to scale to zero. Before then, its
	// servers might still be deleted.
	NotBefore time.Time
	balancer.Affinity
	// TextSize is the size of the request's prompt in bytes. If Prompt is set, TextSize approximates the work that a
	// cache hit saves.
	TextSize int
	// Overflows is true if the request can fall back to another model, or has come from another model as a fallback.
	// Users ask for such overflow by configuring a short queue. A full queue therefore does not push the request into a
	// server that is busy with prompts, where all other clients would wait behind it.
	Overflows bool
	// CanShrink is true for a large part of a prompt list that can be replaced with a smaller one. If some slots are
	// free but the part fits on no server, Wait returns ErrShrink, because those slots would stay idle while the part
	// waited.
	CanShrink bool
	// MinTimeout is a lower bound for the queue's timeout for this request.
	MinTimeout time.Duration
	// LeavesIfDown is true if the request should go to another model when this model goes down during the wait.
	LeavesIfDown bool
	// Alternatives are backends that take over the request if they finish a cold start before this backend does.
	Alternatives []string
	// Ended is closed when the request has ended from its client's point of view. It is used only with a Limit.
	Ended <-chan struct{}
}

type state uint8

const (
	outside state = iota
	waiting
	admitted
	left
)

// Ticket represents a request's position in a queue and, once it is admitted, its slots. Leave and HandOnRest can be
// called from any goroutine. The other methods are meant for the request's goroutine.
type Ticket struct {
	// The Request's TextSize, Prompt and Name can be changed before Wait is called.
	Request
	queue   *queue
	work    load.Work
	client  *client
	arrival uint64
	// since is when the request began to wait or to run. waited is the total length of its completed waits.
	since  time.Time
	waited time.Duration
	state  state
	// atOnce is true if Enter admitted the request. activating is true if Enter found that the model needs a cold
	// start.
	atOnce, activating bool
	buffering          buffering
	// ignoresWindows is true if the request needs only free slots, even if a server's prompt window is full.
	ignoresWindows bool
	// wholePrompt is the original Prompt. Prompt itself is cleared when the request stops waiting for the server that
	// has it cached.
	wholePrompt *prefix.Prompt

	// servers are the servers that know the request's model name, or nil if there is no restriction.
	servers *modelrenames.Subset
	// tied is true if the request can use only the chosen server. chosen is the server that the request is waiting for,
	// or nil.
	tied   bool
	chosen *server
	// wait is nil until the request first has to wait.
	*wait

	// slots is how many slots the request occupies. server is the ID of their server. movedTo is the same ID if a retry
	// has moved the slots there, and 0 otherwise.
	slots           int
	server, movedTo uint64
}

// wait holds the fields that a Ticket needs only if it has to wait, which most requests never do.
type wait struct {
	size  int64
	model string
	// The yields field is how long the request lets shorter prompts go first, and the due field is when that time ends.
	// Waiting requests are sorted by their due time, which is zero unless the backend sends short prompts first.
	yields time.Duration
	due    time.Time
	// chosenAt is when the request began to wait for its chosen server.
	chosenAt time.Time
	// uncached is how many bytes of the request's prompt the chosen server is expected to process.
	uncached int
	// activatedAt is when the first server that knows the request's model name became ready, if the backend already had
	// other servers.
	activatedAt time.Time

	backlog             *backlog
	inBacklog, inClient *list.Element
	alarm               *time.Timer
	decided             chan struct{}
	refusal             error
	// cancelled is closed when the client gives up.
	cancelled <-chan struct{}
}

// Admitted reports whether the request can start without calling Wait.
func (t *Ticket) Admitted() bool { return t.atOnce }

// Activating reports whether the model was scaled to zero, or possibly about to be, when the request arrived.
func (t *Ticket) Activating() bool { return t.activating }

// Wait blocks until the request is admitted, and then returns nil. Otherwise it returns a *Refusal, ErrShrink or ctx's
// error. size is the memory that the request uses while it waits, in bytes.
func (t *Ticket) Wait(ctx context.Context, size int64) error {
	if ctx.Err() != nil { // A canceled request must not push another request out of the queue.
		return ctx.Err()
	}
	t.locked(func() {
		if t.wait == nil {
			t.wait = &wait{}
		}
		t.size, t.decided, t.cancelled = size, make(chan struct{}), ctx.Done()
		t.queue.add(t)
	})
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

// Work returns the request's load record, in which its attempts record their calls. It returns nil if t is nil.
func (t *Ticket) Work() *load.Work {
	if t == nil {
		return nil
	}
	return &t.work
}

// Server returns the ID of the server on which an admitted request has its slots. It returns 0 if there is no such
// server, or if t is nil.
func (t *Ticket) Server() uint64 {
	if t == nil {
		return 0
	}
	return t.server
}

// NoteCall must be called after each load.Work.BeginCall, with the server's ID. A call to a different server moves the
// request's slots there, which frees capacity on the previous server. It does nothing if t is nil.
func (t *Ticket) NoteCall(server uint64) {
	if t == nil || t.server == 0 || t.server == server {
		return
	}
	t.server = server
	t.locked(func() {
		if t.slots > 0 {
			t.setMovedTo(server)
			t.queue.dispatch()
		}
	})
}

func (t *Ticket) setMovedTo(server uint64) {
	if t.movedTo != 0 {
		t.queue.slots.countMoved(t.movedTo, -t.slots)
	}
	t.movedTo = server
	if server != 0 {
		t.queue.slots.countMoved(server, t.slots)
	}
}

// Yield releases the slots of an admitted request that cannot use them yet. Calling Wait again returns the request to
// its old position.
func (t *Ticket) Yield() {
	t.locked(func() {
		if t.slots > 0 {
			t.work.Release()
			t.queue.finish(t, 0)
		}
		t.state, t.atOnce, t.activating, t.buffering, t.server = outside, false, false, notBuffered, 0
		t.queue.dispatch()
	})
}

// Leave removes the request from the queue, or releases its slots. It must be called for every Ticket, and is safe to
// call more than once.
func (t *Ticket) Leave() { t.locked(t.leave) }

func (t *Ticket) leave() {
	q := t.queue
	switch {
	case t.state == left:
		return
	case t.state == waiting:
		q.drop(t)
		t.client.noteGivingUp(t.waited, !q.all.OldestFirst)
	case t.slots > 0:
		ran := time.Since(t.since)
		tooLate := t.wasAdmittedTooLate(ran)
		t.work.Finish()
		q.nextParts.expectAfter(t)
		q.finish(t, ran)
		if tooLate {
			t.client.noteGivingUp(t.waited+ran, !q.all.OldestFirst)
		} else {
			t.client.noteSuccess(t.waited)
		}
	}
	t.state = left
	q.dispatch()
	q.tickets--
	if q.tickets == 0 && q.onEmpty != nil {
		q.onEmpty()
	}
}

// wasAdmittedTooLate reports whether the client canceled a running request that had spent much of its time in the
// queue. An overload can persist without any request being canceled in the queue itself, if each request gets its slot
// just before its client times out.
func (t *Ticket) wasAdmittedTooLate(ran time.Duration) bool {
	return t.wait != nil && t.waited >= ran/4 && isClosed(t.cancelled) && !t.work.HasCompleteResponse()
}

func (t *Ticket) isTiedTo(s *server) bool { return t.tied && t.chosen == s }

func (t *Ticket) locked(f func()) {
	t.queue.all.mu.Lock()
	defer t.queue.all.mu.Unlock()
	f()
}
