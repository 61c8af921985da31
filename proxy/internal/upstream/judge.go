package upstream

import (
	"context"
	"errors"
	"io"
	"net/http"
	"syscall"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/engines/engine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcp"
	"github.com/gangway-serving/gangway/proxy/internal/upstream/resend"
)

// judge counts an error against the server, unless the client caused it.
func (l *lease) judge(ctx context.Context, request *body.Body, err error) {
	unsent, _ := errors.AsType[*connectError](err)
	switch {
	case request.Err() != nil, engine.Interrupted(ctx) != nil:
	case errors.Is(context.Cause(ctx), context.DeadlineExceeded):
		l.Stalled()
	case ctx.Err() != nil:
		l.givenUp()
	case unsent != nil:
		l.cluster.metrics.connectionFailures.Inc()
		l.prompt.isRefused = true
		if errors.Is(err, syscall.ECONNREFUSED) {
			l.forgetCaches()
		}
		l.failed(unsent.fault())
	case tcp.IsLost(err):
		l.failed(lost)
	case l.answer.HasOutput():
		l.failed(failing)
	default:
		l.doubt()
	}
}

// Stalled implements engine.Observer. It is also for the other timeouts. With these, the owner of the model has said what is
// too long, so the usual time does not matter.
func (l *lease) Stalled() {
	if _, isSilent := l.silence(); isSilent {
		l.failed(silent)
	}
	l.failed(failing)
}

// Failed implements engine.Observer.
func (l *lease) Failed(f *inference.Failure) {
	l.prompt.isRefused = !l.answer.HasOutput()
	switch {
	case f.EngineEnded():
		l.reported = resend.Dead
		l.forgetCaches()
		l.failed(lost)
	case f.Stopping():
		l.reported = resend.Stopping
		l.failed(lost)
	case f.Full():
		l.reported, l.judged = resend.Full, true
	case f.ByClient(), f.Aborted() && l.mayBeAbortedByClient():
		l.judged = true
	case l.answer.HasOutput():
		l.failed(failing)
	default:
		l.doubt()
	}
}

// Aborted implements engine.Observer.
func (l *lease) Aborted() (byClient bool) {
	if l.mayBeAbortedByClient() {
		l.judged = true
		return true
	}
	l.failed(failing)
	return false
}

// noteDeathOfRank is for an answer that a vLLM with data-parallel ranks has aborted. Unless somebody has asked for that, another
// rank has died, and the Pod is about to exit. Its health does not show that yet.
func (l *lease) noteDeathOfRank() (hasDied bool) {
	if l.mayBeAbortedByClient() || l.cluster.isPaused(l.server) {
		return false
	}
	l.reported = resend.Dead
	l.forgetCaches()
	l.failed(lost)
	return true
}

// isPaused asks a vLLM whether a trainer has paused it for new weights. The clients of such a one continue their aborted answers.
func (c *Cluster) isPaused(s *server) bool {
	ctx, cancel := context.WithTimeout(context.Background(), lifeCheckTimeout)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "/is_paused", nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return false
	}
	response, err := checkedServer{c, s}.Send(r)
	if err != nil {
		return false
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(io.LimitReader(response.Body, maxCheckBody)) // A part of it says nothing.
	return gjson.GetBytes(text, "is_paused").Bool()
}

// mayBeAbortedByClient reports whether a client has asked the backend for an abort since the call began, or may have done so
// through another data plane. The answer does not say who has aborted it.
func (l *lease) mayBeAbortedByClient() bool {
	return l.hasOwnID || l.cluster.abortCalls.Load() != l.abortCallsBefore
}

// noteAbortCall is for a request that asks an engine to abort other answers.
func (c *Cluster) noteAbortCall() {
	for ; c != nil; c = c.prefill {
		c.abortCalls.Add(1)
	}
}

// noteRefusal tells a full, dead or stopping engine from one that fails a request. It returns the response that takes the place of r.
func (l *lease) noteRefusal(r *http.Response) *http.Response {
	var text string
	switch {
	case l.judged:
		return r
	case r.StatusCode == http.StatusServiceUnavailable, r.StatusCode == http.StatusInternalServerError, r.StatusCode == http.StatusBadRequest:
		text, r = engine.Refusal(r)
	case r.StatusCode != http.StatusTooManyRequests:
		return r
	}
	switch f := inference.ReadError(r.StatusCode, text); {
	case f.EngineEnded() && f.ByClient():
		// vLLM 0.10 answers embeddings and responses so. A chat template in a request can raise the same text.
		r.StatusCode, l.reported = http.StatusInternalServerError, resend.MaybeDead
	case f.Full(), f.EngineEnded(), f.Stopping():
		r.StatusCode = f.Status
		l.Failed(f)
	}
	return r
}

// watch judges the server by a response, and releases it when the response is closed.
func watch(r *http.Response, l *lease, request *body.Body) {
	b := &responseBody{ReadCloser: r.Body, lease: l, ctx: r.Request.Context(), request: request}
	if refused := r.StatusCode/100 == 4; refused {
		l.awaitsEngine = false
	}
	if r.StatusCode/100 != 2 {
		l.prompt.isPast, l.prompt.isRefused = true, true // An error says nothing about the speed of the model.
	} else if l.prompt.id != 0 {
		l.watchCache()
	}
	if serverError(r) {
		l.doubt()
	} else {
		l.answered()
	}
	r.Body = b
	if w, ok := b.ReadCloser.(io.Writer); ok && r.StatusCode == http.StatusSwitchingProtocols {
		l.succeeded()
		r.Body = &struct {
			*responseBody
			io.Writer
		}{b, w}
	}
}

// serverError reports whether a response says that the server does not work. 501 is about what the request asks for.
func serverError(r *http.Response) bool {
	const grpcInternal, grpcUnavailable = "13", "14"
	if code := r.Header["Grpc-Status"]; len(code) > 0 && (code[0] == grpcInternal || code[0] == grpcUnavailable) {
		return true
	}
	return r.StatusCode >= http.StatusInternalServerError && r.StatusCode != http.StatusNotImplemented
}

// responseBody counts a request as open until it is closed.
type responseBody struct {
	io.ReadCloser
	lease   *lease
	ctx     context.Context
	request *body.Body
}

func (b *responseBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if isFollowed := b.lease.answer != nil; !isFollowed && n > 0 {
		b.lease.notePromptComputed()
	}
	switch {
	case err == nil, b.lease.judged, engine.Interrupted(b.ctx) != nil:
	case errors.Is(err, io.EOF):
		b.lease.succeeded()
	case b.ctx.Err() != nil: // A response that is too long for a time-out is no failure of the server.
		b.lease.givenUp()
	default:
		b.lease.judge(b.ctx, b.request, err)
	}
	return n, err
}

func (b *responseBody) Close() error {
	b.lease.release()
	return b.ReadCloser.Close()
}
