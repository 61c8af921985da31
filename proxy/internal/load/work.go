package load

import (
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Work is the record of what one request asks of a backend, from its arrival until the engine is done with it. All numbers of
// a Server and a Backend are sums of these records.
//
// The queue notes that the work waits or holds slots, and each attempt notes its call. The work is at its server for as long
// as it has slots or a call. The methods can be called from any goroutine.
type Work struct {
	backend *Backend
	weight  Weight

	// The mutex of the backend guards the rest.
	waiting, answered bool
	// buffered says that the work counts as open although it has no server yet. bufferedFor is the role that processes its prompt.
	buffered    bool
	bufferedFor demand.Role
	// slots are those that it waits for or holds.
	slots  Slots
	calls  int
	server *Server
	// started is when it got slots, and called when its last call began.
	started, called time.Time
	// prompt is the Prompt of the last call until its first output, and promptSent is when that call began.
	prompt     Prompt
	promptSent time.Time
	// unread is nil unless its prompt counts in the window of a server. It can be read without the mutex.
	unread atomic.Pointer[unreadPrompt]
}

// Weight is how much a request asks of an engine.
type Weight struct {
	// Sequences is the number of sequences that it starts. 0 counts as 1.
	Sequences int
	// LaterSequences is for a part of a list, and counts the sequences of the parts that follow. The autoscaler sees them as waiting.
	LaterSequences int
	// RestrictedTo is the name that it asks for, if only some servers know that name.
	RestrictedTo string
}

// maxLaterSequences keeps the sums in a report within what the control plane accepts.
const maxLaterSequences = 1 << 14

// Slots are the slots that one Work holds or waits for in a queue.
type Slots struct {
	Count, Priority int
	// Unreserved says that the work has no right to the reserve.
	Unreserved bool
}

// NewWork returns a record that counts for nothing yet. It must not be copied after its first use.
func (b *Backend) NewWork(weight Weight) Work {
	weight.Sequences = max(1, weight.Sequences)
	weight.LaterSequences = min(weight.LaterSequences, maxLaterSequences)
	return Work{backend: b, weight: weight}
}

// BelongsTo reports whether the work is counted in a backend. The Work can be nil.
func (w *Work) BelongsTo(b *Backend) bool { return w != nil && w.backend == b }

// Wait notes that the work waits for slots, or without any for its model to wake.
func (w *Work) Wait(slots Slots) {
	w.update(func() { w.waiting, w.buffered, w.slots = true, false, slots })
}

// Buffer notes that the work waits in the proxy instead of in an engine of the given role. Load reports count it as they would
// count it in that engine, so buffering does not change autoscaling.
func (w *Work) Buffer(role demand.Role) {
	w.update(func() { w.buffered, w.bufferedFor = true, role })
}

// HoldSlots notes that the work has got slots. If the server is nil, they are on the server of the first call.
func (w *Work) HoldSlots(slots Slots, s *Server) {
	w.update(func() { w.waiting, w.slots, w.server, w.started = false, slots, s, time.Now() })
}

// Release ends what Wait, Buffer or HoldSlots has begun, if the work has not run.
func (w *Work) Release() {
	w.update(func() { w.waiting, w.buffered, w.slots = false, false, Slots{} })
}

// Finish frees the slots of work that has run.
func (w *Work) Finish() {
	w.update(func() {
		if w.server != nil {
			w.backend.noteFreedSlots(w.server, w.started)
		}
		w.slots = Slots{}
	})
}

// DropLaterSequences is for a part of a list whose next part counts them now.
func (w *Work) DropLaterSequences() {
	w.update(func() { w.weight.LaterSequences = 0 })
}

// RestrictTo changes Weight.RestrictedTo, for work that waits while the names of the servers change.
func (w *Work) RestrictTo(name string) {
	w.update(func() { w.weight.RestrictedTo = name })
}

// BeginCall notes that a server gets the request. The slots move to that server, even if it is full.
func (w *Work) BeginCall(s *Server) {
	w.update(func() {
		w.dropPrompt()
		w.unread.Load().moveTo(s)
		w.calls, w.server, w.called = w.calls+1, s, time.Now()
	})
}

// EndCall ends what BeginCall has begun. answered says that the engine has given a whole answer.
func (w *Work) EndCall(answered bool) {
	w.update(func() {
		w.calls--
		w.answered = answered
		w.backend.roles[w.server.role].finish(w.weight.Sequences)
	})
}

// HasCompleteResponse reports whether the last call has ended with a whole answer.
func (w *Work) HasCompleteResponse() bool {
	w.backend.mu.Lock()
	defer w.backend.mu.Unlock()
	return w.answered
}

// SequencesAt returns what the work adds to the Sequences of a server.
func (w *Work) SequencesAt(s *Server) int {
	w.backend.mu.Lock()
	defer w.backend.mu.Unlock()
	if w.location() != s {
		return 0
	}
	return w.weight.Sequences
}

// location returns the server at which the work counts, or nil.
func (w *Work) location() *Server {
	if w.waiting || w.calls+w.slots.Count == 0 {
		return nil
	}
	return w.server
}

// update changes the record. It takes the old state out of all sums and adds the new one, so no sum can drift.
func (w *Work) update(change func()) {
	b := w.backend
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	from := w.location()
	b.count(w, -1, now)
	change()
	b.count(w, 1, now)
	to := w.location()
	if to == nil {
		w.dropUnread()
	}
	if from != to {
		b.publish(from, now)
	}
	b.publish(to, now)
}

// count adds a record to the sums, or with a sign of -1 takes it out.
func (b *Backend) count(w *Work, sign int, now time.Time) {
	sequences, later := sign*w.weight.Sequences, sign*w.weight.LaterSequences
	b.names.count(w, sign, now)
	if w.slots.Count > 0 {
		b.claimOf(w.slots.Priority).slots.add(sign*w.slots.Count, now)
	}
	if w.waiting {
		b.main().requests.waiting.add(sign, now)
		b.main().sequences.waiting.add(sequences+later, now)
	}
	if w.buffered {
		b.main().open(sign, sequences, now)
		b.main().sequences.waiting.add(later, now)
		if w.bufferedFor != demand.Main {
			b.roles[w.bufferedFor].open(sign, sequences, now)
		}
	}
	if s := w.location(); s != nil {
		b.roles[s.role].open(sign, sequences, now)
		b.main().sequences.waiting.add(later, now)
		b.roles[s.role].calls += sign * w.calls
		s.count(w, sign)
	}
}
