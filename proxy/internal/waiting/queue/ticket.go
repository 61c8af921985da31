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

// Request is what a queue needs to know of a request.
type Request struct {
	Client string
	// Priority is greater for requests that go first.
	Priority int
	// Slot says that it runs the model. Other requests wait only while the model wakes.
	Slot bool
	load.Weight
	// NotBefore is when the servers are known to stay, if the model was about to fall asleep.
	NotBefore time.Time
	balancer.Affinity
	// TextSize is the size of its prompt in bytes. With a Prompt, it stands for the work that a cache saves.
	TextSize int
	// Overflows says that it can fall back to another model, or has come from one. A short queue is how users ask for that, so
	// a full queue does not push it into a server that is busy with prompts, where all other clients would wait behind it.
	Overflows bool
	// MinTimeout applies instead of the queue's timeout if that timeout is shorter.
	MinTimeout time.Duration
	// LeavesIfDown says that another model gets the request if this model goes down while the request waits.
	LeavesIfDown bool
	// Alternatives are backends that get the request if they wake before this backend does.
	Alternatives []string
	// Ended is for a Limit. It is closed when the request has ended for its client.
	Ended <-chan struct{}
}

type state uint8

const (
	outside state = iota
	waiting
	admitted
	left
)

// Ticket is the place of a request in a queue, and then its slots. Leave can be called from any goroutine. The other methods
// are for the goroutine of the request.
type Ticket struct {
	// The TextSize, the Prompt and the Name of the Request can be changed before Wait.
	Request
	queue   *queue
	work    load.Work
	client  *client
	arrival uint64
	// since is when it began to wait, or to run, and waited is the length of the waits that have ended.
	since  time.Time
	waited time.Duration
	state  state
	// atOnce and waking are the result of Enter.
	atOnce, waking bool
	buffering      buffering
	// ignoresWindows says that it needs nothing but slots.
	ignoresWindows bool
	// wholePrompt is the Prompt, also after the request has given up the server with its cache.
	wholePrompt *prefix.Prompt

	// servers are those that know its name.
	servers *modelrenames.Subset
	// chosen is the server that it waits for, or nil. tied says that no other will do.
	tied   bool
	chosen *server
	// wait is nil until it has had to wait.
	*wait

	// slots is how many it holds. server is the ID of their server, and movedTo is the same ID if a retry has
	// taken them there.
	slots           int
	server, movedTo uint64
}

// wait is the part of a Ticket that most requests never need.
type wait struct {
	size  int64
	model string
	// yields is how long the request lets shorter prompts go first, and due is when that time ends. Lines are sorted by due, which
	// is zero unless the backend sends short prompts first.
	yields time.Duration
	due    time.Time
	// turn is when it began to wait for the chosen server.
	turn time.Time
	// uncached is how many bytes of its prompt the chosen server is expected to process.
	uncached int
	// woke is when the first server for its name came, if the model had others before.
	woke time.Time

	backlog             *backlog
	inBacklog, inClient *list.Element
	alarm               *time.Timer
	decided             chan struct{}
	refusal             error
	// cancelled is closed when the client gives up.
	cancelled <-chan struct{}
}

// Admitted reports whether the request can begin without a call of Wait.
func (t *Ticket) Admitted() bool { return t.atOnce }

// Activating reports whether the model was not known to be awake when the request came.
func (t *Ticket) Activating() bool { return t.waking }

// Wait returns nil when the request is admitted, or else a *Refusal or the error of ctx. size is its memory.
func (t *Ticket) Wait(ctx context.Context, size int64) error {
	if ctx.Err() != nil { // It must not push another request out.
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

// Work returns the record of the request, in which its attempts note their calls. It is nil if the Ticket is.
func (t *Ticket) Work() *load.Work {
	if t == nil {
		return nil
	}
	return &t.work
}

// Server returns the ID of the server on which an admitted request has got its slots, or 0. The Ticket can be nil.
func (t *Ticket) Server() uint64 {
	if t == nil {
		return 0
	}
	return t.server
}

// NoteCall must follow each load.Work.BeginCall, with the ID of the server. A call to another server has taken the slots
// along, which makes room. The Ticket can be nil.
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

// Yield gives back the slots of an admitted request that cannot use them yet. With Wait, it returns to its old place.
func (t *Ticket) Yield() {
	t.locked(func() {
		if t.slots > 0 {
			t.work.Release()
			t.queue.finish(t, 0)
		}
		t.state, t.atOnce, t.waking, t.buffering, t.server = outside, false, false, notBuffered, 0
		t.queue.dispatch()
	})
}

// Leave gives up the place or the slots. It must be called for each Ticket, and can be called again.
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
			t.client.noteAnswer(t.waited)
		}
	}
	t.state = left
	q.dispatch()
	q.tickets--
	if q.tickets == 0 && q.onEmpty != nil {
		q.onEmpty()
	}
}

// wasAdmittedTooLate reports whether the client has given up a running request that spent much of its time in the queue. An
// overload can last without anybody leaving the queue itself, if each request gets its slot just before its time is up.
func (t *Ticket) wasAdmittedTooLate(ran time.Duration) bool {
	return t.wait != nil && t.waited >= ran/4 && isClosed(t.cancelled) && !t.work.HasCompleteResponse()
}

func (t *Ticket) isTiedTo(s *server) bool { return t.tied && t.chosen == s }

func (t *Ticket) locked(f func()) {
	t.queue.all.mu.Lock()
	defer t.queue.all.mu.Unlock()
	f()
}
