package spans

import (
	"cmp"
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

	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
)

// Send is the span for sending a request to one server, from the choice of that server to the end of its response.
// Traces and the access log call this an attempt.
type Send struct {
	ctx  context.Context
	span trace.Span
	call *responsewatch.Call
}

// StartSend starts a child span for sending the request to address, which is HOST or HOST:PORT. ctx and call are used
// later to classify how the attempt ended. call can be nil.
func (s *Request) StartSend(ctx context.Context, call *responsewatch.Call, address string) *Send {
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
	return &Send{ctx, span, call}
}

// SetRole records the server's role in a model with prefill/decode disaggregation. An empty role is ignored.
func (s *Send) SetRole(role string) {
	if s != nil && role != "" {
		s.span.SetAttributes(attribute.String("gangway.role", role))
	}
}

// Propagate returns a copy of r with the trace context headers that let the server continue the trace.
func (s *Send) Propagate(r *http.Request) *http.Request {
	if s == nil {
		return r
	}
	// Copy the headers, because an earlier call may still be sending them.
	traced := *r
	traced.Header = r.Header.Clone()
	delete(traced.Header, "Tracestate")
	propagation.TraceContext{}.Inject(s.ctx, propagation.HeaderCarrier(traced.Header))
	return &traced
}

// Follow ends the span at once if err is not nil, and otherwise when the response body is closed or the connection is
// upgraded.
func (s *Send) Follow(r *http.Response, err error) {
	if s == nil || !s.span.IsRecording() {
		return
	}
	if err != nil {
		s.end(0, err)
		return
	}
	s.span.SetAttributes(semconv.HTTPResponseStatusCode(r.StatusCode))
	if r.StatusCode == http.StatusSwitchingProtocols {
		s.end(r.StatusCode, nil)
		return
	}
	r.Body = &responseBody{ReadCloser: r.Body, send: s, status: r.StatusCode}
}

func (s *Send) end(status int, err error) {
	if kind := s.errorType(status, err); kind != "" {
		s.span.SetAttributes(semconv.ErrorTypeKey.String(kind))
		s.span.SetStatus(codes.Error, "")
	}
	s.span.End()
}

func (s *Send) errorType(status int, err error) string {
	_, silent := errors.AsType[*responsewatch.TimeoutError](err)
	network, _ := errors.AsType[*net.OpError](err)
	switch ended := context.Cause(s.ctx); {
	case status >= http.StatusBadRequest:
		return strconv.Itoa(status)
	case err == nil, errors.Is(ended, context.Canceled): // Cancellation is not an error, because clients disconnect as soon as they have the last event.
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
	send   *Send
	status int
	err    error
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
	b.send.end(cmp.Or(b.send.call.FailureStatus(), b.status), b.err)
	return err
}
