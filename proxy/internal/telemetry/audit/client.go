package audit

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	collectorpb "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	resourcepb "go.opentelemetry.io/proto/otlp/resource/v1"
	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"
	"golang.org/x/net/http/httpguts"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

const (
	exportTimeout = 30 * time.Second
	userAgent     = "gangway"
)

// outcome is the result of one export.
type outcome struct {
	// failure is empty if the endpoint accepted the request.
	failure auditlog.Failure
	// cause is for the Pod's log. It never includes the endpoint's message, which could quote a prompt.
	cause      error
	retryAfter time.Duration
	// rejected is the number of spans that a partial success reported.
	rejected int
}

// isRefusal reports whether the endpoint refused the records, so that OTLP forbids sending them again.
func (o outcome) isRefusal() bool {
	return o.failure == auditlog.Refused || o.failure == auditlog.Unauthorized
}

// transport is OTLP over HTTP or gRPC. The clients of the OpenTelemetry SDK do not fit here: their errors do not say whether an
// export can be retried or how many spans were rejected, and their headers cannot change when a Secret is rotated.
type transport interface {
	export(ctx context.Context, request *collectorpb.ExportTraceServiceRequest, headers http.Header) outcome
	close()
}

// client sends batches to the endpoint.
type client struct {
	transport
	headersDir string
	resource   *resourcepb.Resource
}

func newClient(s *auditlog.Settings, dial DialFunc) *client {
	c := &client{headersDir: s.HeadersDir, resource: &resourcepb.Resource{}}
	for _, key := range slices.Sorted(maps.Keys(s.Resource)) {
		c.resource.Attributes = append(c.resource.Attributes, stringAttribute(key, s.Resource[key]))
	}
	if s.Endpoint.GRPC {
		c.transport = newGRPCTransport(s.Endpoint.URL)
	} else {
		c.transport = newHTTPTransport(s.Endpoint.URL, dial)
	}
	return c
}

func (c *client) export(ctx context.Context, batch []entry) outcome {
	headers, err := readHeaders(c.headersDir)
	if err != nil {
		return outcome{failure: auditlog.InvalidSecret, cause: err}
	}
	ctx, cancel := context.WithTimeout(ctx, exportTimeout)
	defer cancel()
	spans := &tracepb.ResourceSpans{Resource: c.resource, ScopeSpans: []*tracepb.ScopeSpans{joinRecords(batch)}}
	result := c.transport.export(ctx, &collectorpb.ExportTraceServiceRequest{ResourceSpans: []*tracepb.ResourceSpans{spans}}, headers)
	if result.rejected >= len(batch) && len(batch) > 0 {
		result.failure, result.cause = auditlog.Refused, errors.New("the endpoint rejected every span in a batch")
	}
	return result
}

// readHeaders reads the mounted Secret for each export, so that a rotated credential takes effect without a restart.
func readHeaders(dir string) (http.Header, error) {
	headers := http.Header{}
	if dir == "" {
		return headers, nil
	}
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, fmt.Errorf("read auditLogSecret: %w", err)
	}
	for _, file := range files {
		name := file.Name()
		if strings.HasPrefix(name, "..") { // The kubelet keeps the versions of a volume under these names.
			continue
		}
		data, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return nil, fmt.Errorf("read auditLogSecret: %w", err)
		}
		value := strings.TrimSpace(strings.TrimPrefix(string(data), "\ufeff"))
		isPrintable := !strings.ContainsFunc(value, func(r rune) bool { return r < ' ' || r > '~' })
		if !httpguts.ValidHeaderFieldName(name) || !isPrintable {
			return nil, fmt.Errorf("the key %q in auditLogSecret is not a valid header; its value must be one line of ASCII text", name)
		}
		headers.Set(name, value)
	}
	if len(headers) == 0 {
		return nil, errors.New("auditLogSecret does not exist in the Gateway's namespace, or has no keys")
	}
	return headers, nil
}

func accepted(response *collectorpb.ExportTraceServiceResponse) outcome {
	return outcome{rejected: int(max(0, response.GetPartialSuccess().GetRejectedSpans()))}
}
