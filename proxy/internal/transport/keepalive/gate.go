package keepalive

import (
	"sync/atomic"
	"time"
)

// maxUnexplainedSilence is the default timeout of the SDKs of OpenAI and Anthropic. A single request can hang at a server that
// answers all others, and nothing else would end its wait.
const maxUnexplainedSilence = 10 * time.Minute

// Gate lets those who send a request stop its keep-alives, so that the client's own timeout holds again. It is safe for concurrent
// use, and a nil Gate is always open.
type Gate struct {
	// AsksForStream says that the request is known to ask for a stream.
	AsksForStream bool

	// closers counts the calls whose servers seem frozen. A list of prompts or a pair has several calls.
	closers atomic.Int32
	// progress is nil until a server has got the request.
	progress atomic.Pointer[time.Time]
}

// Close stops the keep-alives until Open has been called as often.
func (g *Gate) Close() { g.closers.Add(1) }

// Open takes back one call of Close.
func (g *Gate) Open() { g.closers.Add(-1) }

// NoteProgress says that a server gets the request, or has shown why the request waits. The Gate can be nil.
func (g *Gate) NoteProgress() {
	if g != nil {
		g.progress.Store(new(time.Now()))
	}
}

// IsOpen reports whether a client that has had no event since a time gets keep-alives.
func (g *Gate) IsOpen(silentSince time.Time) bool {
	if g == nil {
		return true
	}
	progress := g.progress.Load()
	hangs := progress != nil && min(time.Since(*progress), time.Since(silentSince)) > maxUnexplainedSilence
	return g.closers.Load() == 0 && !hangs
}
