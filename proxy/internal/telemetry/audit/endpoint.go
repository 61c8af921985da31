package audit

import (
	"context"
	"crypto/tls"
	"errors"
	"maps"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	collectorpb "go.opentelemetry.io/proto/otlp/collector/trace/v1"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

const (
	exportTimeout = 30 * time.Second
	// proxyRefusalDelay is the wait after the HTTP proxy rejects an export. Rapid attempts with a wrong proxy password
	// could lock the company's account.
	proxyRefusalDelay = time.Minute
	userAgent         = "gangway"
)

// outcome is the result of one export.
type outcome struct {
	// failure is empty if the endpoint accepted the request.
	failure auditlog.Failure
	// cause is the error to write to the Pod's log. It never includes the endpoint's message, which could quote a
	// prompt.
	cause      error
	retryAfter time.Duration
	// isThrottled is true if the endpoint itself asked for a pause, so the Pod must slow down regardless of the cause.
	isThrottled bool
	// rejected is the number of spans that the endpoint reported as rejected in a partial success. The failure field is
	// then Refused.
	rejected int
}

// transport sends OTLP exports over HTTP or gRPC. The OpenTelemetry SDK's clients are unsuitable, because their errors
// do not say whether an export can be retried or how many spans were rejected.
type transport interface {
	// export sends an encoded ExportTraceServiceRequest, which is given as pieces to be concatenated.
	export(ctx context.Context, request [][]byte, headers http.Header) outcome
	close()
}

// endpoint sends exports to one Destination. Its settings do not change.
type endpoint struct {
	auditlog.Destination
	// httpProxy holds the corporate HTTP proxy's settings if the Destination uses that proxy, and otherwise only the
	// CAs.
	httpProxy egress.Proxy
	dial      DialFunc

	mu sync.Mutex
	// transport is nil until an export needs it.
	transport transport
}

func (l *Log) newEndpoint(d *auditlog.Destination) *endpoint {
	e := &endpoint{Destination: *d, httpProxy: egress.Proxy{Authorities: l.httpProxy.Authorities}, dial: l.dial}
	if d.UseProxy {
		e.httpProxy = l.httpProxy
	}
	return e
}

func (e *endpoint) equals(other *endpoint) bool {
	return e.Endpoint == other.Endpoint && e.UseProxy == other.UseProxy && e.SecretProblem == other.SecretProblem &&
		maps.EqualFunc(e.Headers, other.Headers, slices.Equal) && e.httpProxy.Equal(other.httpProxy)
}

func (e *endpoint) export(ctx context.Context, request [][]byte) outcome {
	switch {
	case e.SecretProblem != "":
		return outcome{failure: auditlog.InvalidSecret, cause: errors.New(e.SecretProblem)}
	case e.UseProxy && e.httpProxy.URL == "":
		return outcome{failure: auditlog.ProxyFailed, cause: errors.New("auditLogUseProxy is true, but the chart value gateway.httpProxy.url is not set")}
	}
	t, err := e.connect()
	if err != nil {
		return outcome{failure: auditlog.Unreachable, cause: err}
	}
	ctx, cancel := context.WithTimeout(ctx, exportTimeout)
	defer cancel()
	return t.export(ctx, request, e.Headers)
}

func (e *endpoint) connect() (transport, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.transport != nil {
		return e.transport, nil
	}
	u, err := url.Parse(e.Endpoint.URL)
	if err != nil {
		return nil, err
	}
	dial := func(ctx context.Context, address string, _ egress.Control) (net.Conn, error) {
		return e.dial(ctx, "tcp", address)
	}
	network := egress.NewUnguarded(u.Hostname(), e.httpProxy, dial, &http.Transport{
		ForceAttemptHTTP2: true, MaxIdleConnsPerHost: maxSenders, IdleConnTimeout: time.Minute, TLSHandshakeTimeout: exportTimeout,
	})
	if e.Endpoint.GRPC {
		e.transport, err = newGRPCTransport(u, network)
	} else {
		e.transport = &httpTransport{e.Endpoint.URL, network}
	}
	return e.transport, err
}

// disconnect makes the next export open a new connection. The old one may be dead without having been closed, for example after
// its node was lost, or it may lead to the only failing replica behind a Service. No export may be in progress.
func (e *endpoint) disconnect() {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.transport != nil {
		e.transport.close()
		e.transport = nil
	}
}

// readPartialSuccess returns the outcome of an export to which the endpoint responded with success. The outcome is
// still a failure if the response reports rejected spans.
func readPartialSuccess(response *collectorpb.ExportTraceServiceResponse) outcome {
	if rejected := response.GetPartialSuccess().GetRejectedSpans(); rejected > 0 {
		return outcome{failure: auditlog.Refused, cause: errors.New("the endpoint rejected spans in a partial success"), rejected: int(rejected)}
	}
	return outcome{}
}

// readNetworkError returns the outcome of an export that got no response from the endpoint.
func readNetworkError(err error) outcome {
	result := outcome{failure: auditlog.Unreachable, cause: err}
	_, isUnverified := errors.AsType[*tls.CertificateVerificationError](err)
	// crypto/tls does not export the type of a peer's alert, such as "certificate required".
	opErr, isOpErr := errors.AsType[*net.OpError](err)
	isAlertAboutCertificate := isOpErr && opErr.Op == "remote error" && strings.Contains(opErr.Err.Error(), "certificate")
	switch ofProxy, isOfProxy := errors.AsType[*egress.ProxyError](err); {
	case isUnverified, isAlertAboutCertificate, isOfProxy && ofProxy.IsUnknownCA:
		result.failure = auditlog.CertificateError
	case isOfProxy && ofProxy.IsRefusal:
		result.failure, result.retryAfter = auditlog.ProxyFailed, proxyRefusalDelay
	case isOfProxy:
		result.failure = auditlog.ProxyFailed
	}
	return result
}
