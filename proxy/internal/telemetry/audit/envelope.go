package audit

import (
	"maps"
	"slices"

	semconv "go.opentelemetry.io/otel/semconv/v1.41.0"
	commonpb "go.opentelemetry.io/proto/otlp/common/v1"
	resourcepb "go.opentelemetry.io/proto/otlp/resource/v1"
	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/gangway-serving/gangway/proxy/internal/telemetry/spans"
)

const (
	// batchEnvelope is the number of bytes in an export request that are reserved for the fields around the records.
	batchEnvelope = 2 << 10

	// These are the protobuf field numbers of ExportTraceServiceRequest.resource_spans and ResourceSpans.scope_spans.
	resourceSpansField, scopeSpansField = 1, 2
)

// envelope holds the encoded resource and scope fields that surround the records in every export request.
type envelope struct{ resource, scope []byte }

func newEnvelope(attributes map[string]string) envelope {
	resource := &resourcepb.Resource{}
	for _, key := range slices.Sorted(maps.Keys(attributes)) {
		resource.Attributes = append(resource.Attributes, stringAttribute(key, spans.Text(attributes[key])))
	}
	var e envelope
	// Marshal could fail only on invalid UTF-8, which spans.Text has replaced.
	e.resource, _ = proto.Marshal(&tracepb.ResourceSpans{Resource: resource})
	e.scope, _ = proto.Marshal(&tracepb.ScopeSpans{Scope: &commonpb.InstrumentationScope{Name: "gangway.audit"}, SchemaUrl: semconv.SchemaURL})
	return e
}

// wrap returns the pieces of an export request. It does not copy the records, each of which is an encoded ScopeSpans message.
func (e envelope) wrap(records ...[]byte) [][]byte {
	scopeSize := len(e.scope)
	for _, record := range records {
		scopeSize += len(record)
	}
	scopeHeader := fieldHeader(scopeSpansField, scopeSize)
	header := slices.Concat(fieldHeader(resourceSpansField, len(e.resource)+len(scopeHeader)+scopeSize), e.resource, scopeHeader, e.scope)
	return append([][]byte{header}, records...)
}

func fieldHeader(number protowire.Number, size int) []byte {
	return protowire.AppendVarint(protowire.AppendTag(nil, number, protowire.BytesType), uint64(size))
}
