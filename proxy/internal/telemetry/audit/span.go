package audit

import (
	"cmp"
	"crypto/rand"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.opentelemetry.io/otel/attribute"
	semconv "go.opentelemetry.io/otel/semconv/v1.41.0"
	commonpb "go.opentelemetry.io/proto/otlp/common/v1"
	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/genai"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/spans"
)

const (
	// minCredential is the minimum length of a credential that is redacted. Shorter keys could be ordinary words. The
	// minimum also ensures that redaction never makes a record longer.
	minCredential = 16
	// maxBackends limits the backends listed in a record. It only bounds the record's size, and is higher than a
	// route's fallbacks and mirrors can add up to.
	maxBackends = 32

	probeName = "gangway.audit.probe"
)

// Facts are what the proxy knows about a request when it ends. Empty values are left out.
type Facts struct {
	Start  time.Time
	Result spans.Result
	// RequestedModel is the name that the client sent. RespondingModel is set if the proxy knows that another name applies.
	RequestedModel, RespondingModel string
	// Policy is the NAMESPACE/NAME of the TokenPolicy that identified the client.
	Policy                string
	User, Issuer, Subject string
	// TraceID identifies the request's trace, if tracing sampled it.
	TraceID string
	// Credentials are the client's verified API keys and tokens. They are removed wherever they appear in the record.
	Credentials []string
	// Backends lists all backends that the request was sent to, in order, except for mirrors.
	Backends []string
	// IsEstimated is true if Gangway estimated at least one token count.
	IsEstimated bool
}

// newRootSpan returns a span that ends now. It starts its own trace, so that a caller's traceparent has no effect on it.
func newRootSpan(name string, start time.Time) *tracepb.Span {
	ids := make([]byte, 16+8)
	_, _ = rand.Read(ids) // rand.Read never fails.
	return &tracepb.Span{
		TraceId: ids[:16], SpanId: ids[16:], Name: withoutNUL(name), Kind: tracepb.Span_SPAN_KIND_SERVER,
		StartTimeUnixNano: uint64(start.UnixNano()), EndTimeUnixNano: uint64(time.Now().UnixNano()),
		Status: &tracepb.Status{Code: tracepb.Status_STATUS_CODE_OK},
	}
}

func newSpan(operation *inference.Operation, f *Facts) *tracepb.Span {
	name, modelAttributes := spans.DescribeModel(operation, f.RequestedModel)
	span := newRootSpan(cmp.Or(name, "inference"), f.Start)
	if f.Result.ErrorType != "" {
		span.Status.Code = tracepb.Status_STATUS_CODE_ERROR
	}
	for _, a := range append(f.Result.Attributes(), modelAttributes...) {
		span.Attributes = append(span.Attributes, convertAttribute(a))
	}
	addShort(span, semconv.GenAIResponseModelKey, f.RespondingModel)
	addShort(span, semconv.UserIDKey, f.User)
	addShort(span, "gangway.token_policy", f.Policy)
	addShort(span, "gangway.token.issuer", f.Issuer)
	addShort(span, "gangway.token.subject", f.Subject)
	addShort(span, "gangway.trace_id", f.TraceID)
	if len(f.Backends) > 0 {
		names, _ := json.Marshal(f.Backends[:min(len(f.Backends), maxBackends)]) // Strings cannot fail to encode.
		add(span, "gangway.backends", string(names))
	}
	if f.IsEstimated {
		addFlag(span, "gangway.usage.estimated")
	}
	return span
}

// span builds the record's span, without the prompt and response. It fills in missing Facts from the response, because
// the proxy does not meter the responses of ordinary Services.
func (r *Record) span(given *Facts) *tracepb.Span {
	f, response := *given, &r.output.Summary
	f.RequestedModel, f.RespondingModel = cmp.Or(f.RequestedModel, r.prompt.Model), cmp.Or(f.RespondingModel, response.Model)
	f.Result.InputTokens = cmp.Or(f.Result.InputTokens, response.InputTokens)
	f.Result.OutputTokens = cmp.Or(f.Result.OutputTokens, response.OutputTokens)
	f.Result.Status = cmp.Or(r.status, f.Result.Status) // Check the response for a failure, because once a keep-alive has been sent, even a failed request has the HTTP status 200.
	if failure := response.Failure; failure != nil {
		f.Result.ErrorType = cmp.Or(f.Result.ErrorType, strconv.Itoa(failure.Status))
	}
	f.Backends = slices.Concat(f.Backends, slices.DeleteFunc(r.mirrors, func(name string) bool { return slices.Contains(f.Backends, name) }))
	span := newSpan(&r.operation, &f)
	addShort(span, semconv.GenAIResponseIDKey, response.ID)
	if failure := response.Failure; failure != nil {
		span.Status.Message = withoutNUL(strings.ToValidUTF8(failure.Message[:min(len(failure.Message), genai.MaxErrorMessage)], "?"))
	}
	return span
}

func add(span *tracepb.Span, key attribute.Key, value string) {
	if value != "" {
		span.Attributes = append(span.Attributes, stringAttribute(string(key), value))
	}
}

func addShort(span *tracepb.Span, key attribute.Key, value string) {
	add(span, key, withoutNUL(spans.Text(value)))
}

func addFlag(span *tracepb.Span, key attribute.Key) {
	span.Attributes = append(span.Attributes, convertAttribute(key.Bool(true)))
}

// withoutNUL replaces NUL characters, which PostgreSQL cannot store. Phoenix, a tracing backend, would confirm such a
// record and then lose it.
func withoutNUL(text string) string { return strings.ReplaceAll(text, "\x00", genai.NULMarker) }

func stringAttribute(key, value string) *commonpb.KeyValue {
	return &commonpb.KeyValue{Key: key, Value: &commonpb.AnyValue{Value: &commonpb.AnyValue_StringValue{StringValue: value}}}
}

func convertAttribute(a attribute.KeyValue) *commonpb.KeyValue {
	var value commonpb.AnyValue
	switch a.Value.Type() {
	case attribute.BOOL:
		value.Value = &commonpb.AnyValue_BoolValue{BoolValue: a.Value.AsBool()}
	case attribute.INT64:
		value.Value = &commonpb.AnyValue_IntValue{IntValue: a.Value.AsInt64()}
	case attribute.FLOAT64:
		value.Value = &commonpb.AnyValue_DoubleValue{DoubleValue: a.Value.AsFloat64()}
	default:
		return stringAttribute(string(a.Key), withoutNUL(a.Value.AsString()))
	}
	return &commonpb.KeyValue{Key: string(a.Key), Value: &value}
}

// encodeSpan redacts credentials from the span, and encodes it as a ScopeSpans message. Encoded protobuf messages can
// be concatenated, so building a batch only joins these bytes.
func encodeSpan(span *tracepb.Span, credentials []string) ([]byte, error) {
	for _, credential := range credentials {
		// Skip a credential that contains JSON syntax. It could match part of an attribute's JSON structure, and
		// redacting that part would break the attribute.
		if len(credential) >= minCredential && !strings.ContainsAny(credential, `"\[]{}`) {
			redact(span, credential)
		}
	}
	return proto.Marshal(&tracepb.ScopeSpans{Spans: []*tracepb.Span{span}})
}

func redact(span *tracepb.Span, credential string) {
	span.Name = strings.ReplaceAll(span.Name, credential, genai.Redacted)
	span.Status.Message = strings.ReplaceAll(span.Status.Message, credential, genai.Redacted)
	for _, a := range span.Attributes {
		if text, isString := a.Value.Value.(*commonpb.AnyValue_StringValue); isString {
			text.StringValue = strings.ReplaceAll(text.StringValue, credential, genai.Redacted)
		}
	}
}

// newProbe returns a synthetic record that tests an endpoint. An empty export would not do: some endpoints reject it
// although they work, and others accept it without trying their storage.
func newProbe() []byte {
	data, _ := encodeSpan(newRootSpan(probeName, time.Now()), nil) // Encoding could fail only on invalid UTF-8.
	return data
}

// withoutContent returns an encoded record without any text from its prompt and its response.
func withoutContent(data []byte) ([]byte, error) {
	var scope tracepb.ScopeSpans
	if err := proto.Unmarshal(data, &scope); err != nil {
		return nil, err
	}
	span := scope.Spans[0]
	span.Status.Message = "" // An engine's error can quote the prompt.
	span.Attributes = slices.DeleteFunc(span.Attributes, func(a *commonpb.KeyValue) bool { return isContent(a.Key) })
	addFlag(span, "gangway.audit.content_refused")
	return encodeSpan(span, nil)
}
