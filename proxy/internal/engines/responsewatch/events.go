package responsewatch

import (
	"bytes"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/pythonjson"
	"github.com/gangway-serving/gangway/proxy/internal/transport/smallstack"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// inspect examines the next bytes of the response for output, failures and aborts. last is true if no more bytes
// follow.
func (a *Response) inspect(p []byte, last bool) {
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

// inspectOnBorrowedStack runs inspect on another goroutine's stack. It is used for a stream's first events, if they
// arrive after the response headers were passed on. Unlike later tokens, these events are parsed, and parsing them on
// the stream's goroutine would double the size of its stack.
func (a *Response) inspectOnBorrowedStack(p []byte, last bool) {
	smallstack.Borrow(func() { a.inspect(p, last) })
}

// start checks whether the first bytes of a stream are really server-sent events. It returns true if they are a bare
// JSON error instead. Custom servers sometimes use the content type of an event stream for such an error, for plain
// text or for JSON lines.
func (a *Response) start(p []byte) (failed bool) {
	p = sse.TrimStart(p)
	a.started = len(p) > 0
	if sse.CanBegin(p) {
		return false
	}
	failed = pythonjson.Valid(p) && a.note("", p) == inference.Failed
	a.events, a.awaitsFirstEvent, a.mustForward = false, false, true
	a.clock.set(nil)
	return failed
}

// maxPing is an upper bound for the size in bytes of a keep-alive event.
const maxPing = 100

// onlyTokens reports whether p consists of complete events with ordinary output, which do not need to be parsed. That
// is true for nearly every read of a stream.
func (a *Response) onlyTokens(p []byte) bool {
	whole := len(a.splitter.Rest()) == 0 && bytes.HasSuffix(p, []byte("\n\n"))
	isGenerating := a.output && a.call.Failure == nil
	mayBeKeepAlive := len(p) <= maxPing || p[0] == ':'
	return isGenerating && whole && !mayBeKeepAlive && !inference.MayFail(p) && !a.call.MayShowAbort(p) && !a.mayShowCut(p)
}

// split processes the events that p completes, and reports whether any of them contains output.
func (a *Response) split(p []byte, last bool) (output bool) {
	each := func(e sse.Event) error {
		output = a.onlyTokens(e) || a.event(e) == inference.Output || output
		return nil
	}
	tooLarge := a.splitter.Split(p, each) != nil
	// The last event can lack its blank line, and so can a keep-alive comment.
	rest := a.splitter.Rest()
	isLastEvent := last && pythonjson.Valid(sse.Event(rest).Data())
	if tooLarge || isLastEvent || sse.OnlyComments(rest) {
		_ = each(rest)
		a.splitter = sse.Splitter{}
	}
	return output
}

func (a *Response) event(e sse.Event) inference.EventKind {
	if old := e.Field("error"); old != nil { // Older versions of llama.cpp report errors in a nonstandard SSE field named error.
		return a.note("error", old)
	}
	return a.note(e.Name(), e.Data())
}

// mayBeClientError reports whether a failure that is labeled as a server error may be caused by a bad request. SGLang
// ends a /v1/responses stream with the code server_error whatever the reason, and turning that into status 500 would
// make clients retry. The result is false if the request has a fallback, so that a possible client error does not keep
// the request from a backend that can serve it.
func (a *Response) mayBeClientError(f *inference.Failure) bool {
	return !a.call.HasFallback && a.call.Stores && a.opened && f.Code == "server_error" && f.Status == http.StatusInternalServerError
}

// note classifies a stream event, and records the output, failure or abort that the event shows.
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
	case a.mustForward:
	case failure != nil && !failure.ByClient() && !a.mayBeClientError(failure):
		a.failure = bytes.Clone(data)
		if !pythonjson.Get(data, "error").Exists() {
			a.failure = c.Dialect.Error(*failure, "")
		}
	case kind == inference.KeepAlive && c.BuffersUntilOutput:
	default:
		// Forward the opening event of a background job immediately, because the client needs the ID in that event to
		// cancel the job.
		a.mustForward = kind != inference.Opening || c.Background
	}
	a.opened = a.opened || kind != inference.KeepAlive
	a.awaitsFirstEvent = a.awaitsFirstEvent && kind == inference.KeepAlive
	a.output = a.output || kind == inference.Output
	return kind
}
