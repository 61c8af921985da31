package discovery

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

const prefix = "gangway_gateway_xds_"

type metrics struct {
	streams                   prometheus.Gauge
	terminations              *prometheus.CounterVec
	resources, bytes, refused *prometheus.CounterVec
	refusedReports            *prometheus.CounterVec
	sendDuration, lag         prometheus.Histogram
}

func newMetrics(registry prometheus.Registerer) *metrics {
	factory := promauto.With(registry)
	counter := func(name, help, label string) *prometheus.CounterVec {
		return factory.NewCounterVec(prometheus.CounterOpts{Name: prefix + name, Help: help}, []string{label})
	}
	histogram := func(name, help string) prometheus.Histogram {
		return factory.NewHistogram(prometheus.HistogramOpts{Name: prefix + name, Help: help, Buckets: prometheus.ExponentialBuckets(0.001, 4, 8)})
	}
	return &metrics{
		streams:        factory.NewGauge(prometheus.GaugeOpts{Name: prefix + "streams", Help: "Number of connected proxy Pods."}),
		terminations:   counter("stream_terminations_total", "Number of terminated xDS streams, by reason.", "reason"),
		resources:      counter("resources_sent_total", "Number of resources sent to proxy Pods, by type.", "type"),
		bytes:          counter("sent_bytes_total", "Total size of the responses sent to proxy Pods, by type.", "type"),
		refused:        counter("responses_refused_total", "Number of responses that proxy Pods rejected (NACK), by type.", "type"),
		refusedReports: counter("reports_refused_total", "Number of rejected reports from proxy Pods, by reason.", "reason"),
		sendDuration:   histogram("send_duration_seconds", "Time to write a response to an xDS stream."),
		lag:            histogram("ack_lag_seconds", "Time that a proxy Pod takes to acknowledge or reject an entire published snapshot."),
	}
}
