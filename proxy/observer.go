package proxy

import (
	"cmp"
	"errors"
	"net/http"
	"time"

	"github.com/google/uuid"

	"github.com/gangway-serving/gangway/proxy/routing"
)

const (
	// statusDisconnected is the status in metrics and logs of requests whose client did not wait for a response.
	statusDisconnected = 499
	requestIDHeader    = "X-Request-Id"
)

// observation counts and logs what a server does.
type observation struct {
	metrics   *metrics
	accessLog *AccessLog
}

// start begins the record of a request.
func (l *record) start(r *http.Request) {
	l.Time, l.Method, l.Host, l.Path, l.Protocol, l.UserAgent = time.Now(), r.Method, r.Host, pathOf(r.URL), r.Proto, r.UserAgent()
	if l.RequestID = r.Header.Get(requestIDHeader); l.RequestID == "" {
		l.RequestID = uuid.NewString()
	}
}

// addRequestID gives a response the ID of its request, unless it has one of its server.
func (e *exchange) addRequestID(h http.Header) {
	if h[requestIDHeader] == nil {
		h[requestIDHeader] = []string{e.record.RequestID}
	}
	// Anthropic's clients look here.
	if e.anthropic && h["Request-Id"] == nil {
		h["Request-Id"] = []string{e.record.RequestID}
	}
}

// age returns the seconds since the start.
func (l *record) age() float64 { return float64(time.Since(l.Time).Microseconds()) / 1e6 }

// firstByte notes that the body of the response of a server begins. Model servers send the headers before they compute.
func (e *exchange) firstByte() {
	e.record.FirstByte = e.record.age()
	e.server.metrics.firstByte.Observe(e.record.FirstByte)
}

// observe counts and logs a request.
func (e *exchange) observe() {
	l, m := &e.record, e.server.metrics
	l.Client, l.Status = e.origin.client, cmp.Or(l.Status, statusDisconnected)
	if e.attempts != nil {
		// The record has those of providers, which come last.
		count, last := e.attempts.Made()
		l.Attempts, l.Endpoint = l.Attempts+count, cmp.Or(l.Endpoint, last)
	}
	if e.grpc {
		h := e.out.w.Header()
		l.GRPCStatus = cmp.Or(h.Get(grpcStatus), h.Get(http.TrailerPrefix+grpcStatus))
	}
	if l.TraceID = e.span.TraceID(); l.TraceID != "" {
		e.span.End(e.traced())
	}
	e.server.write(l, e.err)
	m.duration.Observe(l.Duration)
	m.requests.add(l.Route, e.countedStatus(), time.Now())
}

// log starts the record of a connection.
func (*observation) log(protocol string, l *routing.Listener, client string) *record {
	return &record{Time: time.Now(), Protocol: protocol, Listener: l.Name, Client: client}
}

// ended counts and logs a connection.
func (s *observation) ended(l *record, err error) {
	result := "forwarded"
	if l.Endpoint == "" {
		result = "rejected"
	}
	s.metrics.connections.total.WithLabelValues(l.Listener, result).Inc()
	s.write(l, err)
}

// write completes and logs a record. If its error is a refusal at a limit, it is counted.
func (s *observation) write(l *record, err error) {
	l.Duration = l.age()
	if err != nil {
		l.Error = err.Error()
		if f, ok := errors.AsType[*failure](err); ok && f.limit != "" {
			s.metrics.refused.WithLabelValues(f.limit).Inc()
		}
	}
	if s.accessLog != nil && !s.accessLog.add(l) {
		s.metrics.unlogged.Inc()
	}
}
