// Package audit sends one OpenTelemetry span for each inference request, with its prompt and response, to an OTLP endpoint.
//
// A [Record] reserves space in the buffer before its request is served, so a served request never loses its record for lack of
// space. At worst, the record is truncated. The space is freed when the endpoint has accepted or refused the record.
package audit

import (
	"context"
	"errors"
	"net"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

const (
	// flushTimeout ends within the ten seconds that a Pod's grace period leaves after the drain.
	flushTimeout = 8 * time.Second
	// lossMemory and rejectionMemory are how long the State reports a lost record and a rejected request.
	lossMemory, rejectionMemory = 5 * time.Minute, 10 * time.Second
)

// ErrUnavailable means that a request must be rejected, because it cannot be recorded.
var ErrUnavailable = errors.New("the audit log cannot record requests")

// Log is the audit log of a proxy Pod.
type Log struct {
	settings auditlog.Settings
	log      logr.Logger
	buffer   *buffer
	client   *client
	metrics  *metrics
	// senders is the number of concurrent exports.
	senders int

	failure                atomic.Value
	lastLoss, lastRejected atomic.Pointer[time.Time]

	stop    context.CancelFunc
	stopped chan struct{}
}

// DialFunc opens a connection to the endpoint.
type DialFunc func(ctx context.Context, network, address string) (net.Conn, error)

// New starts exporting. The registry and dial can be nil.
func New(s auditlog.Settings, log logr.Logger, registry prometheus.Registerer, dial DialFunc) *Log {
	s = s.WithDefaults()
	l := &Log{settings: s, log: log, client: newClient(&s, dial), stopped: make(chan struct{})}
	l.senders = int(min(max(s.BufferSize/(16*s.MaxRecordSize), 1), maxSenders))
	// An export holds two copies of its batch: the joined records, and the encoded request.
	l.buffer = newBuffer(int(s.BufferSize - 2*int64(l.senders)*s.MaxRecordSize))
	l.failure.Store(auditlog.Failure(""))
	l.metrics = newMetrics(registry, l)
	ctx, stop := context.WithCancel(context.Background())
	l.stop = stop
	go l.export(ctx)
	return l
}

// Settings returns the settings with their defaults. The caller must not change them.
func (l *Log) Settings() *auditlog.Settings { return &l.settings }

// State returns what the Gateway's status reports about this Pod. The Log can be nil.
func (l *Log) State() auditlog.State {
	if l == nil {
		return auditlog.State{}
	}
	isRejecting := l.rejectsAll() || isRecent(l.lastRejected.Load(), rejectionMemory)
	return auditlog.State{Enabled: true, Failure: l.lastFailure(), Dropping: isRecent(l.lastLoss.Load(), lossMemory), Rejecting: isRejecting}
}

func isRecent(t *time.Time, period time.Duration) bool { return t != nil && time.Since(*t) < period }

func (l *Log) lastFailure() auditlog.Failure { return l.failure.Load().(auditlog.Failure) }

// rejectsAll reports whether OnFailure is Reject and the last export failed permanently.
func (l *Log) rejectsAll() bool {
	return l.settings.OnFailure == auditlog.Reject && isPermanent(l.lastFailure())
}

func isPermanent(f auditlog.Failure) bool {
	return f != "" && f != auditlog.Unreachable && f != auditlog.Overloaded
}

func (l *Log) countLost(result prometheus.Counter, records int) {
	if records > 0 {
		result.Add(float64(records))
		l.lastLoss.Store(new(time.Now()))
	}
}

// Close exports the remaining records, and counts those that are still unsent after flushTimeout. The Log can be nil.
func (l *Log) Close() {
	if l == nil {
		return
	}
	timeout := time.AfterFunc(flushTimeout, l.stop)
	defer timeout.Stop()
	l.buffer.close()
	<-l.stopped
	l.stop()
	l.client.close()
	if unsent := l.buffer.abandon(); unsent > 0 {
		l.countLost(l.metrics.unsent, unsent)
		// Prometheus will not scrape this Pod again, so the count is logged too.
		l.log.Error(nil, "Audit records are lost, because they could not be sent before shutdown", "records", unsent, "reason", l.lastFailure())
	}
}
