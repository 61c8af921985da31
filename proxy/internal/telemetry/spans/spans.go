// Package spans describes requests in OpenTelemetry's traces: one span for a request, with a child for each wait and each
// attempt. A span has no body, no query and no credential, and no text of an error, which could quote them.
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

// maxText limits the texts of clients, and with them the memory of spans that wait for a collector.
const maxText = 256

// Tracer starts the spans of requests.
type Tracer struct{ tracer trace.Tracer }

// NewTracer returns nil unless the program has made the SDK its global provider of tracers.
func NewTracer() *Tracer {
	provider, on := otel.GetTracerProvider().(*sdk.TracerProvider)
	if !on {
		return nil
	}
	return &Tracer{provider.Tracer("github.com/gangway-serving/gangway/proxy", trace.WithSchemaURL(semconv.SchemaURL))}
}

// Request is the span of a request. The span is made at its first use, because only after the check of the API key is it known
// whether the client may decide about sampling.
type Request struct {
	tracer trace.Tracer
	// parent has the trace of the client, if any.
	parent context.Context
	span   func() trace.Span
}

// Start continues the trace of the client, or begins one.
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

// parentOf returns the trace of a client. Its state is a copy, because a span would keep the whole header in memory.
func parentOf(r *http.Request) context.Context {
	ctx := propagation.TraceContext{}.Extract(r.Context(), propagation.HeaderCarrier(r.Header))
	parent := trace.SpanContextFromContext(ctx)
	if parent.TraceState().Len() == 0 {
		return ctx
	}
	state, _ := trace.ParseTraceState(parent.TraceState().String()) // It has been parsed before.
	return trace.ContextWithRemoteSpanContext(ctx, parent.WithTraceState(state))
}

// IgnoreClient puts a span that has not been used yet into a new trace, which only the ratio samples. The ratio is computed
// from the ID of a trace, so the client must not choose that either.
func (s *Request) IgnoreClient() {
	if s != nil {
		s.parent = context.Background()
	}
}

// methodName keeps clients from inventing names of spans.
func methodName(method string) string {
	switch method {
	case http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete, http.MethodOptions:
		return strings.Clone(method) // It is a part of the line with the path and the query.
	}
	return "HTTP"
}

// Sampled reports whether the span will be exported.
func (s *Request) Sampled() bool { return s != nil && s.span().IsRecording() }

// TraceID is empty unless the span will be exported.
func (s *Request) TraceID() string {
	if !s.Sampled() {
		return ""
	}
	return s.span().SpanContext().TraceID().String()
}

// Wait records that the data plane holds the request back, until done is called.
func (s *Request) Wait(reason string) (done func()) {
	if !s.Sampled() {
		return func() {}
	}
	_, span := s.tracer.Start(trace.ContextWithSpan(context.Background(), s.span()), "wait",
		trace.WithAttributes(attribute.String("gangway.wait.reason", reason)))
	return func() { span.End() }
}

// Result is what is known of a request at its end. Empty values are left out.
type Result struct {
	Method, Scheme, Host, Path, Client, UserAgent string
	RequestID, Route, Backend, APIClient          string

	Status                                  int
	InputTokens, OutputTokens, CachedTokens int64
	// FirstToken is in seconds.
	FirstToken float64
	// ErrorType is one of a few words. Failed says that the client is not to blame for it.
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

// End ends the span.
func (s *Request) End(r Result) {
	s.span().SetAttributes(r.Attributes()...)
	if r.Failed {
		s.span().SetStatus(codes.Error, "")
	}
	s.span().End()
}

// Text makes a text of a client fit for OTLP, where one invalid byte would cost the spans of all others in its batch. It
// returns a copy, so that a span does not keep a long text in memory.
func Text(s string) string {
	s = strings.ToValidUTF8(s[:min(len(s), maxText)], "\uFFFD")
	// A replacement is longer than the byte that it replaces.
	return strings.Clone(strings.ToValidUTF8(s[:min(len(s), maxText)], ""))
}
