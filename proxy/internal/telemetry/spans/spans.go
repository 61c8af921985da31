// Package spans creates the OpenTelemetry spans of requests: one span for each request, with a child span for each wait
// and each attempt. Spans contain no bodies, query strings or credentials, and no error messages, which could quote
// them.
//
// While tracing is off, the Tracer and all spans are nil, and their methods do nothing.
package spans

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"time"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	semconv "go.opentelemetry.io/otel/semconv/v1.41.0"
	"go.opentelemetry.io/otel/trace"
)

// maxText is the maximum length in bytes of a client-supplied attribute value. It bounds the memory of spans that are
// waiting for a collector.
const maxText = 256

// Tracer starts the spans of requests.
type Tracer struct{ tracer trace.Tracer }

// NewTracer returns a Tracer, or nil if tracing is off because the program has not installed the OpenTelemetry SDK as
// its global tracer provider.
func NewTracer() *Tracer {
	provider, on := otel.GetTracerProvider().(*sdk.TracerProvider)
	if !on {
		return nil
	}
	return &Tracer{provider.Tracer("github.com/gangway-serving/gangway/proxy", trace.WithSchemaURL(semconv.SchemaURL))}
}

// Request is the span of a request. The span is created on first use, because whether the client may influence sampling
// is known only after its API key has been validated.
type Request struct {
	tracer trace.Tracer
	// parent carries the client's trace context, if it sent one.
	parent context.Context
	span   func() trace.Span
}

// Start returns the span for r. It continues the client's trace, or begins a new trace if the client sent none.
func (t *Tracer) Start(r *http.Request) *Request {
	if t == nil {
		return nil
	}
	s := &Request{tracer: t.tracer, parent: parentOf(r)}
	name, start := methodName(r.Method), time.Now()
	s.span = sync.OnceValue(func() trace.Span {
		_, span := t.tracer.Start(s.parent, name, trace.WithSpanKind(trace.SpanKindServer), trace.WithTimestamp(start))
		return span
	})
	return s
}

// parentOf extracts the client's trace context from the request headers. It copies the trace state, because a span
// would otherwise keep the whole header in memory.
func parentOf(r *http.Request) context.Context {
	ctx := propagation.TraceContext{}.Extract(r.Context(), propagation.HeaderCarrier(r.Header))
	parent := trace.SpanContextFromContext(ctx)
	if parent.TraceState().Len() == 0 {
		return ctx
	}
	state, _ := trace.ParseTraceState(parent.TraceState().String()) // This cannot fail, because the state has been parsed before.
	return trace.ContextWithRemoteSpanContext(ctx, parent.WithTraceState(state))
}

// IgnoreClient discards the client's trace context, so that the span starts a new trace and only the sampling ratio
// applies. It must be called before the span is first used. Ratio sampling is computed from the trace ID, so the client
// must not choose that ID either.
func (s *Request) IgnoreClient() {
	if s != nil {
		s.parent = context.Background()
	}
}

// methodName returns the span name for an HTTP method. Uncommon methods become "HTTP", so that clients cannot invent
// span names.
func methodName(method string) string {
	switch method {
	case http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete, http.MethodOptions:
		return strings.Clone(method) // Copy the method, because it shares memory with the request line, which includes the path and query.
	}
	return "HTTP"
}

// Sampled reports whether the span will be exported.
func (s *Request) Sampled() bool { return s != nil && s.span().IsRecording() }

// TraceID returns the ID of the request's trace, or "" if the span will not be exported.
func (s *Request) TraceID() string {
	if !s.Sampled() {
		return ""
	}
	return s.span().SpanContext().TraceID().String()
}

// Wait starts a child span for the time that the request waits inside the proxy. Calling done ends that span.
func (s *Request) Wait(reason string) (done func()) {
	if !s.Sampled() {
		return func() {}
	}
	_, span := s.tracer.Start(trace.ContextWithSpan(context.Background(), s.span()), "wait",
		trace.WithAttributes(attribute.String("gangway.wait.reason", reason)))
	return func() { span.End() }
}

// Result holds the facts about a finished request that become span attributes. Empty values are left out.
type Result struct {
	Method, Scheme, Host, Path, Client, UserAgent string
	RequestID, Route, Backend, APIClient          string

	Status                                  int
	InputTokens, OutputTokens, CachedTokens int64
	// FirstToken is the time to first token, in seconds.
	FirstToken float64
	// ErrorType is one of a small, fixed set of error classes. Failed is true if the request failed and the client is
	// not to blame.
	ErrorType string
	Failed    bool
}

// Attributes returns the Result as attributes of a span.
func (r *Result) Attributes() []attribute.KeyValue {
	all := []attribute.KeyValue{semconv.HTTPResponseStatusCode(r.Status)}
	for key, value := range map[attribute.Key]string{
		semconv.HTTPRequestMethodKey: r.Method, semconv.URLSchemeKey: r.Scheme, semconv.ServerAddressKey: r.Host, semconv.URLPathKey: r.Path,
		semconv.ClientAddressKey: r.Client, semconv.UserAgentOriginalKey: r.UserAgent, semconv.ErrorTypeKey: r.ErrorType,
		"gangway.request_id": r.RequestID, "gangway.route": r.Route, "gangway.backend": r.Backend, "gangway.api_client": r.APIClient,
	} {
		if value != "" {
			all = append(all, key.String(Text(value)))
		}
	}
	for key, tokens := range map[attribute.Key]int64{
		semconv.GenAIUsageInputTokensKey: r.InputTokens, semconv.GenAIUsageOutputTokensKey: r.OutputTokens,
		semconv.GenAIUsageCacheReadInputTokensKey: r.CachedTokens,
	} {
		if tokens > 0 {
			all = append(all, key.Int64(tokens))
		}
	}
	if r.FirstToken > 0 {
		all = append(all, semconv.GenAIResponseTimeToFirstChunkKey.Float64(r.FirstToken))
	}
	return all
}

// End adds the result's attributes to the span, and ends it.
func (s *Request) End(r Result) {
	s.span().SetAttributes(r.Attributes()...)
	if r.Failed {
		s.span().SetStatus(codes.Error, "")
	}
	s.span().End()
}

// Text truncates a client-supplied string and makes it valid UTF-8, because in OTLP one invalid byte would lose all
// spans in the batch. It returns a copy, so that a span does not keep a long string in memory.
func Text(s string) string {
	s = strings.ToValidUTF8(s[:min(len(s), maxText)], "\uFFFD")
	// Truncate again, because a replacement character is longer than the byte that it replaces.
	return strings.Clone(strings.ToValidUTF8(s[:min(len(s), maxText)], ""))
}
