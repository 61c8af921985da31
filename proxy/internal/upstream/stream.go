package upstream

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// stream is the body of a response whose server can still fail. It reports the outcome to the quarantine, and can retry
// the request.
//
// A request can wait in an engine for longer than the proxy may delay the response headers. If the engine then fails,
// the client has received a status but no event yet, so another server's events can follow.
type stream struct {
	io.ReadCloser
	ctx        context.Context
	call       *responsewatch.Call
	assignment *assignment
	// pending is the round that can still retry the request on another server, or nil. It has its own reader for the
	// request body.
	pending *round
	// ended is true once the outcome of the response has been reported to the quarantine.
	ended bool
}

func (d *round) follow(a *assignment, response io.ReadCloser) io.ReadCloser {
	s := &stream{ReadCloser: response, ctx: d.message.Context(), call: d.request.Call, assignment: a}
	d.request.Call.Quarantine.Identify()
	// A failure can arrive together with the first token. Report it now, because if this request is part of a list of
	// prompts, the list then cancels its other parts before it reads this part.
	if s.call.Failure != nil {
		s.end(nil)
	}
	if !d.rules.AfterHeaders(d.sender.isPaired(), d.content) || !a.response.Pending() {
		d.unattributed.BlameExcept(a.Health)
		return s
	}
	s.pending = new(*d)
	s.pending.content = d.content.Clone()
	d.request.Call.Begun = false // The stream's opening events stay buffered, so the headers have to be sent on their own.
	return s
}

func (s *stream) Read(p []byte) (int, error) {
	if s.pending != nil {
		s.awaitStart()
	}
	n, err := s.ReadCloser.Read(p)
	if !s.ended && (err != nil || s.call.Failure != nil) {
		s.end(err)
	}
	return n, err
}

// awaitStart waits for the next bytes of a stream that can still be retried. If they show a failure, it retries the
// request on another server where the rules allow that.
func (s *stream) awaitStart() {
	d, a := s.pending, s.assignment
	err := a.response.Await()
	if err == nil && a.response.Pending() {
		return // Only a keep-alive has arrived.
	}
	defer s.stopPending()
	e := endingOfStart(a, s.call.Failure, err)
	d.noteEffects(e)
	switch {
	case s.ctx.Err() != nil:
		return
	case e == resend.Responded && d.mayBeRefusedByVersion(result{assignment: a}):
		e = resend.Refused
	case e == resend.Responded:
		d.unattributed.BlameExcept(a.Health)
		return
	case err != nil:
		a.noteError(a.response.Context(), d.content, err)
	}
	s.ended = true
	shouldRetry := d.handleFailure(result{assignment: a, err: err}, e)
	if !shouldRetry {
		return
	}
	_ = s.ReadCloser.Close() // The response is discarded, so the error does not matter.
	d.request.Informational = nil
	s.ReadCloser = s.continueWith(d.run(0))
}

func endingOfStart(a *assignment, failure *inference.Failure, err error) resend.Ending {
	switch {
	case err != nil:
		return endingOfError(err)
	case failure == nil, failure.ByClient(), a.response.HasOutput():
		return resend.Responded
	}
	return cmp.Or(a.reported, endingOfStatus(failure.Status))
}

// continueWith takes the result of a retry and returns the body that continues the stream: the new server's events, or
// a body that returns the retry's failure as an error.
func (s *stream) continueWith(r *http.Response, err error) io.ReadCloser {
	if err == nil && r.StatusCode/100 == 2 && sse.Is(r.Header) {
		return r.Body
	}
	failure := &inference.Failure{Status: http.StatusBadGateway, Code: "no_event", Message: responsewatch.ErrNoEvent.Error()}
	if err == nil {
		var text string
		text, r = responsewatch.Refusal(r)
		_ = r.Body.Close() // The remaining body is discarded, so the error does not matter.
		if r.StatusCode >= http.StatusBadRequest {
			failure = inference.ReadError(r.StatusCode, text)
		}
	}
	s.call.Failure = failure
	return failedStream{&responsewatch.StreamError{Failure: *failure}}
}

// failedStream is a response body whose reads always return err.
type failedStream struct{ err error }

func (s failedStream) Read([]byte) (int, error) { return 0, s.err }

func (failedStream) Close() error { return nil }

// end tells the quarantine how the response ended. err is the error from the last read.
func (s *stream) end(err error) {
	s.ended = true
	switch failure := s.call.Failure; {
	case s.ctx.Err() != nil:
		reportAbandoned(s.call, result{assignment: s.assignment})
	case failure != nil && !failure.ByClient() && !failure.Full():
		s.reportToQuarantine(failure.EngineEnded() || s.assignment.reported == resend.Dead)
	case s.call.AbortStatus() == responsewatch.AbortedByServer:
		s.reportToQuarantine(false)
	case s.call.FailureStatus() != 0:
	case errors.Is(err, io.EOF):
		s.call.Quarantine.Succeeded()
	default:
		s.reportToQuarantine(false)
	}
}

func (s *stream) reportToQuarantine(reportedCrash bool) {
	tracked := &s.call.Quarantine
	tracked.Failed(s.assignment.call.AsFailure(requestquarantine.Failure{ReportedCrash: reportedCrash, WasCut: true}, tracked.IsolationState())...)
}

func (s *stream) stopPending() {
	if s.pending != nil {
		s.pending.content.Close()
		s.pending = nil
	}
}

func (s *stream) Close() error {
	if !s.ended {
		s.ended = true
		reportAbandoned(s.call, result{assignment: s.assignment})
	}
	s.stopPending()
	return s.ReadCloser.Close()
}
