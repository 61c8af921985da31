package upstream

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/http1"
)

// ending is what has become of an attempt before the client has got anything of it.
type ending int

const (
	// answered: the server works on the request, or has refused it as a bad one.
	answered ending = iota
	// unsent: the server has accepted no connection.
	unsent
	// full: the queue of the engine has no room.
	full
	// stopping: the engine says that it takes no more requests.
	stopping
	// dead: the API server says that its engine has died.
	dead
	// maybeDead: it says so in a form that a request can also provoke.
	maybeDead
	// timedOut: no token has come within timeouts.firstToken.
	timedOut
	// notReady: the status is 503. A restarted engine answers so while it loads, and the endpoints show the restart only later.
	notReady
	// errored: the server has reported any other error of its own.
	errored
	// broken: the connection has ended before the answer.
	broken
)

// result is that of one attempt. It has a response or an error.
type result struct {
	// lease is that of the server which has responded or failed.
	lease *lease
	// partner is that of a second server which got the request at the same time, as those of SGLang's pairs do, or nil.
	partner  *lease
	response *http.Response
	err      error
}

func (r result) ending() ending {
	if r.err != nil {
		return endingOfError(r.err)
	}
	switch {
	case r.response.StatusCode/100 == 2: // It has begun, whatever its later events say.
		return answered
	case r.lease.reported != answered:
		return r.lease.reported
	case serverError(r.response):
		return endingOfStatus(r.response.StatusCode)
	}
	return answered
}

func endingOfStatus(status int) ending {
	if status == http.StatusServiceUnavailable {
		return notReady
	}
	return errored
}

func endingOfError(err error) ending {
	if _, noConnection := errors.AsType[*connectError](err); noConnection && !errors.Is(err, http1.ErrStale) {
		return unsent
	}
	if _, noToken := errors.AsType[*engine.TimeoutError](err); noToken {
		return timedOut
	}
	return broken
}

// mayBeCausedByRequest reports whether the next server could fail in the same way, or even die.
func (e ending) mayBeCausedByRequest() bool {
	return e == dead || e == maybeDead || e == errored || e == broken
}

// isUnexplained reports whether only another attempt can show if the server or the request is to blame.
func (e ending) isUnexplained() bool {
	return e == maybeDead || e == notReady || e == errored || e == broken
}

// repetition says when a request may be sent again.
type repetition struct {
	// harmless requests may be repeated although a server may have handled them.
	harmless bool
	// model says that its servers are engines, and known that it is one of their operations.
	model, known bool
}

func (c *Cluster) repetition(r *http.Request, operation *inference.Operation, content *body.Body) repetition {
	var repeat repetition
	switch r.Method {
	case http.MethodGet, http.MethodHead, http.MethodOptions, http.MethodTrace, http.MethodPut, http.MethodDelete:
		repeat.harmless = true
	}
	repeat.model = c.Model()
	if repeat.model && operation != nil {
		repeat.harmless, repeat.known = repeat.harmless || operation.Repeatable, operation.Known()
	}
	if (repeat.harmless || repeat.known) && content != nil && !content.Keep() {
		return repetition{}
	}
	return repeat
}

// allows reports whether another server may get the request after an ending at a server with a role, which can be empty.
func (r repetition) allows(e ending, role string) bool {
	switch e {
	case full, stopping, dead, maybeDead, timedOut: // No result of the request is left, and none will come.
		return r.known || r.harmless
	case notReady, errored, broken:
		return r.model && (r.harmless || role == balancing.Prefill) // Prefill stores nothing.
	}
	return false
}
