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
	answer *responsewatch.Response
	// prefill is the assignment of the paired prefill server, or nil. output, if not nil, is called on the engine's
	// first output.
	prefill *assignment
	output  func()
}

func (l *assignment) target() balancer.Target {
	return balancer.Target{Picker: l.cluster.picker, Server: l.Record, Work: l.work}
}

// release ends the assignment, so that the request no longer counts toward the server's load. It is safe to call more
// than once.
func (l *assignment) release() {
	l.cluster.mu.Lock()
	defer l.cluster.mu.Unlock()
	if l.call.HasEnded() {
		return
	}
	l.call.End()
	l.prompt.End(l.target())
	if l.call.IsComplete() && l.call.RunsEngine() {
		l.work.MeasureResponseTime()
	}
	l.work.EndCall(l.call.IsComplete())
}

// Worked records that the engine has produced output. It is called for every event of a stream, so it takes the mutex
// only occasionally.
func (l *assignment) Worked() {
	l.prompt.Computed(l.target())
	l.work.NoteOutput()
	if l.output != nil {
		l.output()
		l.output = nil
	}
	isFirst := l.call.Worked()
	if isFirst && l.namedRank {
		l.noteRankTaken()
	}
}

func (l *assignment) Stalled() { l.call.Stalled() }

func (l *assignment) Aborted() (byClient bool) { return l.call.Aborted() }

func (l *assignment) Failed(f *inference.Failure) {
	l.failure = f
	l.prompt.Failed(l.answer.HasOutput())
	switch {
	case f.EngineEnded():
		l.reported = resend.Dead
		l.cluster.picker.ForgetCaches(l.Record)
	case f.Stopping():
		l.reported = resend.Stopping
	case f.Full():
		l.reported = resend.Full
	}
	l.call.Failed(f)
}

// noteRankCrash is called when vLLM aborts a response. If the abort shows that one of the engine's data-parallel ranks
// has crashed, it records the crash and returns true.
func (l *assignment) noteDeathOfRank() (hasDied bool) {
	if !l.call.AbortShowsCrash() {
		return false
	}
	l.reported = resend.Dead
	l.cluster.picker.ForgetCaches(l.Record)
	l.call.Crashed()
	return true
}

// noteError records that a call ended with an error. It ignores a failure to read the client's request body and an
// interruption by the proxy itself, because neither is the server's fault.
func (l *assignment) noteError(ctx context.Context, request *body.Body, err error) {
	if request.Err() != nil || responsewatch.Interrupted(ctx) != nil {
		return
	}
	if ctx.Err() == nil && isUnsent(err) {
		l.cluster.metrics.connectionFailures.Inc()
		l.prompt.Failed(false)
		if errors.Is(err, syscall.ECONNREFUSED) {
			l.cluster.picker.ForgetCaches(l.Record)
		}
	}
	l.call.Broke(ctx, err)
}

// noteErrorResponse reads an error response to tell a full, crashed or stopping engine from an engine that failed only
// this request. It returns the response to use in place of r.
func (l *assignment) noteRefusal(r *http.Response) *http.Response {
	var text string
	switch {
	case l.call.HasVerdict():
		return r
	case r.StatusCode == http.StatusServiceUnavailable, r.StatusCode == http.StatusInternalServerError, r.StatusCode == http.StatusBadRequest:
		text, r = responsewatch.Refusal(r)
	case r.StatusCode == http.StatusTooManyRequests:
	case r.StatusCode >= http.StatusBadRequest && l.cluster.settings.Balancing.Versions != nil:
		text, r = responsewatch.Refusal(r)
		l.failure = inference.ReadError(r.StatusCode, text)
		return r
	default:
		return r
	}
	l.failure = inference.ReadError(r.StatusCode, text)
	switch f := l.failure; {
	case f.EngineEnded() && f.ByClient():
		// vLLM 0.10 reports a crash as a client error for embeddings and the Responses API. A chat template in a
		// request can raise the same message.
		r.StatusCode, l.reported = http.StatusInternalServerError, resend.MaybeDead
	case f.Full(), f.EngineEnded(), f.Stopping():
		r.StatusCode = f.Status
		l.Failed(f)
	}
	return r
}

// followResponse wraps a response's body to record how it ends, and to release the assignment when the body is closed.
func followResponse(r *http.Response, l *assignment, request *body.Body) {
	b := &responseBody{ReadCloser: r.Body, lease: l, ctx: r.Request.Context(), request: request}
	l.prompt.Responded(l.target(), r.StatusCode)
	l.call.Responded(r)
	r.Body = b
	if w, ok := b.ReadCloser.(io.Writer); ok && r.StatusCode == http.StatusSwitchingProtocols {
		l.call.Succeeded()
		r.Body = &struct {
			*responseBody
			io.Writer
		}{b, w}
	}
}

// responseBody is a response body that keeps its request counted as open until the body is closed.
type responseBody struct {
	io.ReadCloser
	lease   *assignment
	ctx     context.Context
	request *body.Body
}

func (b *responseBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	l := b.lease
	if isFollowed := l.answer != nil; !isFollowed && n > 0 {
		l.prompt.Computed(l.target())
	}
	switch {
	case err == nil, l.call.HasVerdict(), responsewatch.Interrupted(b.ctx) != nil:
	case errors.Is(err, io.EOF):
		l.call.Succeeded()
	case b.ctx.Err() != nil: // A response that outlasts a timeout is not a failure of the server.
		l.call.GivenUp()
	default:
		l.noteError(b.ctx, b.request, err)
	}
	return n, err
}

func (b *responseBody) Close() error {
	b.lease.release()
	return b.ReadCloser.Close()
}
