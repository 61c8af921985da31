package load

import (
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Work records the load that one request puts on a backend, from its arrival until the engine is done with it. The load
// totals of a Server and a Backend are sums of these records.
//
// The queue records that the work waits for or occupies slots, and each attempt records its call. The work counts at
// its server for as long as it has slots or an open call. The methods can be called from any goroutine.
type Work struct {
	backend *Backend
	weight  Weight

	// waiting is true while the work waits for slots or for a cold start. completed is true if its last call ended with
	// a complete response. The backend's mutex guards these fields and the fields below.
	waiting, completed bool
	// buffered is true if the work counts as open although it has no server yet. bufferedFor is the role that processes
	// its prompt.
	buffered    bool
	bufferedFor demand.Role
	// slots are the queue slots that the work waits for or occupies.
	slots  Slots
	calls  int
	server *Server
	// started is when the work was given its slots, and called is when its last call began.
	started, called time.Time
	// The prompt field holds the last call's Prompt until that call's first output. promptSent is when that call began.
	prompt     Prompt
	promptSent time.Time
	// unread points to the work's prompt while that prompt counts in a server's prompt window, and is nil otherwise.
	// The field can be read without the mutex.
	unread atomic.Pointer[unreadPrompt]
}

// Weight describes how much load a request puts on an engine.
type Weight struct {
	// Sequences is the number of sequences that the request starts in the engine. 0 counts as 1.
	Sequences int
	// LaterSequences is used when a list of prompts is split into parts. It counts the sequences of the parts that
	// follow this one. The autoscaler sees them as waiting.
	LaterSequences int
	// RestrictedTo is the model or adapter name that the request asks for, if only some servers serve that name.
	// Otherwise it is empty.
	RestrictedTo string
}

// maxLaterSequences caps Weight.LaterSequences, which keeps the totals in a load report within the range that the
// control plane accepts.
const maxLaterSequences = 1 << 14

// Slots describes the queue slots that one Work occupies or waits for.
type Slots struct {
	Count, Priority int
	// Unreserved is true if the work may not use the queue's reserved slots.
	Unreserved bool
}

// NewWork returns a Work that does not count as load yet. The Work must not be copied after its first use.
func (b *Backend) NewWork(weight Weight) Work {
	weight.Sequences = max(1, weight.Sequences)
	weight.LaterSequences = min(weight.LaterSequences, maxLaterSequences)
	return Work{backend: b, weight: weight}
}

// BelongsTo reports whether the work is counted in a backend. The Work can be nil.
func (w *Work) BelongsTo(b *Backend) bool { return w != nil && w.backend == b }

// Wait records that the work is waiting for slots or, if slots is zero, for its model to scale up from zero.
func (w *Work) Wait(slots Slots) {
	w.update(func() { w.waiting, w.buffered, w.slots = true, false, slots })
}

// Buffer notes that the work waits in the proxy instead of in an engine of the given role. Load reports count the work
// as if it were in that engine, so buffering does not change autoscaling.
func (w *Work) Buffer(role demand.Role) {
	w.update(func() { w.buffered, w.bufferedFor = true, role })
}

// HoldSlots records that the work has been given slots on s. If s is nil, the slots count on the server of the first
// call.
func (w *Work) HoldSlots(slots Slots, s *Server) {
	w.update(func() { w.waiting, w.slots, w.server, w.started = false, slots, s, time.Now() })
}

// Release undoes Wait, Buffer or HoldSlots for work that has not run.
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

// DropLaterSequences sets Weight.LaterSequences to 0 for this part of a split prompt list, because the next part counts
// those sequences from now on.
func (w *Work) DropLaterSequences() {
	w.update(func() { w.weight.LaterSequences = 0 })
}

// RestrictTo updates Weight.RestrictedTo. It is used if the model names that the servers serve change while the work is
// waiting.
func (w *Work) RestrictTo(name string) {
	w.update(func() { w.weight.RestrictedTo = name })
}

// BeginCall records that the request is being sent to s. The work's slots move to that server, even if it is full.
func (w *Work) BeginCall(s *Server) {
	w.update(func() {
		w.dropPrompt()
		w.unread.Load().moveTo(s)
		w.calls, w.server, w.called = w.calls+1, s, time.Now()
	})
}

// EndCall records the end of the call that BeginCall started. completed is true if the engine returned a complete
// response.
func (w *Work) EndCall(completed bool) {
	w.update(func() {
		w.calls--
		w.completed = completed
		w.backend.roles[w.server.role].finish(w.weight.Sequences)
	})
}

// HasCompleteResponse reports whether the last call ended with a complete response.
func (w *Work) HasCompleteResponse() bool {
	w.backend.mu.Lock()
	defer w.backend.mu.Unlock()
	return w.completed
}

// SequencesAt returns how many sequences this work contributes to the Sequences of s.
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

// update applies a change to the Work. It subtracts the old state from all totals and adds the new state, so that the
// totals cannot drift.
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

// count adds a Work to the backend's totals, or subtracts it if sign is -1.
func (b *Backend) count(w *Work, sign int, now time.Time) {
	sequences, later := sign*w.weight.Sequences, sign*w.weight.LaterSequences
	b.names.count(w, sign, now)
	if w.slots.Count > 0 {
		b.slotDemandOf(w.slots.Priority).slots.add(sign*w.slots.Count, now)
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
