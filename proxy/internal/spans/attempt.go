package spans

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"strconv"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	semconv "go.opentelemetry.io/otel/semconv/v1.41.0"
	"go.opentelemetry.io/otel/trace"

	"github.com/gangway-serving/gangway/proxy/internal/engine"
)

// Attempt is the span of one attempt, from the choice of its server to the end of its response.
type Attempt struct {
	ctx  context.Context
	span trace.Span
	call *engine.Call
}

// StartAttempt begins the span of an attempt at HOST or HOST:PORT. The context and the call, which can be nil, later show how
// the attempt has ended.
func (s *Request) StartAttempt(ctx context.Context, call *engine.Call, address string) *Attempt {
	if s == nil {
		return nil
	}
	ctx, span := s.tracer.Start(trace.ContextWithSpan(ctx, s.span()), "attempt", trace.WithSpanKind(trace.SpanKindClient))
	if host, port, err := net.SplitHostPort(address); err == nil {
		number, _ := strconv.Atoi(port)
		span.SetAttributes(semconv.ServerPort(number))
		address = host
	}
	span.SetAttributes(semconv.ServerAddress(address))
	return &Attempt{ctx, span, call}
}

// SetRole names the role of the server, if its model has prefill and decode.
func (a *Attempt) SetRole(role string) {
	if a != nil && role != "" {
		a.span.SetAttributes(attribute.String("gangway.role", role))
	}
}

// Propagate returns a request with which a server continues the trace.
func (a *Attempt) Propagate(r *http.Request) *http.Request {
	if a == nil {
		return r
	}
	// An earlier attempt can still be sending the headers.
	traced := *r
	traced.Header = r.Header.Clone()
	delete(traced.Header, "Tracestate")
	propagation.TraceContext{}.Inject(a.ctx, propagation.HeaderCarrier(traced.Header))
	return &traced
}

// Follow ends the span at an error, or when the response is closed.
func (a *Attempt) Follow(r *http.Response, err error) {
	if a == nil || !a.span.IsRecording() {
		return
	}
	if err != nil {
		a.end(0, err)
		return
	}
	a.span.SetAttributes(semconv.HTTPResponseStatusCode(r.StatusCode))
	if r.StatusCode == http.StatusSwitchingProtocols {
		a.end(r.StatusCode, nil)
		return
	}
	r.Body = &responseBody{ReadCloser: r.Body, attempt: a, status: r.StatusCode}
}

func (a *Attempt) end(status int, err error) {
	if kind := a.errorType(status, err); kind != "" {
		a.span.SetAttributes(semconv.ErrorTypeKey.String(kind))
		a.span.SetStatus(codes.Error, "")
	}
	a.span.End()
}

func (a *Attempt) errorType(status int, err error) string {
	_, silent := errors.AsType[*engine.TimeoutError](err)
	network, _ := errors.AsType[*net.OpError](err)
	switch ended := context.Cause(a.ctx); {
	case status >= http.StatusBadRequest:
		return strconv.Itoa(status)
	case err == nil, errors.Is(ended, context.Canceled): // Clients leave as soon as they have the last event.
		return ""
	case silent, errors.Is(ended, context.DeadlineExceeded):
		return "timeout"
	case network != nil && network.Op == "dial":
		return "no_connection"
	case status == 0:
		return "no_response"
	}
	return "incomplete"
}

type responseBody struct {
	io.ReadCloser
	attempt *Attempt
	status  int
	err     error
}

func (b *responseBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		b.err = err
	}
	return n, err
}

func (b *responseBody) Close() error {
	err := b.ReadCloser.Close()
	if call := b.attempt.call; call != nil && call.Failure != nil {
		b.status = call.Failure.Status
	}
	b.attempt.end(b.status, b.err)
	return err
}
