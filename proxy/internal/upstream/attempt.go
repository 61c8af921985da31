package upstream

import (
	"context"
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/http1"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// attempt sends a request to its assigned server, and marks that server as tried. The assignment is released on an
// error, or when the response is closed.
func (d *Delivery) attempt(r *http.Request, content *body.Body, a *assignment, harmless bool) (*http.Response, error) {
	c, call := d.cluster, d.request.Call
	d.tried = append(d.tried, a.Record)
	span := d.request.Span.StartSend(r.Context(), call, a.Address)
	span.SetRole(c.role)
	r = span.Propagate(r)
	d.request.KeepAlives.NoteProgress()
	if call != nil {
		a.call.Expect(call, r, c.role == balancing.Prefill)
		r = d.watchRequest(a, r)
		a.response, r = call.Begin(r, c.settings.Balancing.Timeouts, a)
		a.call.Follow(a.response)
		if a.port.Engine == balancing.VLLM {
			a.response.FailIfCut(a.noteRankCrash)
		}
	}

	response, err := d.sendToRank(r, content, a, harmless)
	if err == nil && d.needsPlain(response) {
		responsewatch.Decompress(response)
	}
	if a.response != nil {
		response, err = a.response.Follow(response, err, c.Model())
		d.watchResponse(a)
	}
	span.Follow(response, err)

	if err != nil {
		a.noteError(r.Context(), content, err)
		a.release()
		return nil, fmt.Errorf("%s: %w", a.Address, err)
	}
	if c.Model() {
		response = a.noteErrorResponse(response)
	}
	followResponse(response, a, content)
	return response, nil
}

// watchRequest lets package health watch the call for a frozen engine if the client is waiting for a stream with
// keep-alives. It returns the request to send.
func (d *Delivery) watchRequest(a *assignment, r *http.Request) *http.Request {
	gate := d.request.KeepAlives
	if gate == nil || !gate.AsksForStream || !a.call.RunsEngine() {
		return r
	}
	if d.request.Call.Background { // Canceling the call would not stop a background job, which the engine keeps running.
		a.call.Watch(gate, nil)
		return r
	}
	ctx, end := context.WithCancelCause(r.Context()) // The request's context eventually cancels ctx, so it does not leak.
	a.call.Watch(gate, end)
	return r.WithContext(ctx)
}

// watchResponse lets package health watch the call for a frozen engine if only the response has revealed that it is a
// stream.
func (d *Delivery) watchResponse(a *assignment) {
	if gate := d.request.KeepAlives; gate != nil && !gate.AsksForStream && a.call.RunsEngine() && a.response.IsStream() {
		a.call.Watch(gate, nil)
	}
}

// needsPlain reports whether the proxy reads the response's body, and therefore needs it uncompressed.
func (d *Delivery) needsPlain(r *http.Response) bool {
	return d.request.Decompress || d.cluster.Model() && d.request.Call.ReadsEvents(r)
}

// sendOrResend sends a request to server s. If the request is harmless (safe to send twice) and the server closes a
// keep-alive connection without responding, sendOrResend resends it once, on a new connection.
func (d *Delivery) sendOrResend(r *http.Request, content *body.Body, s *server, harmless bool) (*http.Response, error) {
	if !harmless {
		return d.sendOnce(r, content, s, http1.Safe)
	}
	response, err := d.sendOnce(r, content, s, http1.Any)
	if !resend.OnNewConnection(err, content) {
		return response, err
	}
	d.cluster.metrics.resends.Inc()
	r = d.withResendID(r)
	response, err = d.sendOnce(r, content, s, http1.None)
	if d.cluster.Model() && endingOfError(err) == resend.Unsent { // The engine has crashed while the request was open, so the request must not count as unsent.
		err = fmt.Errorf("%w, and then: %w", http1.ErrStale, err)
	}
	return response, err
}

func (d *Delivery) sendOnce(r *http.Request, content *body.Body, s *server, reuse http1.Reuse) (*http.Response, error) {
	d.count, d.last, d.lastID = d.count+1, s.Address, s.ID
	return s.port.send(r, content, reuse, d.request.Informational)
}
