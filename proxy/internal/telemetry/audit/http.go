package audit

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	collectorpb "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/proxy/internal/transport/retryafter"
)

const maxResponseSize = 64 << 10

// httpTransport does not follow redirects, which could send prompts and credentials to another host.
type httpTransport struct {
	url       string
	transport *http.Transport
}

func newHTTPTransport(url string, dial DialFunc) *httpTransport {
	return &httpTransport{url, &http.Transport{
		Proxy: http.ProxyFromEnvironment, DialContext: dial, MaxIdleConnsPerHost: maxSenders, IdleConnTimeout: time.Minute,
	}}
}

func (t *httpTransport) close() { t.transport.CloseIdleConnections() }

func (t *httpTransport) export(ctx context.Context, request *collectorpb.ExportTraceServiceRequest, headers http.Header) outcome {
	data, err := proto.Marshal(request)
	if err != nil {
		return outcome{failure: auditlog.Refused, cause: fmt.Errorf("encode the request: %w", err)}
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, t.url, bytes.NewReader(data))
	if err != nil {
		return outcome{failure: auditlog.Refused, cause: err}
	}
	r.Header = headers
	r.Header.Set("Content-Type", "application/x-protobuf")
	r.Header.Set("User-Agent", userAgent)
	r.Header["Idempotency-Key"] = nil // This lets net/http resend the request if the endpoint has just closed an idle connection.
	response, err := t.transport.RoundTrip(r)
	if err != nil {
		return outcome{failure: auditlog.Unreachable, cause: err}
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, maxResponseSize))
	if err != nil && response.StatusCode/100 == 2 {
		return outcome{failure: auditlog.Unreachable, cause: err}
	}
	return readResponse(response, body)
}

func readResponse(response *http.Response, body []byte) outcome {
	cause, contentType := fmt.Errorf("the endpoint responded with status %d", response.StatusCode), response.Header.Get("Content-Type")
	switch status := response.StatusCode; {
	case status == http.StatusTooManyRequests, status == http.StatusBadGateway, status == http.StatusServiceUnavailable, status == http.StatusGatewayTimeout:
		return outcome{failure: auditlog.Overloaded, cause: cause, retryAfter: retryafter.Delay(response.Header, time.Now())}
	case status == http.StatusUnauthorized, status == http.StatusForbidden, status == http.StatusProxyAuthRequired:
		return outcome{failure: auditlog.Unauthorized, cause: cause}
	case status/100 != 2:
		return outcome{failure: auditlog.Refused, cause: cause}
	case strings.HasPrefix(contentType, "text/html") && len(body) > 0:
		// A login page or a web application's fallback route would otherwise swallow every record.
		return outcome{failure: auditlog.Refused, cause: fmt.Errorf("%w and a web page, so it is not an OTLP endpoint", cause)}
	}
	// Some endpoints respond with a body of their own, which reports no partial success.
	var result collectorpb.ExportTraceServiceResponse
	if strings.Contains(contentType, "json") {
		_ = protojson.UnmarshalOptions{DiscardUnknown: true}.Unmarshal(body, &result)
	} else {
		_ = proto.Unmarshal(body, &result)
	}
	return accepted(&result)
}
