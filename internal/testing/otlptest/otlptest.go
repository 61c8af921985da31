// Package otlptest provides a mock OTLP trace endpoint, which collects the spans that audit log tests send.
package otlptest

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"testing"

	collectorpb "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	commonpb "go.opentelemetry.io/proto/otlp/common/v1"
	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Receiver stores the spans that it receives over HTTP or gRPC. Its zero value is ready for use.
type Receiver struct {
	collectorpb.UnimplementedTraceServiceServer

	mu    sync.Mutex
	spans []Span
}

// Span is a span that was received over OTLP, with helpers for reading it.
type Span struct{ *tracepb.Span }

// IsProbe reports whether the span is a synthetic record with which a proxy tests its endpoint.
func (s Span) IsProbe() bool { return s.GetName() == "gangway.audit.probe" }

// Get returns the value of an attribute as a string, or "" if the span does not have the attribute.
func (s Span) Get(key string) string {
	i := slices.IndexFunc(s.GetAttributes(), func(a *commonpb.KeyValue) bool { return a.GetKey() == key })
	if i < 0 {
		return ""
	}
	switch value := s.Attributes[i].GetValue(); v := value.GetValue().(type) {
	case *commonpb.AnyValue_IntValue:
		return strconv.FormatInt(v.IntValue, 10)
	case *commonpb.AnyValue_BoolValue:
		return strconv.FormatBool(v.BoolValue)
	default:
		return value.GetStringValue()
	}
}

// Read returns the spans in an OTLP/HTTP export request. Like a real collector, it rejects invalid UTF-8.
func Read(r *http.Request) ([]Span, error) {
	if kind := r.Header.Get("Content-Type"); r.Method != http.MethodPost || kind != "application/x-protobuf" {
		return nil, fmt.Errorf("the request is a %s with the Content-Type %q", r.Method, kind)
	}
	data, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, err
	}
	var request collectorpb.ExportTraceServiceRequest
	if err := proto.Unmarshal(data, &request); err != nil {
		return nil, err
	}
	return spansOf(&request), nil
}

func spansOf(request *collectorpb.ExportTraceServiceRequest) (spans []Span) {
	for _, resource := range request.GetResourceSpans() {
		for _, scope := range resource.GetScopeSpans() {
			for _, span := range scope.GetSpans() {
				spans = append(spans, Span{span})
			}
		}
	}
	return spans
}

func (r *Receiver) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	spans, err := Read(request)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	r.add(spans)
	w.Header().Set("Content-Type", "application/x-protobuf")
}

// Export implements OTLP's gRPC trace service.
func (r *Receiver) Export(_ context.Context, request *collectorpb.ExportTraceServiceRequest) (*collectorpb.ExportTraceServiceResponse, error) {
	r.add(spansOf(request))
	return &collectorpb.ExportTraceServiceResponse{}, nil
}

func (r *Receiver) add(spans []Span) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.spans = append(r.spans, slices.DeleteFunc(spans, Span.IsProbe)...)
}

// Spans returns the audit records that have arrived so far, excluding probes.
func (r *Receiver) Spans() []Span {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.spans)
}

// Await waits for the audit record of the request with the given X-Request-Id, and returns it.
func (r *Receiver) Await(t testing.TB, requestID string) (found Span) {
	t.Helper()
	gangwaytesting.Eventually(t, "the audit record of "+requestID+" arrives", func(context.Context) error {
		spans := r.Spans()
		i := slices.IndexFunc(spans, func(s Span) bool { return s.Get("gangway.request_id") == requestID })
		if i < 0 {
			return fmt.Errorf("only %d other records have arrived", len(spans))
		}
		found = spans[i]
		return nil
	})
	return found
}
