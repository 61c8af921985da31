package audit

import (
	"context"
	"fmt"
	"net/http"
	"strings"

	collectorpb "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

type grpcTransport struct {
	conn *grpc.ClientConn
	// err is set instead of conn if gRPC does not accept the address.
	err error
}

func newGRPCTransport(url string) *grpcTransport {
	scheme, address, _ := strings.Cut(url, "://")
	security := insecure.NewCredentials()
	if scheme == "https" {
		security = credentials.NewTLS(nil)
	}
	// By default, gRPC waits up to two minutes before it reconnects, and its DNS resolver has a similar backoff. The passthrough
	// resolver looks the name up for each connection instead.
	reconnect := backoff.DefaultConfig
	reconnect.BaseDelay, reconnect.MaxDelay = minBackoff, maxBackoff/2
	conn, err := grpc.NewClient("passthrough:///"+address, grpc.WithTransportCredentials(security), grpc.WithUserAgent(userAgent),
		grpc.WithConnectParams(grpc.ConnectParams{Backoff: reconnect, MinConnectTimeout: exportTimeout}))
	return &grpcTransport{conn, err}
}

func (t *grpcTransport) close() {
	if t.conn != nil {
		_ = t.conn.Close() // It fails only if it is closed already.
	}
}

func (t *grpcTransport) export(ctx context.Context, request *collectorpb.ExportTraceServiceRequest, headers http.Header) outcome {
	if t.err != nil {
		return outcome{failure: auditlog.Unreachable, cause: t.err}
	}
	for name := range headers {
		ctx = metadata.AppendToOutgoingContext(ctx, name, headers.Get(name))
	}
	var server peer.Peer
	response, err := collectorpb.NewTraceServiceClient(t.conn).Export(ctx, request, grpc.Peer(&server))
	switch {
	case err == nil:
		return accepted(response)
	case server.Addr == nil: // The request was not sent, so the message is gRPC's own.
		return outcome{failure: auditlog.Unreachable, cause: err}
	}
	return readStatus(status.Convert(err))
}

// readStatus follows the table of retryable codes in the OTLP specification.
func readStatus(s *status.Status) outcome {
	result := outcome{failure: auditlog.Refused, cause: fmt.Errorf("the export failed with the gRPC status %s", s.Code())}
	hasRetryInfo := false
	for _, detail := range s.Details() {
		if info, ok := detail.(*errdetails.RetryInfo); ok {
			result.retryAfter, hasRetryInfo = info.GetRetryDelay().AsDuration(), true
		}
	}
	switch code := s.Code(); {
	case code == codes.Unauthenticated, code == codes.PermissionDenied:
		result.failure = auditlog.Unauthorized
	case code == codes.Canceled, code == codes.DeadlineExceeded:
		result.failure = auditlog.Unreachable
	case code == codes.Unavailable, code == codes.Aborted, code == codes.OutOfRange, code == codes.DataLoss, code == codes.ResourceExhausted && hasRetryInfo:
		result.failure = auditlog.Overloaded
	}
	return result
}
