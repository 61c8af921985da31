package load

import (
	"math"
	"slices"
	"time"
)

// An engine begins requests in their order of arrival, so whatever it has got is beyond the reach of the queue. The queue
// therefore gives a server only a window of prompts that the engine has not begun to read. Package concurrency finds the window for
// all data planes together. This file counts what one data plane has in it.
//
// Sizes are the bytes of prompts that are not expected in the server's cache.

// NoPriority is below every priority.
const NoPriority = math.MinInt

// excessReadings is about how many readings it takes to make up for an overfilled window.
const excessReadings = 4

// unreadPrompt is the prompt of work that has had no output yet. The mutex of the Backend guards it.
type unreadPrompt struct {
	size, sequences, priority int
	// at is the server that has got it at the time sent. It is nil when the output of a later prompt has shown that it is read.
	at   *Server
	sent time.Time
	// readBefore is what the engine had read by then.
	readBefore float64
}

// window has the unread prompts of one server.
type window struct {
	// limit is this data plane's part of the window. It is 0 if the server has no window.
	limit int
	// excess makes up for the last prompt, which overfills the limit. Without it, a limit of one and a half prompts would be as good as
	// a limit of two, and the parts of the data planes would have little effect.
	excess int
	// onFull gets a signal whenever the window is full.
	onFull chan<- struct{}

	// prompts has the oldest first. The engine is taken to have begun the first ones, up to the index begun. waitingSize is the
	// size of the others.
	prompts            []*unreadPrompt
	begun, waitingSize int

	// read and waiting are from the last Gauges. waitedUntil is the result of WaitedUntil.
	read        float64
	waiting     int
	waitedUntil time.Time

	// These count from the last call of NoteReading.
	begunSize int
	wasFull   bool
}

// setBegun moves the border between the prompts that the engine has begun and those that wait in it.
func (w *window) setBegun(begun int) {
	waitingSize := 0
	for _, p := range w.prompts[begun:] {
		waitingSize += p.size
	}
	w.begunSize += w.waitingSize - waitingSize
	w.begun, w.waitingSize = begun, waitingSize
}

// fullUpTo returns the highest priority for which the window is full, or NoPriority. The prompts of lower priorities do not count
// against a request, so a chat of a higher priority goes to the engine at once, and waits only for what is there.
func (w *window) fullUpTo() int {
	full := NoPriority
	limit := w.limit - min(w.excess, w.limit/2)
	if limit == 0 || w.waitingSize < limit {
		return full
	}
	for {
		lowest, size := math.MaxInt, 0
		for _, p := range w.prompts[w.begun:] {
			if p.priority > full {
				lowest, size = min(lowest, p.priority), size+p.size
			}
		}
		if size < limit {
			return full
		}
		full = lowest
	}
}

// publishWindow must follow each change of a server's window.
func (s *Server) publishWindow() {
	full := s.window.fullUpTo()
	s.published.fullUpTo.Store(int64(full))
	if full == NoPriority {
		return
	}
	s.window.wasFull = true
	select {
	case s.window.onFull <- struct{}{}:
	default:
	}
}

// FullUpTo returns the highest priority for which the server has enough prompts to read, or NoPriority.
func (s *Server) FullUpTo() int { return int(s.published.fullUpTo.Load()) }

// SetWindow gives a server its window for all data planes together, or with 0 takes the window away. Each time that this data
// plane's part is full, onFull gets a signal if it has room for one.
func (b *Backend) SetWindow(s *Server, size int, onFull chan<- struct{}) {
	b.mu.Lock()
	defer b.mu.Unlock()
	s.window.limit, s.window.onFull = int(math.Ceil(b.partOfWindows()*float64(size))), onFull
	s.publishWindow()
}

// WindowOf returns this data plane's part of a server's window, or 0 if the server has no window.
func (b *Backend) WindowOf(s *Server) int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return s.window.limit
}

// Progress is what has happened in a window since the last reading of its engine.
type Progress struct {
	// Begun is the size of the prompts that the engine has begun. It is an estimate for all data planes, from the own prompts.
	Begun float64
	// WasFull says that the window was full at some time. HasQueuedRequests says that requests also wait in the queue.
	WasFull, HasQueuedRequests bool
}

// Gauges are what an engine shows of its prompts.
type Gauges struct {
	// Waiting is the number of sequences that it has not begun, among those that were sent until CountedUntil.
	Waiting      int
	CountedUntil time.Time
	// Read is about the size of all prompts that it has ever read.
	Read float64
}

// countBegun returns how many of the prompts the engine has begun. An answer without a stream shows nothing until its end, so only
// the gauges can tell.
//
// The sequences that wait are the newest. So a prompt is begun when as many sequences as wait have been sent after it. Of those, a
// data plane knows its own. The other data planes have sent about equal parts of what the engine has read meanwhile.
func (w *window) countBegun(g Gauges, partOfOthers float64) int {
	size, sequences := 0, 0
	for _, p := range w.prompts {
		size, sequences = size+p.size, sequences+p.sequences
	}
	ownLater := 0
	for i, p := range slices.Backward(w.prompts) {
		if p.sent.After(g.CountedUntil) {
			continue
		}
		othersLater := partOfOthers * max(0, g.Read-p.readBefore) * float64(sequences) / float64(size)
		if float64(ownLater)+othersLater >= float64(g.Waiting) {
			return i + 1
		}
		ownLater += p.sequences
	}
	return 0
}

// NoteReading takes the gauges of a server's engine.
func (b *Backend) NoteReading(s *Server, g Gauges) Progress {
	b.mu.Lock()
	defer b.mu.Unlock()
	w, part := &s.window, b.partOfWindows()
	if g.Waiting > 0 || w.waiting > 0 {
		w.waitedUntil = time.Now()
	}
	w.read, w.waiting = g.Read, g.Waiting
	w.excess = min(max(0, w.excess+(w.waitingSize-w.limit)/excessReadings), w.limit/2)
	w.setBegun(w.countBegun(g, 1-1/float64(b.activePlanes())))
	progress := Progress{Begun: float64(w.begunSize) / part, WasFull: w.wasFull, HasQueuedRequests: w.wasFull && b.main().requests.waiting.value > 0}
	w.begunSize, w.wasFull = 0, false
	s.publishWindow()
	return progress
}

// WaitedUntil returns the latest time up to which the readings show that sequences may have waited in a server's engine. It is
// zero if no reading has shown any.
func (b *Backend) WaitedUntil(s *Server) time.Time {
	b.mu.Lock()
	defer b.mu.Unlock()
	return s.window.waitedUntil
}

// AddUnread puts the prompt of work that has just got its slots into the window of a server. The prompt stays there until the
// first output, and moves with the calls of the work.
func (w *Work) AddUnread(s *Server, size int) {
	w.backend.mu.Lock()
	defer w.backend.mu.Unlock()
	if size > 0 && s.window.limit > 0 {
		p := &unreadPrompt{size: size, sequences: w.weight.Sequences, priority: w.slots.Priority}
		w.unread.Store(p)
		p.moveTo(s)
	}
}

// HandPromptTo lets the call to prefill stand for the unread prompt of a request. The Work can be nil.
func (w *Work) HandPromptTo(prefill *Work) {
	if !w.BelongsTo(prefill.backend) || w.unread.Load() == nil {
		return
	}
	w.backend.mu.Lock()
	defer w.backend.mu.Unlock()
	p := w.unread.Swap(nil)
	prefill.unread.Store(p)
	p.moveTo(prefill.server)
}

// NoteOutput is for each output of the engine, and takes the mutex only for the first. That output shows that the engine has read
// the prompt, and so the earlier prompts too.
func (w *Work) NoteOutput() {
	if w.unread.Load() == nil {
		return
	}
	w.backend.mu.Lock()
	defer w.backend.mu.Unlock()
	p := w.unread.Swap(nil)
	for p != nil && p.at != nil {
		window := &p.at.window
		if window.begun == 0 { // Otherwise a reading has counted the prompt already.
			window.begunSize += window.prompts[0].size
		}
		window.prompts[0].leave()
	}
}

func (w *Work) dropUnread() {
	if p := w.unread.Load(); p != nil {
		w.unread.Store(nil)
		p.leave()
	}
}

// moveTo does nothing for a nil prompt.
func (p *unreadPrompt) moveTo(s *Server) {
	if p == nil || p.at == s {
		return
	}
	p.leave()
	p.at, p.sent, p.readBefore = s, time.Now(), s.window.read
	s.window.prompts = append(s.window.prompts, p)
	s.window.waitingSize += p.size
	s.publishWindow()
}

// leave does not count the prompt as begun, since a prompt also leaves when it is refused or goes to another server.
func (p *unreadPrompt) leave() {
	if p.at == nil {
		return
	}
	w := &p.at.window
	i := slices.Index(w.prompts, p)
	w.prompts = slices.Delete(w.prompts, i, i+1)
	if i < w.begun {
		w.begun--
	} else {
		w.waitingSize -= p.size
	}
	p.at.publishWindow()
	p.at = nil
}
