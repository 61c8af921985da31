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

// try sends a request to the server of a lease, and marks that server as tried. The lease ends with the response or
// the error.
func (d *Delivery) try(r *http.Request, content *body.Body, l *assignment, harmless bool) (*http.Response, error) {
	c, call := d.cluster, d.request.Call
	d.tried = append(d.tried, l.Record)
	span := d.request.Span.StartSend(r.Context(), call, l.Address)
	span.SetRole(c.role)
	r = span.Propagate(r)
	d.request.KeepAlives.NoteProgress()
	if call != nil {
		l.call.Expect(call, r, c.role == balancing.Prefill)
		r = d.watchRequest(l, r)
		l.answer, r = call.Begin(r, c.settings.Balancing.Timeouts, l)
		l.call.Follow(l.answer)
		if l.port.Engine == balancing.VLLM {
			l.answer.FailIfCut(l.noteDeathOfRank)
		}
	}

	response, err := d.sendToRank(r, content, l, harmless)
	if err == nil && d.needsPlain(response) {
		responsewatch.Decompress(response)
	}
	if l.answer != nil {
		response, err = l.answer.Follow(response, err, c.Model())
		d.watchResponse(l)
	}
	span.Follow(response, err)

	if err != nil {
		l.noteError(r.Context(), content, err)
		l.release()
		return nil, fmt.Errorf("%s: %w", l.Address, err)
	}
	if c.Model() {
		response = l.noteRefusal(response)
	}
	followResponse(response, l, content)
	return response, nil
}

// watchRequest lets package health watch a call whose client waits for a stream with keep-alives. It returns the request to send.
func (d *Delivery) watchRequest(l *assignment, r *http.Request) *http.Request {
	gate := d.request.KeepAlives
	if gate == nil || !gate.AsksForStream || !l.call.RunsEngine() {
		return r
	}
	if d.request.Call.Background { // The engine keeps such a job without its call.
		l.call.Watch(gate, nil)
		return r
	}
	ctx, end := context.WithCancelCause(r.Context()) // It ends with the context of the request.
	l.call.Watch(gate, end)
	return r.WithContext(ctx)
}

// watchResponse is for a request that has turned out to be a stream only with its response.
func (d *Delivery) watchResponse(l *assignment) {
	if gate := d.request.KeepAlives; gate != nil && !gate.AsksForStream && l.call.RunsEngine() && l.answer.IsStream() {
		l.call.Watch(gate, nil)
	}
}

// needsPlain reports whether the data plane reads the body of a response.
func (d *Delivery) needsPlain(r *http.Response) bool {
	return d.request.Decompress || d.cluster.Model() && d.request.Call.ReadsEvents(r)
}

// sendOrResend sends a harmless request again if the server closes a kept-alive connection without a response.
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
	if d.cluster.Model() && endingOfError(err) == resend.Unsent { // The engine has died with the request open.
		err = fmt.Errorf("%w, and then: %w", http1.ErrStale, err)
	}
	return response, err
}

func (d *Delivery) sendOnce(r *http.Request, content *body.Body, s *server, reuse http1.Reuse) (*http.Response, error) {
	d.count, d.last, d.lastID = d.count+1, s.Address, s.ID
	return s.port.send(r, content, reuse, d.request.Informational)
}
