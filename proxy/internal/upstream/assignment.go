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

// assignment is one request or connection at a server. It passes what happens there on to the three records of the call: for load,
// for health and for picking. It implements responsewatch.Observer.
type assignment struct {
	*server
	cluster *Cluster
	// work is the record of the request's ticket, or else ownWork.
	work    *load.Work
	ownWork load.Work
	call    health.Call
	prompt  balancer.SentPrompt
	// namedRank says that the data plane has told the engine which rank is to compute the request.
	namedRank bool
	// spreads says that the request has several sequences, and that the engine is left to spread them over its ranks.
	spreads bool
	// reported is Responded unless the wording of an error shows another ending.
	reported resend.Ending
	// failure is the error that the server has reported, in an event or with its status, or nil.
	failure *inference.Failure
	// answer is set only for a request to a model.
	answer *responsewatch.Response
	// prefill is the other lease of a pair, or nil. output is called for the first output of the engine, and can be nil.
	prefill *assignment
	output  func()
}

func (l *assignment) target() balancer.Target {
	return balancer.Target{Picker: l.cluster.picker, Server: l.Record, Work: l.work}
}

// release ends the lease. It can be called again.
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

// Worked is called for each event of a stream, and takes the mutex only for a few.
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

// noteDeathOfRank is for an answer that a vLLM with data-parallel ranks has aborted.
func (l *assignment) noteDeathOfRank() (hasDied bool) {
	if !l.call.AbortShowsCrash() {
		return false
	}
	l.reported = resend.Dead
	l.cluster.picker.ForgetCaches(l.Record)
	l.call.Crashed()
	return true
}

// noteError is for a call that has ended with an error. A broken body of the client, or an interruption by the data plane itself,
// says nothing about the server.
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

// noteRefusal tells a full, dead or stopping engine from an engine that fails a request. It returns the response that takes the
// place of r.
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
		// vLLM 0.10 answers embeddings and responses so. A chat template in a request can raise the same text.
		r.StatusCode, l.reported = http.StatusInternalServerError, resend.MaybeDead
	case f.Full(), f.EngineEnded(), f.Stopping():
		r.StatusCode = f.Status
		l.Failed(f)
	}
	return r
}

// followResponse follows a response to its end, and releases the lease when the response is closed.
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

// responseBody counts a request as open until it is closed.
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
	case b.ctx.Err() != nil: // A response that is too long for a time-out is no failure of the server.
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
