package audit

import (
	"bytes"
	"context"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"sync/atomic"

	collectorpb "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	grpcbackoff "google.golang.org/grpc/backoff"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

type grpcTransport struct {
	conn *grpc.ClientConn
	// connectErr is the latest error in opening a connection. gRPC reports only its text, which does not show the kind of failure.
	connectErr atomic.Pointer[error]
}

func newGRPCTransport(u *url.URL, network *egress.Unguarded) (transport, error) {
	t, security := &grpcTransport{}, insecure.NewCredentials()
	if u.Scheme == "https" {
		security = &observedHandshake{credentials.NewTLS(network.TLSConfig()), t}
	}
	dial := func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := network.Dial(ctx, address)
		t.connectErr.Store(&err)
		return conn, err
	}
	// The passthrough resolver passes the unresolved host name to the dialer, which may hand it to the HTTP proxy.
	var err error
	t.conn, err = grpc.NewClient("passthrough:///"+u.Host, grpc.WithTransportCredentials(security), grpc.WithUserAgent(userAgent),
		grpc.WithContextDialer(dial), grpc.WithConnectParams(grpc.ConnectParams{Backoff: reconnect, MinConnectTimeout: exportTimeout}))
	if err != nil {
		return nil, err
	}
	return t, nil
}

// reconnect is a gRPC backoff that is long enough to keep gRPC from retrying a connection by itself, because the
// exporter decides when to try again.
var reconnect = grpcbackoff.Config{BaseDelay: exportTimeout, Multiplier: 1, MaxDelay: exportTimeout}

type observedHandshake struct {
	credentials.TransportCredentials
	transport *grpcTransport
}

func (h *observedHandshake) ClientHandshake(ctx context.Context, authority string, raw net.Conn) (net.Conn, credentials.AuthInfo, error) {
	conn, info, err := h.TransportCredentials.ClientHandshake(ctx, authority, raw)
	h.transport.connectErr.Store(&err)
	return conn, info, err
}

func (t *grpcTransport) close() {
	_ = t.conn.Close() // Close fails only if the connection is already closed.
}

func (t *grpcTransport) export(ctx context.Context, request [][]byte, headers http.Header) outcome {
	for name := range headers {
		ctx = metadata.AppendToOutgoingContext(ctx, name, headers.Get(name))
	}
	// Store the encoded request as unknown fields, which are marshaled verbatim, so that the records need not be parsed
	// again.
	var message collectorpb.ExportTraceServiceRequest
	message.ProtoReflect().SetUnknown(bytes.Join(request, nil))
	var server peer.Peer
	response, err := collectorpb.NewTraceServiceClient(t.conn).Export(ctx, &message, grpc.Peer(&server))
	switch connectErr := t.connectErr.Load(); {
	case err == nil:
		return readPartialSuccess(response)
	case server.Addr != nil:
		return readStatus(status.Convert(err))
	case connectErr != nil && *connectErr != nil:
		return readNetworkError(*connectErr)
	}
	return readNetworkError(err) // The request was not sent, so the error message comes from gRPC and not from the endpoint, and is safe to log.
}

// readStatus converts a gRPC error status into an outcome. It follows the table of retryable codes in the OTLP
// specification.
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
		result.failure, result.isThrottled = auditlog.Overloaded, true
	}
	return result
}
