package upstream

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/http1"
)

// try sends a request to the server of a lease, marks that server as tried, and judges it. The lease ends with the response or
// the error.
func (a *Attempts) try(r *http.Request, content *body.Body, l *lease, harmless bool) (*http.Response, error) {
	c, call := a.cluster, a.Call
	a.tried = append(a.tried, l.state)
	span := a.Span.StartAttempt(r.Context(), call, l.Address)
	span.SetRole(c.role)
	r = span.Propagate(r)
	if call != nil {
		l.awaitsEngine, l.client = c.Model() && call.AwaitsEngine(), call.Client
		l.waits.first = c.waitKindOf(call, r)
		l.attempt, r = call.Begin(r, c.settings.Balancing.Timeouts, l)
	}

	response, err := a.sendUnderOwnName(r, content, l.server, harmless)
	if err == nil && a.needsPlain(response) {
		engine.Decompress(response)
	}
	if l.attempt != nil {
		response, err = l.attempt.Follow(response, err, c.Model())
	}
	span.Follow(response, err)

	if err != nil {
		l.judge(r.Context(), content, err)
		l.release()
		return nil, fmt.Errorf("%s: %w", l.Address, err)
	}
	if c.Model() {
		response = l.noteRefusal(response)
	}
	watch(response, l, content)
	return response, nil
}

// needsPlain reports whether the data plane reads the body of a response.
func (a *Attempts) needsPlain(r *http.Response) bool {
	return a.Decompress || a.cluster.Model() && a.Call.ReadsEvents(r)
}

// sendOrResend sends a harmless request again if the server closes a kept-alive connection without a response. It does so only
// once, because the request may be what has ended the server.
func (a *Attempts) sendOrResend(r *http.Request, content *body.Body, s *server, harmless bool) (*http.Response, error) {
	if !harmless {
		return a.send(r, content, s, http1.Safe)
	}
	response, err := a.send(r, content, s, http1.Any)
	if !errors.Is(err, http1.ErrStale) || !content.Repeatable() {
		return response, err
	}
	a.cluster.metrics.resends.Inc()
	r = a.withResendID(r)
	response, err = a.send(r, content, s, http1.None)
	if a.cluster.Model() && endingOfError(err) == unsent { // The engine has died with the request open.
		err = fmt.Errorf("%w, and then: %w", http1.ErrStale, err)
	}
	return response, err
}
