package nodes

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

type metrics struct {
	depth, pending    prometheus.Gauge
	enqueued, dropped prometheus.Counter
	flush             prometheus.Histogram
}

func newMetrics(registry prometheus.Registerer) *metrics {
	const prefix = "gangway_gateway_nodes_"
	factory := promauto.With(registry)
	return &metrics{
		depth: factory.NewGauge(prometheus.GaugeOpts{
			Name: prefix + "queue_depth", Help: "Number of proxy Pods queued for a Lease update.",
		}),
		pending: factory.NewGauge(prometheus.GaugeOpts{
			Name: prefix + "pending", Help: "Number of proxy Pods whose Lease update is queued or waiting to be queued.",
		}),
		enqueued: factory.NewCounter(prometheus.CounterOpts{
			Name: prefix + "enqueued_total", Help: "Number of times a proxy Pod was queued for a Lease update.",
		}),
		dropped: factory.NewCounter(prometheus.CounterOpts{
			Name: prefix + "dropped_total",
			Help: "Number of proxy Pod state changes dropped because the Lease queue was full. The control plane writes the latest state later.",
		}),
		flush: factory.NewHistogram(prometheus.HistogramOpts{
			Name: prefix + "flush_duration_seconds", Help: "Time to write a proxy Pod's state to its Lease.",
		}),
	}
}
