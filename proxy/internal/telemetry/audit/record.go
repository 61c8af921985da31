package audit

import (
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/genai"
)

const (
	// metadataSize covers everything in a record except its content. Each of those attributes has a maximum length.
	metadataSize = 10 << 10
	// responseReserve holds about 6,000 tokens. Reserving the maximum record size would limit a Pod to about 100 streams.
	responseReserve = 32 << 10
)

// Record collects the audit record of one request. Its methods must not be called concurrently.
type Record struct {
	log       *Log
	operation inference.Operation
	model     string
	content   genai.Content
	// output is nil if the record was dropped.
	output *genai.Output
	status int
	// reserved is the record's space in the buffer, and fixed is the part of it that the response cannot use.
	reserved, fixed int
}

// ContentLimit is the most that a record can hold of a prompt and a response together.
func (l *Log) ContentLimit() int { return int(l.settings.MaxRecordSize) - batchEnvelope - metadataSize }

// Begin reserves space for the record of a request. If there is none, it returns ErrUnavailable with Reject. With Drop, it returns
// a Record that does nothing.
func (l *Log) Begin(operation *inference.Operation, model string, input genai.Content) (*Record, error) {
	r := &Record{log: l, operation: *operation, model: model, content: input, fixed: metadataSize + input.Size()}
	r.reserved = r.fixed + min(responseReserve, l.ContentLimit())
	switch {
	case !l.rejectsAll() && l.buffer.open(r.reserved):
		r.output = genai.NewOutput(r.operation, l.ContentLimit(), r.reserve)
		return r, nil
	case l.settings.OnFailure == auditlog.Reject:
		l.metrics.rejected.Inc()
		l.lastRejected.Store(new(time.Now()))
		return nil, ErrUnavailable
	}
	l.countLost(l.metrics.dropped, 1)
	return &Record{}, nil
}

// reserve makes sure that the reservation includes this much space for the response.
func (r *Record) reserve(response int) bool {
	missing := r.fixed + response - r.reserved
	if missing > 0 && !r.log.buffer.grow(missing) {
		return false
	}
	r.reserved += max(0, missing)
	return true
}

// WriteHeader is called with the status and the headers that the client is sent.
func (r *Record) WriteHeader(status int, h http.Header) {
	if r.output != nil {
		r.status = status
		r.output.Begin(status, h)
	}
}

// Write is called with each part of the body that the client was sent.
func (r *Record) Write(p []byte) {
	if r.output != nil && len(p) > 0 {
		r.output.Write(p)
	}
}

// Discard ends a Record without exporting it.
func (r *Record) Discard() {
	if r.output != nil {
		r.log.buffer.cancel(r.reserved)
	}
}

// End queues the record for export.
func (r *Record) End(facts *Facts) {
	if r.output == nil {
		return
	}
	l := r.log
	r.output.Finish(&r.content, facts.Result.ErrorType == "")
	r.content.Fit(l.ContentLimit())
	if !r.reserve(metadataSize + r.content.Size() - r.fixed) {
		r.content.Fit(r.reserved - metadataSize)
	}
	if r.content.Truncated {
		l.metrics.truncated.Inc()
	}
	data, err := encodeSpan(r.span(facts), facts.Credentials)
	if err != nil {
		l.buffer.cancel(r.reserved)
		l.countLost(l.metrics.dropped, 1)
		l.log.Error(err, "Cannot encode an audit record")
		return
	}
	l.buffer.commit(r.reserved, data)
}

// AddUnserved records a request that was refused before Begin, without its content.
func (l *Log) AddUnserved(operation *inference.Operation, facts *Facts) {
	data, err := encodeSpan(newSpan(operation, facts), facts.Credentials)
	if err != nil || !l.buffer.addUnserved(data) {
		l.metrics.skipped.Inc()
	}
}
