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

// stream is the body of an answer whose server can still fail.
//
// A request can wait in an engine for longer than its headers may be held. If the engine fails meanwhile, the client has a
// status, but no event yet, so the events of another server can follow.
type stream struct {
	io.ReadCloser
	ctx   context.Context
	call  *responsewatch.Call
	lease *assignment
	// pending is nil unless the request can still move. It has its own reader of the body then.
	pending *round
	// ended says that the quarantine has been told how the answer has ended.
	ended bool
}

func (d *round) follow(l *assignment, answer io.ReadCloser) io.ReadCloser {
	s := &stream{ReadCloser: answer, ctx: d.message.Context(), call: d.request.Call, lease: l}
	d.request.Call.Quarantine.Identify()
	// A failure can come together with the first token. A list then ends its other parts before it reads this part.
	if s.call.Failure != nil {
		s.end(nil)
	}
	if !d.rules.AfterHeaders(d.sender.isPaired(), d.content) || !l.answer.Pending() {
		d.doubts.BlameExcept(l.Health)
		return s
	}
	s.pending = new(*d)
	s.pending.content = d.content.Clone()
	d.request.Call.Begun = false // An opening stays held, so the headers have to go out alone.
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

// awaitStart waits for the next bytes of a pending stream, and moves the request if they are a failure.
func (s *stream) awaitStart() {
	d, l := s.pending, s.lease
	err := l.answer.Await()
	if err == nil && l.answer.Pending() {
		return // It is a keep-alive.
	}
	defer s.stopPending()
	e := endingOfStart(l, s.call.Failure, err)
	d.noteEffects(e)
	switch {
	case s.ctx.Err() != nil:
		return
	case e == resend.Responded && d.mayBeRefusedByVersion(result{lease: l}):
		e = resend.Refused
	case e == resend.Responded:
		d.doubts.BlameExcept(l.Health)
		return
	case err != nil:
		l.noteError(l.answer.Context(), d.content, err)
	}
	s.ended = true
	goesOn := d.handleFailure(result{lease: l, err: err}, e)
	if !goesOn {
		return
	}
	_ = s.ReadCloser.Close() // Nobody reads it.
	d.request.Informational = nil
	s.ReadCloser = s.continueWith(d.run(0))
}

func endingOfStart(l *assignment, failure *inference.Failure, err error) resend.Ending {
	switch {
	case err != nil:
		return endingOfError(err)
	case failure == nil, failure.ByClient(), l.answer.HasOutput():
		return resend.Responded
	}
	return cmp.Or(l.reported, endingOfStatus(failure.Status))
}

// continueWith returns the events of the next server, or a body that ends with its failure.
func (s *stream) continueWith(r *http.Response, err error) io.ReadCloser {
	if err == nil && r.StatusCode/100 == 2 && sse.Is(r.Header) {
		return r.Body
	}
	failure := &inference.Failure{Status: http.StatusBadGateway, Code: "no_event", Message: responsewatch.ErrNoEvent.Error()}
	if err == nil {
		var text string
		text, r = responsewatch.Refusal(r)
		_ = r.Body.Close() // Nobody reads the rest.
		if r.StatusCode >= http.StatusBadRequest {
			failure = inference.ReadError(r.StatusCode, text)
		}
	}
	s.call.Failure = failure
	return failedStream{&responsewatch.StreamError{Failure: *failure}}
}

// failedStream is a body that has nothing but an error.
type failedStream struct{ err error }

func (s failedStream) Read([]byte) (int, error) { return 0, s.err }

func (failedStream) Close() error { return nil }

// end tells the quarantine how the answer has ended. err is the error of the last read.
func (s *stream) end(err error) {
	s.ended = true
	switch failure := s.call.Failure; {
	case s.ctx.Err() != nil:
		reportAbandoned(s.call, result{lease: s.lease})
	case failure != nil && !failure.ByClient() && !failure.Full():
		s.reportToQuarantine(failure.EngineEnded() || s.lease.reported == resend.Dead)
	case s.call.AbortStatus() == responsewatch.AbortedByServer:
		s.reportToQuarantine(false)
	case s.call.FailureStatus() != 0:
	case errors.Is(err, io.EOF):
		s.call.Quarantine.Succeeded()
	default:
		s.reportToQuarantine(false)
	}
}

func (s *stream) reportToQuarantine(saysDead bool) {
	tracked := &s.call.Quarantine
	tracked.Failed(s.lease.call.AsFailure(requestquarantine.Failure{ReportedCrash: saysDead, WasCut: true}, tracked.IsolationState())...)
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
		reportAbandoned(s.call, result{lease: s.lease})
	}
	s.stopPending()
	return s.ReadCloser.Close()
}
