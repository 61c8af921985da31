package upstream

import (
	"context"
	"errors"
	"io"
	"net/http"
	"syscall"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// assignment represents one request or connection on one server. It forwards the call's events to the records that
// track load, health and load balancing. It implements responsewatch.Observer.
type assignment struct {
	*server
	cluster *Cluster
	// work records the request's load. It points to the record in the request's queue ticket, or else to ownWork.
	work    *load.Work
	ownWork load.Work
	call    health.Call
	prompt  balancer.SentPrompt
	// namedRank is true if the proxy has told the engine which data-parallel rank should compute the request.
	namedRank bool
	// spreads is true if the request has several sequences and the proxy lets the engine spread them over its
	// data-parallel ranks.
	spreads bool
	// reported is the outcome that the server's error message indicates, such as a crash or a full queue. It is
	// Responded by default.
	reported resend.Ending
	// failure is the error that the server has reported, in a stream event or in an error response, or nil.
	failure *inference.Failure
	// response follows the engine's response. It is nil unless the request has a responsewatch.Call.
	response *responsewatch.Response
	// prefill is the assignment of the paired prefill server, or nil. The output field is an optional function that is
	// called on the engine's first output.
	prefill *assignment
	output  func()
}

func (a *assignment) target() balancer.Target {
	return balancer.Target{Picker: a.cluster.picker, Server: a.Record, Work: a.work}
}

// release ends the assignment, so that the request no longer counts toward the server's load. It is safe to call more
// than once.
func (a *assignment) release() {
	a.cluster.mu.Lock()
	defer a.cluster.mu.Unlock()
	if a.call.HasEnded() {
		return
	}
	a.call.End()
	a.prompt.End(a.target())
	if a.call.IsComplete() && a.call.RunsEngine() {
		a.work.MeasureResponseTime()
	}
	a.work.EndCall(a.call.IsComplete())
}

// Worked records that the engine has produced output. It is called for every event of a stream, so it takes the mutex
// only occasionally.
func (a *assignment) Worked() {
	a.prompt.Computed(a.target())
	a.work.NoteOutput()
	if a.output != nil {
		a.output()
		a.output = nil
	}
	isFirst := a.call.Worked()
	if isFirst && a.namedRank {
		a.noteRankAccepted()
	}
}

func (a *assignment) Stalled() { a.call.Stalled() }

func (a *assignment) Aborted() (byClient bool) { return a.call.Aborted() }

func (a *assignment) Failed(f *inference.Failure) {
	a.failure = f
	a.prompt.Failed(a.response.HasOutput())
	switch {
	case f.EngineEnded():
		a.reported = resend.Dead
		a.cluster.picker.ForgetCaches(a.Record)
	case f.Stopping():
		a.reported = resend.Stopping
	case f.Full():
		a.reported = resend.Full
	}
	a.call.Failed(f)
}

// noteRankCrash is called when vLLM aborts a response. If the abort shows that one of the engine's data-parallel ranks
// has crashed, it records the crash and returns true.
func (a *assignment) noteRankCrash() (hasCrashed bool) {
	if !a.call.AbortShowsCrash() {
		return false
	}
	a.reported = resend.Dead
	a.cluster.picker.ForgetCaches(a.Record)
	a.call.Crashed()
	return true
}

// noteError records that a call ended with an error. It ignores a failure to read the client's request body and an
// interruption by the proxy itself, because neither is the server's fault.
func (a *assignment) noteError(ctx context.Context, request *body.Body, err error) {
	if request.Err() != nil || responsewatch.Interrupted(ctx) != nil {
		return
	}
	if ctx.Err() == nil && isUnsent(err) {
		a.cluster.metrics.connectionFailures.Inc()
		a.prompt.Failed(false)
		if errors.Is(err, syscall.ECONNREFUSED) {
			a.cluster.picker.ForgetCaches(a.Record)
		}
	}
	a.call.Broke(ctx, err)
}

// noteErrorResponse reads an error response to tell a full, crashed or stopping engine from an engine that failed only
// this request. It returns the response to use in place of r.
func (a *assignment) noteErrorResponse(r *http.Response) *http.Response {
	var text string
	switch {
	case a.call.HasVerdict():
		return r
	case r.StatusCode == http.StatusServiceUnavailable, r.StatusCode == http.StatusInternalServerError, r.StatusCode == http.StatusBadRequest:
		text, r = responsewatch.Refusal(r)
	case r.StatusCode == http.StatusTooManyRequests:
	case r.StatusCode >= http.StatusBadRequest && a.cluster.settings.Balancing.Versions != nil:
		text, r = responsewatch.Refusal(r)
		a.failure = inference.ReadError(r.StatusCode, text)
		return r
	default:
		return r
	}
	a.failure = inference.ReadError(r.StatusCode, text)
	switch f := a.failure; {
	case f.EngineEnded() && f.ByClient():
		// vLLM 0.10 reports a crash as a client error for embeddings and the Responses API. The crash is not certain,
		// because a chat template in a request can raise the same message.
		r.StatusCode, a.reported = http.StatusInternalServerError, resend.MaybeDead
	case f.Full(), f.EngineEnded(), f.Stopping():
		r.StatusCode = f.Status
		a.Failed(f)
	}
	return r
}

// followResponse wraps a response's body to record how it ends, and to release the assignment when the body is closed.
func followResponse(r *http.Response, a *assignment, request *body.Body) {
	b := &responseBody{ReadCloser: r.Body, assignment: a, ctx: r.Request.Context(), request: request}
	a.prompt.Responded(a.target(), r.StatusCode)
	a.call.Responded(r)
	r.Body = b
	if w, ok := b.ReadCloser.(io.Writer); ok && r.StatusCode == http.StatusSwitchingProtocols {
		a.call.Succeeded()
		r.Body = &struct {
			*responseBody
			io.Writer
		}{b, w}
	}
}

// responseBody is a response body that keeps its request counted as open until the body is closed.
type responseBody struct {
	io.ReadCloser
	assignment *assignment
	ctx        context.Context
	request    *body.Body
}

func (b *responseBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	a := b.assignment
	if isFollowed := a.response != nil; !isFollowed && n > 0 {
		a.prompt.Computed(a.target())
	}
	switch {
	case err == nil, a.call.HasVerdict(), responsewatch.Interrupted(b.ctx) != nil:
	case errors.Is(err, io.EOF):
		a.call.Succeeded()
	case b.ctx.Err() != nil: // A response that outlasts a timeout is not a failure of the server.
		a.call.GivenUp()
	default:
		a.noteError(b.ctx, b.request, err)
	}
	return n, err
}

func (b *responseBody) Close() error {
	b.assignment.release()
	return b.ReadCloser.Close()
}
