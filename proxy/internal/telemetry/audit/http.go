package audit

import (
	"context"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	collectorpb "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/proxy/internal/transport/retryafter"
)

const maxResponseSize = 64 << 10

// httpTransport sends OTLP exports over HTTP. It does not follow redirects, which could send prompts and credentials to
// another host.
type httpTransport struct {
	url     string
	network *egress.Unguarded
}

func (t *httpTransport) close() { t.network.CloseIdleConnections() }

func (t *httpTransport) export(ctx context.Context, request [][]byte, headers http.Header) outcome {
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, t.url, nil)
	if err != nil {
		return outcome{failure: auditlog.Unreachable, cause: err}
	}
	newBody := func() io.ReadCloser { return io.NopCloser(new(net.Buffers(slices.Clone(request)))) }
	r.Body, r.GetBody = newBody(), func() (io.ReadCloser, error) { return newBody(), nil }
	for _, piece := range request {
		r.ContentLength += int64(len(piece))
	}
	maps.Copy(r.Header, headers)
	r.Header.Set("Content-Type", "application/x-protobuf")
	r.Header.Set("User-Agent", userAgent)
	r.Header["Idempotency-Key"] = nil // This lets net/http resend the request if the endpoint has just closed an idle connection.
	response, err := t.network.RoundTrip(r)
	if err != nil {
		return readNetworkError(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, maxResponseSize))
	if err != nil && response.StatusCode/100 == 2 {
		return readNetworkError(err)
	}
	return readResponse(response, body)
}

func readResponse(response *http.Response, body []byte) outcome {
	cause, contentType := fmt.Errorf("the endpoint responded with status %d", response.StatusCode), response.Header.Get("Content-Type")
	switch status := response.StatusCode; {
	case status == http.StatusTooManyRequests, status == http.StatusBadGateway, status == http.StatusServiceUnavailable, status == http.StatusGatewayTimeout:
		delay := retryafter.Delay(response.Header, time.Now())
		isThrottled := delay > 0 || status == http.StatusTooManyRequests || status == http.StatusServiceUnavailable
		return outcome{failure: auditlog.Overloaded, cause: cause, retryAfter: delay, isThrottled: isThrottled}
	case status == http.StatusUnauthorized, status == http.StatusForbidden, status == http.StatusProxyAuthRequired:
		return outcome{failure: auditlog.Unauthorized, cause: cause}
	case status/100 != 2:
		return outcome{failure: auditlog.Refused, cause: cause}
	case strings.HasPrefix(contentType, "text/html") && len(body) > 0:
		// Treat a web page as a failure. Otherwise every record that is sent to a login page, or to a web application's
		// fallback route, would be lost silently.
		return outcome{failure: auditlog.Refused, cause: fmt.Errorf("%w and a web page, so it is not an OTLP endpoint", cause)}
	}
	// Ignore decoding errors. Some endpoints respond with a non-standard body, which counts as a full success.
	var result collectorpb.ExportTraceServiceResponse
	if strings.Contains(contentType, "json") {
		_ = protojson.UnmarshalOptions{DiscardUnknown: true}.Unmarshal(body, &result)
	} else {
		_ = proto.Unmarshal(body, &result)
	}
	return readPartialSuccess(&result)
}
