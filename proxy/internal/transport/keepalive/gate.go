package keepalive

import (
	"sync/atomic"
	"time"
)

// maxUnexplainedSilence is how long keep-alives continue for a request that shows no progress. It equals the default
// timeout of the OpenAI and Anthropic SDKs. A single request can hang on a server that serves all others, and nothing
// else would end its wait.
const maxUnexplainedSilence = 10 * time.Minute

// Gate lets the code that forwards a request pause its keep-alives, so that the client's own timeout applies again. It
// is safe for concurrent use, and a nil Gate is always open.
type Gate struct {
	// AsksForStream is true if the request is known to ask for a streamed response.
	AsksForStream bool

	// closers counts the upstream calls whose servers seem frozen. A request makes several calls if it has a list of
	// prompts or goes to a prefill-decode pair.
	closers atomic.Int32
	// progress is the time of the last call to NoteProgress. It is nil until the request is sent to a server.
	progress atomic.Pointer[time.Time]
	// isStuck is the condition of the current CloseWhile call, or nil.
	isStuck atomic.Pointer[func() bool]
}

// Close pauses the keep-alives until each call to Close has been matched by a call to Open.
func (g *Gate) Close() { g.closers.Add(1) }

// Open undoes one call to Close.
func (g *Gate) Open() { g.closers.Add(-1) }

// CloseWhile pauses the keep-alives whenever isStuck returns true, until done is called. It is meant for a request that
// waits in a queue, and so has no upstream call that could close the Gate. It does nothing if g is nil.
func (g *Gate) CloseWhile(isStuck func() bool) (done func()) {
	if g == nil {
		return func() {}
	}
	condition := new(isStuck)
	g.isStuck.Store(condition)
	return func() { g.isStuck.CompareAndSwap(condition, nil) }
}

// NoteProgress records that the request is being sent to a server, or that its wait is explained because the engine is
// busy with other work. It does nothing if g is nil.
func (g *Gate) NoteProgress() {
	if g != nil {
		g.progress.Store(new(time.Now()))
	}
}

// IsOpen reports whether keep-alives may be sent to a client that has received no event since silentSince.
func (g *Gate) IsOpen(silentSince time.Time) bool {
	if g == nil {
		return true
	}
	if isStuck := g.isStuck.Load(); isStuck != nil && (*isStuck)() {
		return false
	}
	progress := g.progress.Load()
	hangs := progress != nil && min(time.Since(*progress), time.Since(silentSince)) > maxUnexplainedSilence
	return g.closers.Load() == 0 && !hangs
}
