package audit

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

type metrics struct {
	exported, stripped, dropped, refused, unsent, skipped prometheus.Counter
	truncated, rejected                                   prometheus.Counter
}

func newMetrics(registry prometheus.Registerer, l *Log) *metrics {
	factory := promauto.With(registry)
	records := factory.NewCounterVec(prometheus.CounterOpts{
		Name: "gangway_proxy_audit_records_total",
		Help: "Number of audit records, by result: `exported`, `stripped` (exported without its content, which the endpoint refused), " +
			"`dropped` (the buffer was full), `refused` (by the endpoint), `unsent` (at shutdown), or `skipped` (the request never reached a backend, and its record found no space or no time to be sent).",
	}, []string{"result"})
	gauge := func(name, help string, value func() float64) {
		factory.NewGaugeFunc(prometheus.GaugeOpts{Name: name, Help: help}, value)
	}
	gauge("gangway_proxy_audit_buffer_bytes", "Memory that is used or reserved for the audit records of open requests and for unsent records.",
		func() float64 { return float64(l.buffer.size()) })
	gauge("gangway_proxy_audit_buffer_limit_bytes", "Memory that is available for audit records: `auditLogBufferSize` minus the space for exports in progress.",
		func() float64 { return float64(l.buffer.limit()) })
	gauge("gangway_proxy_audit_export_failing", "1 if the latest export to the audit log endpoint failed, or if the endpoint keeps refusing a record. Otherwise 0.", func() float64 {
		if l.State().Failure != "" {
			return 1
		}
		return 0
	})
	return &metrics{
		exported: records.WithLabelValues("exported"), dropped: records.WithLabelValues("dropped"), refused: records.WithLabelValues("refused"),
		unsent: records.WithLabelValues("unsent"), skipped: records.WithLabelValues("skipped"), stripped: records.WithLabelValues("stripped"),
		truncated: factory.NewCounter(prometheus.CounterOpts{
			Name: "gangway_proxy_audit_truncated_records_total", Help: "Number of audit records in which part of the prompt or the response is missing.",
		}),
		rejected: factory.NewCounter(prometheus.CounterOpts{
			Name: "gangway_proxy_audit_rejected_requests_total", Help: "Number of requests that were rejected with status 503, or interrupted, because they could not be recorded.",
		}),
	}
}
