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

// statusDisconnected is the status that metrics and logs record when the client disconnects before it gets a response.
const statusDisconnected = 499

// observation records a listener's requests and connections in the metrics, the access log and the audit log.
type observation struct {
	metrics   *metrics
	accessLog *AccessLog
	audit     *audit.Log
}

func (p *Proxy) observation() observation {
	return observation{p.metrics, p.options.AccessLog, p.audit}
}

// firstByte records the time to the first byte of a server's response body. The headers are not a useful signal,
// because model servers send them before they start computing.
func (o *observation) firstByte(l *accesslog.Record) {
	l.FirstByte = l.Age()
	o.metrics.firstByte.Observe(l.FirstByte)
}

// webSocketOpened finishes a WebSocket's audit record, which would otherwise stay in memory for the lifetime of the
// connection.
func (o *observation) webSocketOpened(req *request.Request) {
	if req.Audit != nil {
		req.CompleteLog()
		auditing.End(o.audit, req, spanResult(req))
	}
}

// observe counts, traces and logs a request that has ended.
func (o *observation) observe(req *request.Request, w http.ResponseWriter) {
	l := &req.Log
	l.Status = cmp.Or(l.Status, statusDisconnected)
	if req.Client.GRPC {
		h := w.Header()
		l.GRPCStatus = cmp.Or(h.Get(request.GRPCStatusHeader), h.Get(http.TrailerPrefix+request.GRPCStatusHeader))
	}
	// Ignore the client's sampling decision, so that a client without a valid key cannot flood the trace collector.
	if req.Replied && l.Status == http.StatusUnauthorized {
		req.Span.IgnoreClient()
	}
	if req.Span.Sampled() {
		l.TraceID = req.Span.TraceID()
		req.Span.End(spanResult(req))
	}
	if o.audit != nil {
		auditing.End(o.audit, req, spanResult(req))
	}
	o.write(l, req.Err)
	o.metrics.duration.Observe(l.Duration)
	o.metrics.requests.add(l.Route, req.CountedStatus(), time.Now())
}

// spanResult returns the attributes of a finished request for its trace span and audit record.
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

// log returns a new access log record for a connection or UDP session.
func (*observation) log(protocol string, l *routing.Listener, client string) *accesslog.Record {
	return &accesslog.Record{Time: time.Now(), Protocol: protocol, Listener: l.Name, Client: client}
}

// ended counts and logs a forwarded connection or UDP session that has ended or was rejected.
func (o *observation) ended(l *accesslog.Record, err error) {
	result := "forwarded"
	if l.Endpoint == "" {
		result = "rejected"
	}
	o.metrics.connections.total.WithLabelValues(l.Listener, result).Inc()
	o.write(l, err)
}

// write completes a record and adds it to the access log. If err is a rejection caused by a limit, write also counts
// the rejection.
func (o *observation) write(l *accesslog.Record, err error) {
	l.Duration = l.Age()
	if err != nil {
		l.Error = err.Error()
		if f, ok := errors.AsType[*request.Error](err); ok && f.Limit != "" {
			o.metrics.refused.WithLabelValues(f.Limit).Inc()
		}
	}
	if o.accessLog != nil && !o.accessLog.add(l) {
		o.metrics.unlogged.Inc()
	}
}
