package proxy

import (
	"cmp"
	"errors"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/middleware/auditing"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/audit"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/spans"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// statusDisconnected is the status in metrics and logs of requests whose client did not wait for a response.
const statusDisconnected = 499

// observation counts and logs what a server does.
type observation struct {
	metrics   *metrics
	accessLog *AccessLog
	audit     *audit.Log
}

func (p *Proxy) observation() observation {
	return observation{p.metrics, p.options.AccessLog, p.audit}
}

// firstByte notes that the body of the response of a server begins. Model servers send the headers before they compute.
func (s *observation) firstByte(l *accesslog.Record) {
	l.FirstByte = l.Age()
	s.metrics.firstByte.Observe(l.FirstByte)
}

// webSocketOpened ends the audit record of a WebSocket, which would otherwise stay in memory for as long as the connection.
func (s *observation) webSocketOpened(req *request.Request) {
	if req.Audit != nil {
		req.CompleteLog()
		auditing.End(s.audit, req, spanResult(req))
	}
}

// observe counts, traces and logs a request that has ended.
func (s *observation) observe(req *request.Request, w http.ResponseWriter) {
	l := &req.Log
	l.Status = cmp.Or(l.Status, statusDisconnected)
	if req.Client.GRPC {
		h := w.Header()
		l.GRPCStatus = cmp.Or(h.Get(request.GRPCStatusHeader), h.Get(http.TrailerPrefix+request.GRPCStatusHeader))
	}
	// A client without a key must not be able to fill the collector.
	if req.Replied && l.Status == http.StatusUnauthorized {
		req.Span.IgnoreClient()
	}
	if req.Span.Sampled() {
		l.TraceID = req.Span.TraceID()
		req.Span.End(spanResult(req))
	}
	if s.audit != nil {
		auditing.End(s.audit, req, spanResult(req))
	}
	s.write(l, req.Err)
	s.metrics.duration.Observe(l.Duration)
	s.metrics.requests.add(l.Route, req.CountedStatus(), time.Now())
}

// spanResult returns what the span of a request says of it.
func spanResult(req *request.Request) spans.Result {
	l := &req.Log
	r := spans.Result{
		Method: l.Method, Scheme: req.Client.Scheme, Host: routing.Hostname(l.Host), Path: l.Path, Client: l.Client, UserAgent: l.UserAgent,
		RequestID: l.RequestID, Route: l.Route, Backend: l.Cluster, APIClient: l.APIClient,
		Status: l.Status, InputTokens: l.InputTokens, OutputTokens: l.OutputTokens, CachedTokens: l.CachedTokens,
		ErrorType: req.ErrorType(),
	}
	if u := req.Usage; u != nil && !u.FirstToken.IsZero() {
		r.FirstToken = u.FirstToken.Sub(l.Time).Seconds()
	}
	r.Failed = req.CountedStatus() >= http.StatusInternalServerError || r.ErrorType == request.ErrorIncomplete
	if e, ok := errors.AsType[*request.Error](req.Err); ok && r.ErrorType != "" {
		r.ErrorType = cmp.Or(e.Code, r.ErrorType)
	}
	return r
}

// log starts the record of a connection.
func (*observation) log(protocol string, l *routing.Listener, client string) *accesslog.Record {
	return &accesslog.Record{Time: time.Now(), Protocol: protocol, Listener: l.Name, Client: client}
}

// ended counts and logs a connection.
func (s *observation) ended(l *accesslog.Record, err error) {
	result := "forwarded"
	if l.Endpoint == "" {
		result = "rejected"
	}
	s.metrics.connections.total.WithLabelValues(l.Listener, result).Inc()
	s.write(l, err)
}

// write completes and logs a record. If its error is a refusal at a limit, it is counted.
func (s *observation) write(l *accesslog.Record, err error) {
	l.Duration = l.Age()
	if err != nil {
		l.Error = err.Error()
		if f, ok := errors.AsType[*request.Error](err); ok && f.Limit != "" {
			s.metrics.refused.WithLabelValues(f.Limit).Inc()
		}
	}
	if s.accessLog != nil && !s.accessLog.add(l) {
		s.metrics.unlogged.Inc()
	}
}
