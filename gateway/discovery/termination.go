package discovery

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// These are the reasons why a stream ends, as they appear in the reason label of stream_terminations_total.
const (
	shutdown         = "shutdown"
	clientDisconnect = "client_disconnect"
	streamError      = "stream_error"
	sendTimedOut     = "send_timeout"
	ackTimedOut      = "ack_timeout"
	superseded       = "superseded"
	invalidRequest   = "invalid_request"
	staleReplica     = "stale_replica"
	other            = "other"
)

// termination is an error that says why a stream ended.
type termination struct {
	reason  string
	code    codes.Code
	message string
}

func (t *termination) Error() string { return t.message }

// GRPCStatus returns the status that the proxy Pod receives.
func (t *termination) GRPCStatus() *status.Status { return status.New(t.code, t.message) }

func invalid(format string, args ...any) error {
	return &termination{invalidRequest, codes.InvalidArgument, fmt.Sprintf(format, args...)}
}

// disconnected converts an error from reading or writing a stream into a termination.
func disconnected(err error) *termination {
	if errors.Is(err, io.EOF) {
		return &termination{clientDisconnect, codes.OK, "the proxy Pod closed the stream"}
	}
	if code := status.FromContextError(err).Code(); code == codes.Canceled || status.Code(err) == codes.Canceled {
		return &termination{clientDisconnect, codes.Canceled, err.Error()}
	}
	return &termination{streamError, status.Code(err), err.Error()}
}

func checkType(typeURL string) error {
	if all := slices.Concat(backendTypes, routingTypes); !slices.Contains(all, typeURL) {
		return invalid("type_url %q is not served; use one of %s", typeURL, strings.Join(all, ", "))
	}
	return nil
}

// shortType returns the message name in a type URL, for example Cluster.
func shortType(typeURL string) string { return typeURL[strings.LastIndex(typeURL, ".")+1:] }
