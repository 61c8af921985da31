package audit

import (
	"context"
	"net"
	"net/http"
	"testing"
	"time"

	collectorpb "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/otlpsettings"
)

// scripted responds with the error that the header "case" names.
type scripted struct {
	collectorpb.UnimplementedTraceServiceServer
	errors map[string]error
}

func (s scripted) Export(ctx context.Context, _ *collectorpb.ExportTraceServiceRequest) (*collectorpb.ExportTraceServiceResponse, error) {
	partial := &collectorpb.ExportTracePartialSuccess{RejectedSpans: 2}
	return &collectorpb.ExportTraceServiceResponse{PartialSuccess: partial}, s.errors[metadata.ValueFromIncomingContext(ctx, "case")[0]]
}

func TestGRPCStatusesFollowTheSpecification(t *testing.T) {
	throttled, err := status.New(codes.ResourceExhausted, "").WithDetails(&errdetails.RetryInfo{RetryDelay: durationpb.New(time.Minute)})
	if err != nil {
		t.Fatal(err)
	}
	errors := map[string]error{"throttled": throttled.Err()}
	for _, code := range []codes.Code{codes.Unavailable, codes.ResourceExhausted, codes.Unauthenticated, codes.InvalidArgument} {
		errors[code.String()] = status.Error(code, "")
	}
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := grpc.NewServer()
	collectorpb.RegisterTraceServiceServer(server, scripted{errors: errors})
	go func() { _ = server.Serve(listener) }()
	defer server.Stop()
	export := func(name string) outcome {
		e := &endpoint{dial: (&net.Dialer{}).DialContext}
		e.Endpoint, e.Headers = otlpsettings.Endpoint{GRPC: true, URL: "http://" + listener.Addr().String()}, http.Header{"Case": {name}}
		defer e.disconnect()
		result := e.export(t.Context(), nil)
		result.cause = nil
		return result
	}
	for name, want := range map[string]outcome{
		"partial":           {failure: auditlog.Refused, rejected: 2},
		"throttled":         {failure: auditlog.Overloaded, retryAfter: time.Minute, isThrottled: true},
		"Unavailable":       {failure: auditlog.Overloaded, isThrottled: true},
		"ResourceExhausted": {failure: auditlog.Refused},
		"Unauthenticated":   {failure: auditlog.Unauthorized},
		"InvalidArgument":   {failure: auditlog.Refused},
	} {
		if got := export(name); got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}
	server.Stop()
	if got := export("stopped"); got.failure != auditlog.Unreachable {
		t.Errorf("a stopped server: got %+v", got)
	}
}
