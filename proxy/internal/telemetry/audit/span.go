package audit

import (
	"cmp"
	"crypto/rand"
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
	maxErrorMessage = 2 << 10
	// minCredential leaves shorter keys alone, because they could be ordinary words. Redacting a key also never makes a record longer.
	minCredential = 16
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
}

// newSpan returns a span without content. It starts its own trace, so that a caller's traceparent has no effect on it.
func newSpan(operation *inference.Operation, f *Facts) *tracepb.Span {
	ids := make([]byte, 16+8)
	_, _ = rand.Read(ids) // It never fails.
	name, modelAttributes := spans.DescribeModel(operation, f.RequestedModel)
	span := &tracepb.Span{
		TraceId: ids[:16], SpanId: ids[16:], Name: cmp.Or(name, "inference"), Kind: tracepb.Span_SPAN_KIND_SERVER,
		StartTimeUnixNano: uint64(f.Start.UnixNano()), EndTimeUnixNano: uint64(time.Now().UnixNano()),
		Status: &tracepb.Status{Code: tracepb.Status_STATUS_CODE_OK},
	}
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
	return span
}

// span completes the Facts from the response, because the proxy does not meter the responses of ordinary Services.
func (r *Record) span(given *Facts) *tracepb.Span {
	f, response := *given, &r.output.Summary
	f.RequestedModel, f.RespondingModel = cmp.Or(f.RequestedModel, r.model), cmp.Or(f.RespondingModel, response.Model)
	f.Result.InputTokens = cmp.Or(f.Result.InputTokens, response.InputTokens)
	f.Result.OutputTokens = cmp.Or(f.Result.OutputTokens, response.OutputTokens)
	f.Result.Status = cmp.Or(r.status, f.Result.Status) // After a keep-alive, even a failed request has the status 200.
	if failure := response.Failure; failure != nil {
		f.Result.ErrorType = cmp.Or(f.Result.ErrorType, strconv.Itoa(failure.Status))
	}
	span := newSpan(&r.operation, &f)
	addShort(span, semconv.GenAIResponseIDKey, response.ID)
	if failure := response.Failure; failure != nil {
		// The replacement is one byte long, so that it cannot make the message longer than the space reserved for it.
		span.Status.Message = strings.ToValidUTF8(failure.Message[:min(len(failure.Message), maxErrorMessage)], "?")
	}
	addContent(span, &r.content)
	return span
}

func add(span *tracepb.Span, key attribute.Key, value string) {
	if value != "" {
		span.Attributes = append(span.Attributes, stringAttribute(string(key), value))
	}
}

func addShort(span *tracepb.Span, key attribute.Key, value string) { add(span, key, spans.Text(value)) }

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
		return stringAttribute(string(a.Key), a.Value.AsString())
	}
	return &commonpb.KeyValue{Key: string(a.Key), Value: &value}
}

// encodeSpan returns a ScopeSpans message with one span. Protocol Buffers can be concatenated, so a batch only joins these bytes.
func encodeSpan(span *tracepb.Span, credentials []string) ([]byte, error) {
	for _, credential := range credentials {
		// A credential with JSON syntax in it could match the structure of an attribute, and break it.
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

// joinRecords passes the encoded spans as unknown fields, which are marshaled without being parsed again.
func joinRecords(batch []entry) *tracepb.ScopeSpans {
	size := 0
	for _, e := range batch {
		size += len(e.data)
	}
	joined := make([]byte, 0, size)
	for _, e := range batch {
		joined = append(joined, e.data...)
	}
	scope := &tracepb.ScopeSpans{Scope: &commonpb.InstrumentationScope{Name: "gangway.audit"}, SchemaUrl: semconv.SchemaURL}
	scope.ProtoReflect().SetUnknown(joined)
	return scope
}
