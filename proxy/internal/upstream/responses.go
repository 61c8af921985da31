package upstream

import (
	"errors"
	"io"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// This file handles two peculiarities of the Responses API. The body decides whether a request can be retried, and engines open
// a stream before they run the model, so many failures arrive after status 200.

// readEffects passes the request's side effects to d.rules. It scans the body, so it is called only after a failure or
// during a rollout.
func (d *round) readEffects() {
	if d.rules.NeedsEffects() {
		d.rules.SetEffects(inference.EffectsOf(scanLoaded(d.message, d.content)))
	}
}

// noteEffects prevents a fallback from repeating side effects that the failed server may have caused.
func (d *round) noteEffects(e resend.Ending) {
	if e == resend.Responded || e == resend.Unsent {
		return
	}
	d.readEffects()
	if call := d.request.Call; call != nil && d.rules.MayHaveActed(e) {
		call.MayHaveActed = true
	}
}

// endingOf classifies a result like result.ending, but also recognizes a stream that failed before any output and still
// has status 200. Package responsewatch keeps that status for a response.failed event that might report an invalid
// request. If no other server takes the request, the client gets the stream unchanged.
func (d *round) endingOf(r result) resend.Ending {
	e := r.ending()
	if e != resend.Responded || r.response.StatusCode/100 != 2 || r.assignment.failure == nil || !d.rules.ToModel {
		return e
	}
	d.readEffects()
	if !d.rules.Harmless {
		return e
	}
	return endingOfStart(r.assignment, r.assignment.failure, nil)
}

// asEvidence returns the result and the Ending that the rollout's comparison of versions should see.
//
// When a stream of the Responses API fails, vLLM sends no error event, and closes the connection after
// response.created. A connection that is closed at that point therefore counts as a server error. A crash looks the
// same, but the comparison ignores a server that has crashed. A reset or a timeout keeps the Ending resend.Broken,
// because the network can cause it.
func (d *round) asEvidence(r result, e resend.Ending) (result, resend.Ending) {
	wasClosed := e == resend.Broken && errors.Is(r.err, io.ErrUnexpectedEOF) && r.assignment.response.HasOpened()
	if !wasClosed || !d.request.Call.Stores {
		return r, e
	}
	r.assignment.failure = &inference.Failure{Status: http.StatusBadGateway, Message: r.err.Error()}
	return r, resend.Errored
}
