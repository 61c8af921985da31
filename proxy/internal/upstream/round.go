package upstream

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// round is one Send of a Delivery. It goes from server to server, until a server answers or the rules allow no further server.
type round struct {
	*Delivery
	sender  sender
	message *http.Request
	// content is the body of the message, or nil.
	content *body.Body
	rules   resend.Rules
	comparison
}

// run begins at the server with the ID first, if that is not 0 and as healthy as any.
func (d *round) run(first uint64) (*http.Response, error) {
	var noConnection error
	for {
		l, err := d.admit(first)
		first = 0
		switch {
		case noConnection != nil && errors.Is(err, ErrNoServer):
			return nil, noConnection
		case err != nil:
			return nil, err
		}
		r := d.sendUnderUniqueID(l)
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
		goesOn := d.handleFailure(r, e)
		switch {
		case !goesOn:
			return r.response, r.err
		case e == resend.Unsent:
			noConnection = errors.Join(ErrNoServer, r.err)
		case r.err == nil:
			_ = r.response.Body.Close() // Nobody reads it.
		}
	}
}

func (d *round) beforePick() {
	if await := d.cluster.metrics.twin().BeforePick; await != nil {
		await(d.message, d.request.Ticket.Server())
	}
}

func (d *round) sendUnderUniqueID(l *assignment) result {
	sent := d.withUniqueID(d.message)
	r := d.sender.send(sent, d.content, l, d.rules.Harmless)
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

// runsEngine reports whether the request reaches an engine, and so can end it.
func (d *round) runsEngine() bool {
	call := d.request.Call
	return d.rules.ToModel && call != nil && call.AwaitsEngine()
}

// handleFailure notes a failure for the health of its server and for the quarantine, and reports whether another server gets the
// request.
func (d *round) handleFailure(r result, e resend.Ending) (goesOn bool) {
	d.rules.Note(e)
	d.compareFailure(d.asEvidence(r, e))
	if !e.IsOfOneRank() {
		picker := r.lease.cluster.picker
		d.tried, d.triedPrefill = picker.WithPod(d.tried, r.lease.Record), picker.WithPod(d.triedPrefill, r.lease.Record)
	}
	goesOn = d.rules.ToAnotherServer(e, r.lease.cluster.role, d.content) && (e == resend.Unsent || d.sender.hasAlternative())
	d.reportToQuarantine(r, e)
	if d.rules.ToModel && isUnexplained(e) {
		d.doubts.Add(&r.lease.call)
	}
	if !goesOn {
		d.doubts.AttributeWithoutResponse(d.client())
	}
	return goesOn
}

// deliver returns the response of the server that has answered.
func (d *round) deliver(r result) *http.Response {
	d.compareAnswer(r)
	if d.refusedRank != nil {
		d.judgeRefusedRank(r)
	}
	// An answer with a length is complete at its server. It is followed only if the quarantine needs to know of its end.
	succeeds := d.runsEngine() && r.response.StatusCode/100 == 2
	if succeeds && (r.response.ContentLength < 0 || d.request.Call.Quarantine.AwaitsSuccess()) {
		r.response.Body = d.follow(r.lease, r.response.Body)
	} else {
		d.doubts.BlameExcept(r.lease.Health)
	}
	return r.response
}
