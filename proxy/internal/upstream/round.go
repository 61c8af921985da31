package upstream

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// round holds the state of one call to Delivery.Send. It tries one server after another, until a server serves the
// request or the retry rules allow no further attempt.
type round struct {
	*Delivery
	sender  sender
	message *http.Request
	// content is the body of the message, or nil.
	content *body.Body
	rules   resend.Rules
	comparison
}

// run makes attempts until a server serves the request or no retry is allowed. If first is not 0, it starts with the
// server that has this ID, provided that no other server is healthier.
func (d *round) run(first uint64) (*http.Response, error) {
	var noConnection error
	for {
		a, err := d.admit(first)
		first = 0
		switch {
		case noConnection != nil && errors.Is(err, ErrNoServer):
			return nil, noConnection
		case err != nil:
			return nil, err
		}
		r := d.sendUnderUniqueID(a)
		e := d.endingOf(r)
		d.noteEffects(e)
		switch {
		case d.message.Context().Err() != nil, d.content.Err() != nil:
			reportAbandoned(d.request.Call, r)
			return r.response, r.err
		case e == resend.Responded && d.mayRefuseRank(r) && resend.WithoutRank(d.refusedRank != nil, d.content):
			first = d.sendAgainWithoutRank(r)
			continue
		case e == resend.Responded && d.mayBeRefusedByVersion(r):
			e = resend.Refused
		case e == resend.Responded:
			return d.deliver(r), nil
		}
		shouldRetry := d.handleFailure(r, e)
		switch {
		case !shouldRetry:
			return r.response, r.err
		case e == resend.Unsent:
			noConnection = errors.Join(ErrNoServer, r.err)
		case r.err == nil:
			_ = r.response.Body.Close() // The response is discarded, so the error does not matter.
		}
	}
}

func (d *round) beforePick() {
	if await := d.cluster.metrics.testHooks().BeforePick; await != nil {
		await(d.message, d.request.Ticket.Server())
	}
}

func (d *round) sendUnderUniqueID(a *assignment) result {
	sent := d.withUniqueID(d.message)
	r := d.sender.send(sent, d.content, a, d.rules.Harmless)
	if r.err == nil && sent != d.message {
		restoreID(r.response, sent, d.message)
	}
	return r
}

func (d *round) client() string {
	if d.request.Call == nil {
		return ""
	}
	return d.request.Call.Client
}

// runsEngine reports whether the request makes an engine run the model, and could therefore crash the engine.
func (d *round) runsEngine() bool {
	call := d.request.Call
	return d.rules.ToModel && call != nil && call.AwaitsEngine()
}

// handleFailure records a failed attempt in the server's health state, in the request quarantine, and in the comparison
// of old and new Pods during a rollout. It reports whether to retry the request on another server.
func (d *round) handleFailure(r result, e resend.Ending) (shouldRetry bool) {
	d.rules.Note(e)
	d.compareFailure(d.asEvidence(r, e))
	if !e.IsOfOneRank() {
		picker := r.assignment.cluster.picker
		d.tried, d.triedPrefill = picker.WithPod(d.tried, r.assignment.Record), picker.WithPod(d.triedPrefill, r.assignment.Record)
	}
	shouldRetry = d.rules.ToAnotherServer(e, r.assignment.cluster.role, d.content) && (e == resend.Unsent || d.sender.hasAlternative())
	d.reportToQuarantine(r, e)
	if d.rules.ToModel && isUnexplained(e) {
		d.unattributed.Add(&r.assignment.call)
	}
	if !shouldRetry {
		d.unattributed.AttributeWithoutResponse(d.client())
	}
	return shouldRetry
}

// deliver records that a server has served the request, and returns the response to pass to the client.
func (d *round) deliver(r result) *http.Response {
	d.compareResponse(r)
	if d.refusedRank != nil {
		d.confirmRefusedRank(r)
	}
	// A response with a Content-Length is already complete on its server. Follow it only if the quarantine needs to
	// know how it ends.
	succeeds := d.runsEngine() && r.response.StatusCode/100 == 2
	if succeeds && (r.response.ContentLength < 0 || d.request.Call.Quarantine.AwaitsSuccess()) {
		r.response.Body = d.follow(r.assignment, r.response.Body)
	} else {
		d.unattributed.BlameExcept(r.assignment.Health)
	}
	return r.response
}
