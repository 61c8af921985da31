package workqueues

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
)

const prefix = "gangway_gateway_writer_"

var (
	factory, labels = promauto.With(ctrlmetrics.Registry), []string{"scope"}

	depth = factory.NewGaugeVec(prometheus.GaugeOpts{
		Name: prefix + "queue_depth",
		Help: "Number of objects awaiting reconciliation by the leader, by scope: `infrastructure`, `gateway-status`, `route-status`, or `policy-status`.",
	}, labels)
	triggers = factory.NewCounterVec(prometheus.CounterOpts{
		Name: prefix + "triggers_total", Help: "Number of changes that required reconciliation.",
	}, labels)
	merged = factory.NewCounterVec(prometheus.CounterOpts{
		Name: prefix + "merged_triggers_total", Help: "Number of changes reconciled together with an earlier change.",
	}, labels)
	retries = factory.NewCounterVec(prometheus.CounterOpts{
		Name: prefix + "retries_total", Help: "Number of failed reconciliations. The retry delay starts at 100 ms and doubles up to one minute.",
	}, labels)
	settling = factory.NewHistogramVec(prometheus.HistogramOpts{
		Name: prefix + "settle_duration_seconds", Help: "Time that a change waits before reconciliation starts.", Buckets: prometheus.ExponentialBuckets(0.001, 4, 9),
	}, labels)
)

type metrics struct {
	depth                     prometheus.Gauge
	triggers, merged, retries prometheus.Counter
	settling                  prometheus.Observer
}

func metricsOf(s Group) metrics {
	l := prometheus.Labels{"scope": string(s)}
	return metrics{depth.With(l), triggers.With(l), merged.With(l), retries.With(l), settling.With(l)}
}
