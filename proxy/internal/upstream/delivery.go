package upstream

import (
	"cmp"
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
)

const (
	// maxDetours limits the further servers that get a request that one has refused, as all servers of an overloaded model may.
	maxDetours = 2
	// maxFailures is the number of servers that may fail in a way that the request can have caused.
	maxFailures = 2
)

// delivery takes a request from server to server, until one answers it or it may go no further.
type delivery struct {
	attempts *Attempts
	sender   sender
	request  *http.Request
	// content is the body of the request, or nil.
	content *body.Body
	// call is nil unless the request is one to a model.
	call   *engine.Call
	repeat repetition

	detours, failures int
}

func (d *delivery) run() (*http.Response, error) {
	var noConnection error
	for {
		if err := d.checkQuarantine(); err != nil {
			return nil, err
		}
		l, err := d.attempts.leaseNext(d.sender)
		if err != nil {
			return nil, cmp.Or(noConnection, err)
		}
		r := d.attempt(l)
		switch e := r.ending(); {
		case d.request.Context().Err() != nil, d.content.Err() != nil:
			return r.response, r.err
		case e == answered:
			return d.deliver(r), nil
		case e == unsent && d.content.Repeatable():
			noConnection = errors.Join(ErrNoServer, r.err)
		default:
			d.noteFailure(r, e)
			movesOn := d.takeDetour(r.lease, e)
			if !movesOn {
				return r.response, r.err
			}
			if r.err == nil {
				_ = r.response.Body.Close() // Nobody reads it.
			}
		}
	}
}

// attempt makes one attempt, under an ID of its own.
func (d *delivery) attempt(l *lease) result {
	sent := d.attempts.withUniqueID(d.request)
	r := d.sender.attempt(sent, d.content, l, d.repeat.harmless)
	if r.err == nil && sent != d.request {
		restoreID(r.response, sent, d.request)
	}
	return r
}

// takeDetour reports whether another server gets the request after an ending at the server of a lease.
func (d *delivery) takeDetour(l *lease, e ending) bool {
	if e.mayBeCausedByRequest() {
		d.failures++
	}
	withinLimits := d.detours < maxDetours && d.failures < maxFailures
	mayRepeat := d.repeat.allows(e, l.cluster.role) && d.content.Repeatable()
	if withinLimits && mayRepeat && d.sender.hasAlternative() {
		d.detours++
		return true
	}
	d.attempts.suspects.judgeWithoutAnswer(d.client())
	return false
}

func (d *delivery) client() string {
	if d.call == nil {
		return ""
	}
	return d.call.Client
}

// runsEngine reports whether the request reaches an engine, and so can end it.
func (d *delivery) runsEngine() bool { return d.repeat.model && d.call != nil && d.call.AwaitsEngine() }

// noteFailure keeps what later attempts need to know of a failed one.
func (d *delivery) noteFailure(r result, e ending) {
	if d.repeat.model && e.isUnexplained() {
		d.attempts.suspects.add(r.lease)
	}
	d.reportToQuarantine(r, e)
}

// deliver returns the response of the server that has answered.
func (d *delivery) deliver(r result) *http.Response {
	succeeds := r.response.StatusCode/100 == 2
	if succeeds && d.runsEngine() && r.response.ContentLength < 0 {
		r.response.Body = d.follow(r.lease, r.response.Body)
		return r.response
	}
	d.attempts.suspects.blameExcept(r.lease)
	if succeeds && d.runsEngine() {
		d.call.Quarantine.Succeeded()
	}
	return r.response
}
