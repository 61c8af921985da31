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

// ErrNoEvent says that a stream has ended before it began.
var ErrNoEvent = errors.New("the stream ended before its first event")

// StreamError is the error of a body whose stream the data plane has ended itself. The client gets the Failure as an error event.
type StreamError struct{ Failure inference.Failure }

func (e *StreamError) Error() string { return e.Failure.Message }

// Interruption is the cause with which the data plane ends a call that says nothing about the health of its server.
type Interruption struct {
	// Failure ends a stream that has begun. It is nil if nobody waits for that.
	Failure *inference.Failure
}

func (*Interruption) Error() string { return "the proxy canceled the call" }

func (*Interruption) Unwrap() error { return context.Canceled }

// Interrupted returns the Interruption that has ended a context, or nil.
func Interrupted(ctx context.Context) *Interruption {
	i, _ := errors.AsType[*Interruption](context.Cause(ctx))
	return i
}

// Observer is told what a response shows of its server.
type Observer interface {
	// Worked is called for bytes that the engine has made, unlike those that its API server can send alone.
	Worked()
	// Failed is called for the first event with an error.
	Failed(*inference.Failure)
	// Aborted is called once if the engine has aborted the answer. It reports whether a client may have asked for that.
	Aborted() (byClient bool)
	// Stalled is called if a timeout ends a stream that has begun.
	Stalled()
}

// Response follows what one server answers to a Call. After Follow it is the body of that response.
type Response struct {
	call *Call
	ctx  context.Context
	// observer can be nil.
	observer Observer
	clock    clock
	// first and between are the limits for tokens, or nil.
	first, between *TimeoutError

	source io.ReadCloser
	// ending is the result of each Read once the data plane has ended the stream, or nil.
	ending error
	// events says that the response is a stream that can be read.
	events   bool
	splitter sse.Splitter
	// seen is the number of bytes that were looked at while the headers were held, and have not been read since.
	seen int
	// held has the start of a stream that was looked at before its headers were released, or is nil.
	held *ahead
	// due says that the client is entitled to what is held. failure is the body for an error that came before that.
	due     bool
	failure []byte
	// awaited says that the stream is a failure if it ends now, because it has had no event.
	awaited bool
	// started says that its first bytes have come, opened that an event other than a keep-alive has, and output that its first
	// token has.
	started, opened, output bool
	// aborted says that the engine has aborted it. finder looks for that in an answer without events.
	aborted bool
	finder  inference.AbortFinder
	// hasDied is that of FailIfCut, or nil. isCut says that the next bytes for the client would end an answer that was cut.
	hasDied func() bool
	isCut   bool
}

// Begin is called for each server that gets the request. The caller sends the request that it returns, and passes the result to Follow.
func (c *Call) Begin(r *http.Request, timeouts balancing.Timeouts, o Observer) (*Response, *http.Request) {
	c.Failure, c.Begun = nil, false
	a := &Response{call: c, ctx: r.Context(), observer: o}
	// A timeout would not end work in the background, and take from its client the ID with which to cancel it.
	if timeouts == (balancing.Timeouts{}) || c.Work == inference.NoWork || c.Background {
		return a, r
	}
	// The context ends with that of the request.
	a.ctx, a.clock.cancel = context.WithCancelCause(a.ctx)
	if timeouts.FirstToken > 0 {
		a.first = NoFirstToken(timeouts.FirstToken)
	}
	if timeouts.BetweenTokens > 0 {
		a.between = &TimeoutError{"betweenTokens", timeouts.BetweenTokens}
	}
	// Without a stream, a long answer looks like a server that hangs.
	if c.Streams {
		a.clock.set(a.first)
		a.clock.start()
	}
	return a, r.WithContext(a.ctx)
}

// Follow returns the result that takes the place of r and err. With hold, it waits a moment for a stream to begin.
func (a *Response) Follow(r *http.Response, err error, hold bool) (*http.Response, error) {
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
	a.awaited = a.events && hold && a.call.Known()
	canTimeOut := a.events && a.clock.cancel != nil
	if a.awaited || canTimeOut {
		sse.DropLength(r) // A failure can add an event.
	}
	if a.awaited {
		return a.hold(r)
	}
	r.Body, a.due = a, true
	return r, nil
}

// HasOutput reports whether an event has had output of the engine. The Response can be nil.
func (a *Response) HasOutput() bool { return a != nil && a.output }

// HasOpened reports whether the server has sent a stream event other than a keep-alive. The Response can be nil.
func (a *Response) HasOpened() bool { return a != nil && a.opened }

// IsStream reports whether the server has responded with a stream of events. The Response can be nil.
func (a *Response) IsStream() bool { return a != nil && a.events }

// Context returns that of the request to the server, whose cause is a timeout that has expired.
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
		a.lookOnBorrowedStack(p[seen:n], err != nil)
	} else {
		a.look(p[seen:n], err != nil)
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
	case a.awaited:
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

// end ends the stream with a failure, unless the server has sent an error event before.
func (a *Response) end(f inference.Failure) {
	if a.call.Failure != nil {
		a.endWith(io.EOF)
		return
	}
	a.call.Failure = &f
	a.endWith(&StreamError{f})
}

func (a *Response) endWith(err error) {
	_ = a.source.Close() // Nothing more comes of it.
	a.source, a.ending = http.NoBody, err
	a.clock.set(nil)
}

// Close implements io.Closer.
func (a *Response) Close() error { return a.source.Close() }
