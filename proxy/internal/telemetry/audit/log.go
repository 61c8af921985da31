// Package audit sends one OpenTelemetry span for each inference request, with its prompt and response, to an OTLP
// endpoint.
//
// A [Record] reserves space in the buffer before its request is sent to a backend, so a served request never loses its
// prompt for lack of space. With auditLogOnFailure: Reject, that space is freed only when an endpoint has confirmed the
// record. With Drop, it is also freed when the endpoint rejects the record, as OTLP specifies.
package audit

import (
	"context"
	"crypto/rand"
	"errors"
	"net"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/proxy/internal/random"
)

const (
	// flushTimeout is how long Close waits for the remaining records to be exported. It fits into the ten seconds of a
	// Pod's grace period that remain after the drain.
	flushTimeout = 8 * time.Second
	// startTimeout is how long requests may wait for the first export to succeed after the proxy has started. Rejecting
	// them at once would make every rolling update fail some requests. Waiting for the export before becoming Ready
	// would block updates during an outage.
	startTimeout = 10 * time.Second
	// lossMemory is how long State keeps reporting that a record was lost, and rejectionMemory is how long it keeps
	// reporting that a request was rejected.
	lossMemory, rejectionMemory = 5 * time.Minute, 10 * time.Second
)

// ErrUnavailable means that a request must be rejected or interrupted, because it cannot be recorded.
var ErrUnavailable = errors.New("the audit log cannot record requests")

// Log is a proxy Pod's audit log. It buffers the records of requests, and exports them in the background.
type Log struct {
	settings auditlog.Settings
	log      logr.Logger
	dial     DialFunc
	seed     random.Seed
	buffer   *buffer
	metrics  *metrics
	envelope envelope
	// process is a random ID of this process, and rules is the settings' RulesID. Both are reported in State.
	process, rules string
	// senders is the number of concurrent exports.
	senders int

	// ctx is canceled to stop the exporter and the probing of a candidate destination. workers waits for both
	// goroutines.
	ctx     context.Context
	stop    context.CancelFunc
	workers sync.WaitGroup
	// starting is canceled when requests no longer have to wait for the first export.
	starting    context.Context
	endStarting context.CancelFunc

	mu sync.Mutex
	destinations
	// hasRefusedRecords is true if the endpoint works, but rejects some of the queued records.
	hasRefusedRecords                    bool
	lastLoss, lastStripped, lastRejected time.Time
}

// DialFunc opens a connection to the endpoint, or to the HTTP proxy.
type DialFunc func(ctx context.Context, network, address string) (net.Conn, error)

// New returns a Log that starts exporting at the first call of Configure. The registry and dial can be nil.
func New(s auditlog.Settings, log logr.Logger, registry prometheus.Registerer, dial DialFunc, seed random.Seed) *Log {
	s = s.WithDefaults()
	if dial == nil {
		dial = (&net.Dialer{}).DialContext
	}
	l := &Log{settings: s, log: log, dial: dial, seed: seed, envelope: newEnvelope(s.Resource), process: rand.Text()[:8], rules: s.RulesID()}
	l.senders = int(min(max(s.BufferSize/(16*s.MaxRecordSize), 1), maxSenders))
	// An export over gRPC holds two copies of its batch: the joined records, and the encoded request.
	l.buffer = newBuffer(int(s.BufferSize - 2*int64(l.senders)*s.MaxRecordSize))
	l.metrics = newMetrics(registry, l)
	l.ctx, l.stop = context.WithCancel(context.Background())
	l.starting, l.endStarting = context.WithCancel(l.ctx)
	return l
}

// Settings returns the Log's settings, with defaults applied. The caller must not modify them.
func (l *Log) Settings() *auditlog.Settings { return &l.settings }

// State returns what the Gateway's status reports about this Pod. The Log can be nil.
func (l *Log) State() auditlog.State {
	if l == nil {
		return auditlog.State{}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	s := auditlog.State{
		Enabled: true, Process: l.process, Rules: l.rules,
		Failure: l.failure, Starting: !l.hasAccepted && l.failure == "", Holding: l.buffer.isHolding(),
		Dropping: isRecent(l.lastLoss, lossMemory), Stripping: isRecent(l.lastStripped, lossMemory),
		Rejecting: l.rejectsAll() && l.starting.Err() != nil || isRecent(l.lastRejected, rejectionMemory),
	}
	if s.Failure == "" && l.hasRefusedRecords {
		s.Failure = auditlog.RecordsRefused
	}
	if l.hasAccepted {
		s.Destination = l.currentID
	}
	if l.candidate != nil {
		s.SwitchFailure = l.candidate.failure
	}
	return s
}

func isRecent(t time.Time, period time.Duration) bool { return !t.IsZero() && time.Since(t) < period }

func (l *Log) mayDrop() bool { return l.settings.OnFailure == auditlog.Drop }

// rejectsAll reports whether new requests must be rejected even if the buffer has space. With auditLogOnFailure:
// Reject, that is the case if the endpoint has never worked, or has a failure that needs an operator. The caller must
// hold the mutex.
func (l *Log) rejectsAll() bool { return !l.mayDrop() && (!l.hasAccepted || isPermanent(l.failure)) }

func isPermanent(f auditlog.Failure) bool { return isRefusal(f) || f == auditlog.InvalidSecret }

// isRefusal reports whether f means that the endpoint sent a response that is not retryable according to OTLP.
func isRefusal(f auditlog.Failure) bool { return f == auditlog.Refused || f == auditlog.Unauthorized }

// acceptsRequests reports whether the endpoint's state allows new requests, which is always true with
// auditLogOnFailure: Drop. If the Pod has just started, it waits for the first export.
func (l *Log) acceptsRequests(ctx context.Context) bool {
	if l.mayDrop() {
		return true
	}
	select {
	case <-l.starting.Done():
	case <-ctx.Done():
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	return !l.rejectsAll()
}

// reject counts a request that cannot be recorded, and returns ErrUnavailable. It records the time only if the cause is
// a full buffer, because State detects the other causes directly.
func (l *Log) reject(isForSpace bool) error {
	if isForSpace {
		l.count(l.metrics.rejected, 1, &l.lastRejected)
	} else {
		l.metrics.rejected.Inc()
	}
	return ErrUnavailable
}

// count adds n to a metric and stores the current time in last, so that State can report the event.
func (l *Log) count(metric prometheus.Counter, n int, last *time.Time) {
	if n > 0 {
		metric.Add(float64(n))
		l.mu.Lock()
		defer l.mu.Unlock()
		*last = time.Now()
	}
}

// Close exports the remaining records, and counts the records that it could not send. It waits for up to flushTimeout.
// With auditLogOnFailure: Reject, it waits for up to extraTime longer if records of served requests remain. l can be
// nil.
func (l *Log) Close(extraTime time.Duration) {
	if l == nil {
		return
	}
	l.buffer.close()
	l.buffer.awaitEmpty(flushTimeout)
	if mustKeepRecords := !l.mayDrop() && l.buffer.isHolding(); mustKeepRecords && extraTime > 0 {
		l.log.Info("Waiting for the audit log endpoint before stopping", "timeout", extraTime.Round(time.Second).String())
		l.buffer.awaitEmpty(extraTime)
	}
	l.mu.Lock()
	l.stop() // The mutex keeps Configure from starting a worker after this.
	l.mu.Unlock()
	l.workers.Wait()
	served, unserved := l.buffer.abandon()
	l.metrics.skipped.Add(float64(unserved))
	if served > 0 {
		l.count(l.metrics.unsent, served, &l.lastLoss)
		// Prometheus will not scrape this Pod again, so the count is logged too.
		l.log.Error(nil, "Audit records are lost, because they could not be sent before shutdown", "records", served, "reason", l.State().Failure)
	}
}
