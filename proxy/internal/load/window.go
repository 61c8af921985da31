package load

import (
	"math"
	"slices"
	"time"
)

// An engine starts requests in their order of arrival, so the queue cannot reorder the requests that it has already
// sent. The queue therefore limits the prompts that a server has received but not started reading. That limit is the
// server's window. Package concurrency determines the window for all proxy Pods together, and this file tracks one
// proxy Pod's prompts in it.
//
// Sizes are the bytes of prompts that are not expected to be in the server's cache.

// NoPriority is a sentinel that is lower than every request priority.
const NoPriority = math.MinInt

// excessReadings is roughly how many readings of the engine's metrics it takes to compensate for a prompt that has
// overfilled the server's prompt window.
const excessReadings = 4

// unreadPrompt is the prompt of a request that has had no output yet, and so counts in a server's window. The Backend's
// mutex guards it.
type unreadPrompt struct {
	size, sequences, priority int
	// The at field is the server that has the prompt, and the sent field is when that server got it. The at field is
	// nil once the prompt has left the window, for example because a later prompt's output showed that the engine had
	// read this prompt.
	at   *Server
	sent time.Time
	// readBefore is the engine's Gauges.Read at the time when the prompt was sent.
	readBefore float64
}

// window tracks the prompts that this proxy Pod has sent to one server and that have had no output yet. It limits how
// many bytes of them can wait in the engine.
type window struct {
	// limit is this proxy Pod's part of the window, in bytes. It is 0 if the server has no window.
	limit int
	// The excess field is subtracted from the limit field to compensate for the last prompt, which overfills the
	// window. Without it, a limit of one and a half prompts would admit as many prompts as a limit of two. Dividing the
	// window among the proxy Pods would then have little effect.
	excess int
	// onFull gets a non-blocking signal whenever the window is found full.
	onFull chan<- struct{}

	// prompts lists the prompts, oldest first. The engine is assumed to have started prompts[:begun]. waitingSize is
	// the total size of the remaining prompts.
	prompts            []*unreadPrompt
	begun, waitingSize int

	// read and waiting are the values from the engine's latest Gauges. waitedUntil is the last time at which sequences
	// may have been waiting in the engine.
	read        float64
	waiting     int
	waitedUntil time.Time

	// begunSize is the size of the prompts that the engine has started, and wasFull is true if the window has been
	// full. Both cover the time since the last NoteReading.
	begunSize int
	wasFull   bool
}

// setBegun records that the engine has started the first begun prompts, and that the other prompts are still waiting in
// its queue.
func (w *window) setBegun(begun int) {
	waitingSize := 0
	for _, p := range w.prompts[begun:] {
		waitingSize += p.size
	}
	w.begunSize += w.waitingSize - waitingSize
	w.begun, w.waitingSize = begun, waitingSize
}

// fullUpTo returns the highest priority for which the window is full, or NoPriority. Prompts with a lower priority than
// a request do not count when deciding whether the window is full for that request. So a higher-priority chat goes to
// the engine immediately, and waits only for the prompts that are already there.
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

// publishWindow updates the value that FullUpTo returns, and signals onFull if the window is full. It must be called
// after every change of the server's window.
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

// FullUpTo returns the highest priority for which the server already has enough prompts waiting, or NoPriority if its
// prompt window is not full.
func (s *Server) FullUpTo() int { return int(s.published.fullUpTo.Load()) }

// SetWindow sets a server's window: the bytes of prompts that all proxy Pods together may have waiting in its engine. A
// size of 0 removes the limit. Whenever this Pod's share of the window is full, a signal is sent to onFull, unless
// sending would block.
func (b *Backend) SetWindow(s *Server, size int, onFull chan<- struct{}) {
	b.mu.Lock()
	defer b.mu.Unlock()
	s.window.limit, s.window.onFull = int(math.Ceil(b.windowFraction()*float64(size))), onFull
	s.publishWindow()
}

// WindowOf returns this proxy Pod's part of a server's prompt window in bytes, or 0 if the server has no window.
func (b *Backend) WindowOf(s *Server) int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return s.window.limit
}

// Progress describes what has happened in a server's prompt window since the previous reading of its engine's metrics.
type Progress struct {
	// Begun is the size in bytes of the prompts that the engine has started. It covers all proxy Pods, and is
	// extrapolated from this Pod's prompts.
	Begun float64
	// WasFull is true if the window was full at some point. HasQueuedRequests is true if, in addition, requests are
	// waiting in the proxy's queue.
	WasFull, HasQueuedRequests bool
}

// Gauges holds what an engine's metrics show about its progress with prompts.
type Gauges struct {
	// Waiting is the number of sequences that the engine has not started, among the sequences that were sent before
	// CountedUntil.
	Waiting      int
	CountedUntil time.Time
	// Read is the approximate total size of all prompts that the engine has ever processed.
	Read float64
}

// countBegun estimates how many of the window's prompts the engine has started. A non-streaming response shows nothing
// until its end, so only the engine's gauges can tell.
//
// The sequences that wait in the engine are the newest ones. A prompt has therefore started once at least g.Waiting
// sequences were sent after it. This proxy Pod knows how many sequences it has sent since the prompt. To estimate how
// many the other Pods have sent, it assumes that all Pods contributed equally to the prompts that the engine has
// processed in the meantime.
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

// NoteReading updates a server's prompt window from a new reading of its engine's metrics, and returns the progress
// since the previous reading.
func (b *Backend) NoteReading(s *Server, g Gauges) Progress {
	b.mu.Lock()
	defer b.mu.Unlock()
	w, part := &s.window, b.windowFraction()
	if g.Waiting > 0 || w.waiting > 0 {
		w.waitedUntil = time.Now()
	}
	w.read, w.waiting = g.Read, g.Waiting
	w.excess = min(max(0, w.excess+(w.waitingSize-w.limit)/excessReadings), w.limit/2)
	w.setBegun(w.countBegun(g, 1-1/float64(b.activeProxies())))
	progress := Progress{Begun: float64(w.begunSize) / part, WasFull: w.wasFull, HasQueuedRequests: w.wasFull && b.main().requests.waiting.value > 0}
	w.begunSize, w.wasFull = 0, false
	s.publishWindow()
	return progress
}

// WaitedUntil returns the latest time at which, according to its metrics, sequences may have been waiting in a server's
// engine. It is zero if no reading has shown waiting sequences.
func (b *Backend) WaitedUntil(s *Server) time.Time {
	b.mu.Lock()
	defer b.mu.Unlock()
	return s.window.waitedUntil
}

// AddUnread adds the prompt of a request that has just been given slots to a server's prompt window. The prompt counts
// there until the first output, and moves along if the request is sent to another server.
func (w *Work) AddUnread(s *Server, size int) {
	w.backend.mu.Lock()
	defer w.backend.mu.Unlock()
	if size > 0 && s.window.limit > 0 {
		p := &unreadPrompt{size: size, sequences: w.weight.Sequences, priority: w.slots.Priority}
		w.unread.Store(p)
		p.moveTo(s)
	}
}

// HandPromptTo moves the request's unread prompt to the Work of its prefill call, so that the prompt counts in the
// prefill server's window. w can be nil.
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

// NoteOutput removes the request's prompt and all earlier prompts from the server's window, because output shows that
// the engine has read them. It is called for every output, but locks the mutex only for the first.
func (w *Work) NoteOutput() {
	if w.unread.Load() == nil {
		return
	}
	w.backend.mu.Lock()
	defer w.backend.mu.Unlock()
	p := w.unread.Swap(nil)
	for p != nil && p.at != nil {
		window := &p.at.window
		// Count the oldest prompt as started, unless a metrics reading has already done so (window.begun > 0).
		if window.begun == 0 {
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

// moveTo moves the prompt to the end of the window of s. It does nothing if p is nil or is already at s.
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

// leave removes the prompt from the window that tracks its server's unread prompts. It does not count the prompt as
// started, because it is also called when the prompt is rejected or goes to another server.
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
