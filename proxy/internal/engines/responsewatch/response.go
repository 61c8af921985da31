package responsewatch

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// ErrNoEvent is returned if a stream ends before its first event.
var ErrNoEvent = errors.New("the stream ended before its first event")

// StreamError is the error that a response body returns when the proxy itself has ended the stream. The client gets the
// Failure as an error event.
type StreamError struct{ Failure inference.Failure }

func (e *StreamError) Error() string { return e.Failure.Message }

// Interruption is the context cause with which the proxy cancels a call for a reason that is unrelated to the server's
// health.
type Interruption struct {
	// Failure is the error with which to end a stream that has begun. It is nil if no client is waiting for that
	// stream.
	Failure *inference.Failure
}

func (*Interruption) Error() string { return "the proxy canceled the call" }

func (*Interruption) Unwrap() error { return context.Canceled }

// Interrupted returns the Interruption that canceled ctx, or nil.
func Interrupted(ctx context.Context) *Interruption {
	i, _ := errors.AsType[*Interruption](context.Cause(ctx))
	return i
}

// Observer receives the signals about a server's health that its response contains.
type Observer interface {
	// Worked is called when bytes arrive that the engine has generated, as opposed to bytes that its HTTP server can
	// send by itself.
	Worked()
	// Failed is called for the first event that reports an error.
	Failed(*inference.Failure)
	// Aborted is called once if the engine aborts the response. It reports whether a client may have requested the
	// abort.
	Aborted() (byClient bool)
	// Stalled is called if a timeout ends a stream that has begun.
	Stalled()
}

// Response inspects one server's response to a Call for output, failures and timeouts. Follow installs it as the body
// of that HTTP response.
type Response struct {
	call *Call
	ctx  context.Context
	// observer receives the health signals from the response. It can be nil.
	observer Observer
	clock    clock
	// first is the first-token timeout, and between is the timeout between tokens. Each is nil if it is not set.
	first, between *TimeoutError

	source io.ReadCloser
	// ending is the error that every Read returns once the proxy has ended the stream. It is nil until then.
	ending error
	// events is true if the response is a stream of server-sent events that the proxy can parse.
	events   bool
	splitter sse.Splitter
	// seen is the number of buffered bytes that were already inspected, but that Read has not returned yet.
	seen int
	// readAhead buffers the start of a stream that was inspected before its headers were released. It is nil if the
	// headers were not delayed.
	readAhead *readAheadBody
	// mustForward is true once the buffered bytes must go to the client. failure is the body of the error response, if
	// an error arrived before that.
	mustForward bool
	failure     []byte
	// awaitsFirstEvent is true while the stream has had no event other than keep-alives, so that ending now would be a
	// failure.
	awaitsFirstEvent bool
	// These fields track a stream's progress. The started field is true once the first bytes have arrived. The opened
	// field is true after the first event other than a keep-alive. The output field is true after the first token.
	started, opened, output bool
	// aborted is true if the engine has aborted the response. finder detects an abort in a non-streaming response.
	aborted bool
	finder  inference.AbortFinder
	// hasCrashed is the callback that was passed to FailIfCut, or nil. isCut is true if the next bytes would end a
	// truncated response as if it were complete.
	hasCrashed func() bool
	isCut      bool
}

// Begin prepares to inspect one server's response, and is called for each server that gets the request. The caller
// sends the returned request, and passes the result to Follow.
func (c *Call) Begin(r *http.Request, timeouts balancing.Timeouts, o Observer) (*Response, *http.Request) {
	c.Failure, c.Begun = nil, false
	a := &Response{call: c, ctx: r.Context(), observer: o}
	// Background jobs get no timeouts. A timeout would not stop the job, and the client would lose the ID that it needs
	// to cancel the job.
	if timeouts == (balancing.Timeouts{}) || c.Work == inference.NoWork || c.Background {
		return a, r
	}
	// This context ends with the request's context, so it does not have to be canceled.
	a.ctx, a.clock.cancel = context.WithCancelCause(a.ctx)
	if timeouts.FirstToken > 0 {
		a.first = NoFirstToken(timeouts.FirstToken)
	}
	if timeouts.BetweenTokens > 0 {
		a.between = &TimeoutError{"betweenTokens", timeouts.BetweenTokens}
	}
	// Start the first-token timeout only for streams. Without streaming, a long response is indistinguishable from a
	// hung server.
	if c.Streams {
		a.clock.set(a.first)
		a.clock.start()
	}
	return a, r.WithContext(a.ctx)
}

// Follow takes the result of sending the request, and returns the response and error that the caller must use instead.
// If delayHeaders is true, Follow waits for a stream to begin, so that an early failure can become an error response.
func (a *Response) Follow(r *http.Response, err error, delayHeaders bool) (*http.Response, error) {
	a.clock.stop()
	if err != nil {
		return nil, cmp.Or(context.Cause(a.ctx), err)
	}
	if r.StatusCode/100 != 2 || a.call.Work == inference.NoWork {
		return r, nil
	}
	a.source, a.events = r.Body, sse.Is(r.Header)
	if err := a.readWhole(r); err != nil {
		return nil, cmp.Or(context.Cause(a.ctx), err)
	}
	if r.StatusCode/100 != 2 {
		return r, nil
	}
	switch {
	case !a.events:
		a.clock.set(nil)
	case a.clock.limit == nil:
		a.clock.set(a.first)
	}
	a.awaitsFirstEvent = a.events && delayHeaders && a.call.Known()
	canTimeOut := a.events && a.clock.cancel != nil
	if a.awaitsFirstEvent || canTimeOut {
		sse.DropLength(r) // Drop Content-Length, because the proxy may append an error event.
	}
	if a.awaitsFirstEvent {
		return a.bufferUntilOutput(r)
	}
	r.Body, a.mustForward = a, true
	return r, nil
}

// HasOutput reports whether a stream event has contained output from the engine. The Response can be nil.
func (a *Response) HasOutput() bool { return a != nil && a.output }

// HasOpened reports whether the server has sent a stream event other than a keep-alive. The Response can be nil.
func (a *Response) HasOpened() bool { return a != nil && a.opened }

// IsStream reports whether the server has responded with a stream of events. The Response can be nil.
func (a *Response) IsStream() bool { return a != nil && a.events }

// Context returns the context of the request to the server. If a token timeout expires, that timeout is the context's
// cause.
func (a *Response) Context() context.Context { return a.ctx }

func (a *Response) Read(p []byte) (int, error) {
	if a.ending != nil {
		return 0, a.ending
	}
	a.clock.start()
	n, err := a.source.Read(p)
	a.clock.stop()
	seen := min(n, a.seen)
	a.seen -= seen
	if isBeforeOutput := a.events && !a.output && n > seen; isBeforeOutput {
		a.inspectOnBorrowedStack(p[seen:n], err != nil)
	} else {
		a.inspect(p[seen:n], err != nil)
	}
	switch {
	case a.isCut:
		a.endWith(&StreamError{cutFailure})
		return 0, a.ending
	case err == nil:
	case !errors.Is(err, io.EOF):
		if timeout, expired := errors.AsType[*TimeoutError](cmp.Or(context.Cause(a.ctx), err)); expired {
			a.stall(timeout)
			return n, nil
		}
		if i := Interrupted(a.ctx); i != nil && i.Failure != nil && a.events {
			a.end(*i.Failure)
			return n, nil
		}
	case a.awaitsFirstEvent:
		a.end(inference.Failure{Status: http.StatusBadGateway, Code: "no_event", Message: ErrNoEvent.Error()})
		if a.observer != nil {
			a.observer.Failed(a.call.Failure)
		}
		return n, nil
	}
	return n, err
}

func (a *Response) stall(timeout *TimeoutError) {
	if a.observer != nil {
		a.observer.Stalled()
	}
	a.end(inference.Failure{Status: http.StatusGatewayTimeout, Code: timeout.field + "_timeout", Message: timeout.Error()})
}

// end ends the stream with the failure f. If the server has already sent an error event, the stream ends with io.EOF
// instead.
func (a *Response) end(f inference.Failure) {
	if a.call.Failure != nil {
		a.endWith(io.EOF)
		return
	}
	a.call.Failure = &f
	a.endWith(&StreamError{f})
}

func (a *Response) endWith(err error) {
	_ = a.source.Close() // Nothing more is read from the server.
	a.source, a.ending = http.NoBody, err
	a.clock.set(nil)
}

// Close closes the body of the server's response.
func (a *Response) Close() error { return a.source.Close() }
