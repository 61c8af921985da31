package source

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

type metrics struct {
	triggers        *prometheus.CounterVec
	merged          prometheus.Counter
	wait, duration  prometheus.Histogram
	objects         *prometheus.GaugeVec
	published       prometheus.Counter
	failures        prometheus.Counter
	limited, faulty prometheus.Counter
}

func newMetrics(registry prometheus.Registerer) *metrics {
	factory := promauto.With(registry)
	counter := func(name, help string) prometheus.Counter {
		return factory.NewCounter(prometheus.CounterOpts{Name: "gangway_gateway_" + name, Help: help})
	}
	histogram := func(name, help string) prometheus.Histogram {
		return factory.NewHistogram(prometheus.HistogramOpts{
			Name: "gangway_gateway_" + name, Help: help, Buckets: prometheus.ExponentialBuckets(0.0005, 2, 14),
		})
	}
	return &metrics{
		triggers: factory.NewCounterVec(prometheus.CounterOpts{
			Name: "gangway_gateway_triggers_total", Help: "Number of changes that required translation, by object kind.",
		}, []string{"kind"}),
		merged:   counter("merged_triggers_total", "Number of changes translated together with an earlier change."),
		wait:     histogram("settle_duration_seconds", "Time that a change waits before translation starts."),
		duration: histogram("build_duration_seconds", "Time to translate changes and publish the result."),
		objects: factory.NewGaugeVec(prometheus.GaugeOpts{
			Name: "gangway_gateway_objects", Help: "Number of objects in the last translation, by kind.",
		}, []string{"kind"}),
		published: counter("published_snapshots_total", "Number of Gateway configurations published to proxy Pods."),
		failures:  counter("build_failures_total", "Number of configurations that failed to build. Any failure indicates a bug. Proxy Pods keep the previous configuration."),
		limited:   counter("limited_routes_total", "Number of HTTPRoutes rejected because of a limit."),
		faulty: counter("invalid_routes_total", "Number of routes that return a 500 response because proxy Pods would reject "+
			"the route's configuration."),
	}
}
