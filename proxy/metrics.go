package proxy

import (
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/modelmetrics"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

const requestsHelp = "Number of finished requests, by HTTPRoute (`NAMESPACE/NAME`) and status code class. " +
	"A route's series appear after the first request and expire after one hour without requests."

const connectionsHelp = "Number of finished non-HTTP connections and UDP sessions, by listener and result: " +
	"`forwarded` or `rejected` (no server was available)."

type metrics struct {
	requests  *requestCounter
	duration  prometheus.Histogram
	firstByte prometheus.Histogram
	refused   *prometheus.CounterVec
	models    *modelmetrics.Metrics
	unlogged  prometheus.Counter
	// connections holds the metrics for forwarded (non-HTTP) connections and UDP sessions.
	connections struct {
		total  *prometheus.CounterVec
		active prometheus.Gauge
	}
}

func newMetrics(registry prometheus.Registerer, l *limits) *metrics {
	buckets := []float64{0.001, 0.005, 0.025, 0.1, 0.5, 1, 2.5, 5, 10, 30, 60, 120, 300, 600}
	factory := promauto.With(registry)
	m := &metrics{
		requests: &requestCounter{description: prometheus.NewDesc("gangway_proxy_requests_total", requestsHelp, []string{"route", "code"}, nil)},
		duration: factory.NewHistogram(prometheus.HistogramOpts{
			Name: "gangway_proxy_request_duration_seconds", Help: "Time between receiving the request headers and completing the response.",
			Buckets: buckets,
		}),
		firstByte: factory.NewHistogram(prometheus.HistogramOpts{
			Name: "gangway_proxy_time_to_first_byte_seconds", Help: "Time between receiving the request headers and receiving the first byte of the server's response body.",
			Buckets: buckets,
		}),
		unlogged: factory.NewCounter(prometheus.CounterOpts{Name: "gangway_proxy_access_log_dropped_total", Help: "Number of " +
			"access log entries dropped because standard output was blocked."}),
	}
	m.connections.total = factory.NewCounterVec(prometheus.CounterOpts{
		Name: "gangway_proxy_connections_total",
		Help: connectionsHelp,
	}, []string{"listener", "result"})
	m.connections.active = factory.NewGauge(prometheus.GaugeOpts{
		Name: "gangway_proxy_active_connections", Help: "Number of open non-HTTP connections and UDP sessions.",
	})
	m.models = modelmetrics.New(registry)
	m.watchLimits(factory, l)
	if registry != nil {
		registry.MustRegister(m.requests)
	}
	return m
}

func (m *metrics) watchLimits(factory promauto.Factory, l *limits) {
	m.refused = factory.NewCounterVec(prometheus.CounterOpts{
		Name: "gangway_proxy_refused_total",
		Help: "Number of requests and connections rejected or terminated because of a limit. The `reason` label is one of the following: `" +
			strings.Join(request.Limits, "`, `") + "`.",
	}, []string{"reason"})
	for _, limit := range request.Limits {
		m.refused.WithLabelValues(limit)
	}
	gauge := func(name, help string, value func() int64) {
		factory.NewGaugeFunc(prometheus.GaugeOpts{Name: name, Help: help}, func() float64 { return float64(value()) })
	}
	gauge("gangway_proxy_active_requests", "Number of open requests.", l.requests.Load)
	gauge("gangway_proxy_client_connections", "Number of open client connections.", func() int64 { return int64(l.conns.count()) })
	gauge("gangway_proxy_client_connections_limit", "Maximum number of open client connections. The same limit applies to open requests.", func() int64 { return int64(l.conns.limit) })
	gauge("gangway_proxy_buffered_body_bytes", "Memory used by buffered request bodies.", l.bodies.Used)
	gauge("gangway_proxy_buffered_body_bytes_limit", "Memory limit for buffered request bodies.", func() int64 { return l.bodies.Total })
}

// idleRouteExpiry is how long a route's metric series are kept after its last request. Without expiry, routes that are
// replaced repeatedly would use more and more memory.
const idleRouteExpiry = time.Hour

// requestCounter is a Prometheus collector that counts responses by HTTPRoute and status code class.
type requestCounter struct {
	description *prometheus.Desc
	// routes maps each HTTPRoute's name to its *responses.
	routes sync.Map
}

type responses struct {
	classes [6]atomic.Uint64
	// last is the time of the route's latest request, in Unix seconds.
	last atomic.Int64
}

// add counts a response. route is NAMESPACE/NAME/RULE/MATCH, or empty.
func (c *requestCounter) add(route string, status int, now time.Time) {
	route = xdsname.Route(route)
	value, ok := c.routes.Load(route)
	if !ok {
		value, _ = c.routes.LoadOrStore(route, &responses{})
	}
	r := value.(*responses)
	r.last.Store(now.Unix())
	r.classes[min(max(status/100, 1), 5)].Add(1)
}

// Describe implements prometheus.Collector.
func (c *requestCounter) Describe(out chan<- *prometheus.Desc) { out <- c.description }

// Collect implements prometheus.Collector.
func (c *requestCounter) Collect(out chan<- prometheus.Metric) {
	c.collect(out, time.Now())
}

func (c *requestCounter) collect(out chan<- prometheus.Metric, now time.Time) {
	c.routes.Range(func(route, value any) bool {
		r := value.(*responses)
		if now.Unix()-r.last.Load() > int64(idleRouteExpiry.Seconds()) {
			c.routes.Delete(route)
			return true
		}
		for class := range r.classes {
			if n := r.classes[class].Load(); n > 0 {
				out <- prometheus.MustNewConstMetric(c.description, prometheus.CounterValue, float64(n), route.(string), string(rune('0'+class))+"xx")
			}
		}
		return true
	})
}
