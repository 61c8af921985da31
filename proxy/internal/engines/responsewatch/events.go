package responsewatch

import (
	"bytes"
	"net/http"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/transport/smallstack"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// look reads the next bytes of the response. last says that no others follow.
func (a *Response) look(p []byte, last bool) {
	if a.events && !a.started {
		failed := a.start(p)
		if failed {
			return
		}
	}
	hasOutput := len(p) > 0
	if a.events {
		hasOutput = a.onlyTokens(p) || a.split(p, last)
	} else if a.finder.Find(&a.call.Operation, p) {
		a.noteAbort()
	}
	if !hasOutput {
		return
	}
	if a.events {
		a.clock.set(a.between)
	}
	if a.observer != nil {
		a.observer.Worked()
	}
}

// lookOnBorrowedStack is for first events that come after the headers. Unlike later tokens they are parsed, which would double the
// stack of the stream's goroutine.
func (a *Response) lookOnBorrowedStack(p []byte, last bool) {
	smallstack.Borrow(func() { a.look(p, last) })
}

// start reads the first bytes of a stream, and reports whether they are a bare error. Servers that people write themselves
// also send that, plain text or lines of JSON as a stream of events.
func (a *Response) start(p []byte) (failed bool) {
	p = bytes.TrimLeft(p, "\ufeff \t\r\n")
	a.started = len(p) > 0
	if sse.CanBegin(p) {
		return false
	}
	failed = gjson.ValidBytes(p) && a.note("", p) == inference.Failed
	a.events, a.awaited, a.due = false, false, true
	a.clock.set(nil)
	return failed
}

// maxPing is more than the size of an event that keeps a connection open.
const maxPing = 100

// onlyTokens reports whether a text is whole events that need no closer look. Nearly every read of a stream is.
func (a *Response) onlyTokens(p []byte) bool {
	whole := len(a.splitter.Rest()) == 0 && bytes.HasSuffix(p, []byte("\n\n"))
	isGenerating := a.output && a.call.Failure == nil
	mayBeKeepAlive := len(p) <= maxPing || p[0] == ':'
	return isGenerating && whole && !mayBeKeepAlive && !inference.MayFail(p) && !a.call.MayShowAbort(p) && !a.mayShowCut(p)
}

// split reads the events that p completes, and reports whether one of them is output.
func (a *Response) split(p []byte, last bool) (output bool) {
	each := func(e sse.Event) error {
		output = a.onlyTokens(e) || a.event(e) == inference.Output || output
		return nil
	}
	tooLarge := a.splitter.Split(p, each) != nil
	// The last event can lack its blank line, as can a comment that keeps the connection open.
	rest := a.splitter.Rest()
	isLastEvent := last && gjson.ValidBytes(sse.Event(rest).Data())
	if tooLarge || isLastEvent || sse.OnlyComments(rest) {
		_ = each(rest)
		a.splitter = sse.Splitter{}
	}
	return output
}

func (a *Response) event(e sse.Event) inference.EventKind {
	if old := e.Field("error"); old != nil { // Older versions of llama.cpp have a field of their own.
		return a.note("error", old)
	}
	return a.note(e.Name(), e.Data())
}

// mayBeRefusal reports whether a failure can be that of a bad request, although it is called one of the server. SGLang ends a
// stream of /v1/responses with the code server_error whatever the reason. The status 500 would make clients retry it. That
// doubt must not keep the request from another backend that can answer it.
func (a *Response) mayBeRefusal(f *inference.Failure) bool {
	return !a.call.HasFallback && a.call.Stores && a.opened && f.Code == "server_error" && f.Status == http.StatusInternalServerError
}

// note records what an event shows of the engine.
func (a *Response) note(name string, data []byte) inference.EventKind {
	c := a.call
	if c.Failure != nil {
		return inference.Failed
	}
	kind, failure := c.ReadEvent(name, data)
	if failure == nil && a.isCutBy(data) {
		kind, failure, a.isCut = inference.Failed, new(cutFailure), true
	}
	c.Failure = failure
	if failure != nil && a.observer != nil {
		a.observer.Failed(failure)
	}
	if failure == nil && c.ShowsAbort(data) {
		a.noteAbort()
	}
	switch {
	case a.due:
	case failure != nil && !failure.ByClient() && !a.mayBeRefusal(failure):
		a.failure = bytes.Clone(data)
		if !gjson.GetBytes(data, "error").Exists() {
			a.failure = c.Dialect.Error(*failure, "")
		}
	case kind == inference.KeepAlive && c.BuffersUntilOutput:
	default:
		// The client of a job in the background needs the ID in its opening at once, to be able to cancel it.
		a.due = kind != inference.Opening || c.Background
	}
	a.opened = a.opened || kind != inference.KeepAlive
	a.awaited = a.awaited && kind == inference.KeepAlive
	a.output = a.output || kind == inference.Output
	return kind
}
