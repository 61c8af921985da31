// Package modelmetrics defines the proxy's Prometheus metrics by model and route. They follow OpenTelemetry's
// conventions for generative AI. No label value comes from a request, so clients cannot create series.
package modelmetrics

import (
	"strconv"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

// idleTime is how long a model must go without requests before its series may be deleted.
const idleTime = time.Hour

// Metrics holds the metric vectors for all models and routes.
type Metrics struct {
	Tokens, FirstToken, PerToken, Duration, QueueWait *prometheus.HistogramVec
	Requests, Waiting                                 *prometheus.GaugeVec
	roles                                             *prefilldecode.Metrics

	mu     sync.Mutex
	series map[labels]*Series
}

type labels struct{ model, route string }

// Series holds the metrics of one model on one route.
type Series struct {
	FirstToken prometheus.Observer
	Waiting    prometheus.Gauge
	// Roles returns the series for prefill/decode disaggregation. It creates them on the first call, because most
	// models are not disaggregated.
	Roles func() *prefilldecode.Series

	labels
	all                   *Metrics
	input, output, cached prometheus.Observer
	perToken, successes   prometheus.Observer
	requests              prometheus.Gauge
	// queueWaits maps each priority to the Observer for its queue wait times.
	queueWaits sync.Map
	// open counts the in-flight requests, and lastEnd is when a request last ended. Both are guarded by the mutex of
	// Metrics.
	open    int
	lastEnd time.Time
}

// New returns Metrics, and registers them unless the registry is nil.
func New(registry prometheus.Registerer) *Metrics {
	factory := promauto.With(registry)
	histogram := func(name, help string, buckets []float64, labels ...string) *prometheus.HistogramVec {
		return factory.NewHistogramVec(prometheus.HistogramOpts{Name: name, Help: help, Buckets: buckets}, append([]string{"model", "route"}, labels...))
	}
	gauge := func(name, help string) *prometheus.GaugeVec {
		return factory.NewGaugeVec(prometheus.GaugeOpts{Name: name, Help: help}, []string{"model", "route"})
	}
	return &Metrics{
		Tokens: histogram("gen_ai_client_token_usage", "Number of tokens per request, by type: `input`, `output`, or `cached` (a subset of `input`).",
			prometheus.ExponentialBuckets(1, 4, 11), "gen_ai_token_type"),
		FirstToken: histogram("gen_ai_server_time_to_first_token_seconds", "Time to first token (TTFT), measured from receiving "+
			"the request headers to streaming the first generated text.",
			[]float64{0.01, 0.02, 0.04, 0.06, 0.08, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10, 30, 60, 300}),
		PerToken: histogram("gen_ai_server_time_per_output_token_seconds", "Mean time per token in a completed stream, excluding the first token.",
			[]float64{0.001, 0.005, 0.01, 0.015, 0.025, 0.05, 0.075, 0.1, 0.15, 0.2, 0.3, 0.5, 1, 2.5}),
		Duration: histogram("gen_ai_server_request_duration_seconds", "Time between receiving a model request's headers and completing the response, "+
			"by error: `429`, `499` (client disconnected), `4xx`, `5xx`, or `incomplete`. The `error_type` label is empty for a success.",
			prometheus.ExponentialBuckets(0.01, 2, 17), "error_type"),
		QueueWait: histogram("gangway_proxy_queue_wait_seconds", "Time that a request was queued or buffered in the proxy Pod, by priority.",
			prometheus.ExponentialBuckets(0.01, 3, 11), "priority"),
		Requests: gauge("gangway_proxy_model_open_requests", "Number of open requests to a model, including waiting requests."),
		Waiting:  gauge("gangway_proxy_model_waiting_requests", "Number of requests to a model that are queued or buffered in the proxy Pod."),
		roles:    prefilldecode.NewMetrics(factory),
		series:   map[labels]*Series{},
	}
}

// Open returns the Series for a backend cluster and route, and counts a request as in flight until Series.Close is
// called.
func (m *Metrics) Open(cluster, route string) *Series {
	l := labels{xdsname.Model(cluster), xdsname.Route(route)}
	m.mu.Lock()
	defer m.mu.Unlock()
	s := m.series[l]
	if s == nil {
		m.dropIdle()
		s = m.newSeries(l)
		m.series[l] = s
	}
	s.open++
	s.requests.Inc()
	return s
}

func (m *Metrics) newSeries(l labels) *Series {
	return &Series{
		labels:     l,
		all:        m,
		FirstToken: m.FirstToken.WithLabelValues(l.model, l.route),
		Waiting:    m.Waiting.WithLabelValues(l.model, l.route),
		Roles:      sync.OnceValue(func() *prefilldecode.Series { return m.roles.Series(l.model, l.route) }),
		input:      m.Tokens.WithLabelValues(l.model, l.route, "input"),
		output:     m.Tokens.WithLabelValues(l.model, l.route, "output"),
		cached:     m.Tokens.WithLabelValues(l.model, l.route, "cached"),
		perToken:   m.PerToken.WithLabelValues(l.model, l.route),
		successes:  m.Duration.WithLabelValues(l.model, l.route, ""),
		requests:   m.Requests.WithLabelValues(l.model, l.route),
	}
}

// dropIdle deletes the series that have had no request for idleTime, so that memory does not keep growing as models are
// created and deleted.
func (m *Metrics) dropIdle() {
	for l, s := range m.series {
		if s.open > 0 || time.Since(s.lastEnd) < idleTime {
			continue
		}
		delete(m.series, l)
		vectors := append(m.roles.Vectors(), m.Tokens.MetricVec, m.FirstToken.MetricVec, m.PerToken.MetricVec, m.Duration.MetricVec,
			m.QueueWait.MetricVec, m.Requests.MetricVec, m.Waiting.MetricVec)
		for _, v := range vectors {
			v.DeletePartialMatch(prometheus.Labels{"model": l.model, "route": l.route})
		}
	}
}

// Close records the end of a request that Metrics.Open counted as in flight.
func (s *Series) Close() {
	s.all.mu.Lock()
	defer s.all.mu.Unlock()
	s.open--
	s.lastEnd = time.Now()
	s.requests.Dec()
}

// ObserveDuration records a request that has ended. errorType is empty for a success.
func (s *Series) ObserveDuration(errorType string, seconds float64) {
	durations := s.successes
	if errorType != "" {
		durations = s.all.Duration.WithLabelValues(s.model, s.route, errorType)
	}
	durations.Observe(seconds)
}

// ObserveQueueWait records how long a request with the given priority waited in the queue.
func (s *Series) ObserveQueueWait(priority int, waited time.Duration) {
	waits, found := s.queueWaits.Load(priority)
	if !found {
		waits, _ = s.queueWaits.LoadOrStore(priority, s.all.QueueWait.WithLabelValues(s.model, s.route, strconv.Itoa(priority)))
	}
	waits.(prometheus.Observer).Observe(waited.Seconds())
}

// ObserveTokens records a response's known token counts and, for a completed stream, its time per output token.
// firstToken is zero if the response was not streamed.
func (s *Series) ObserveTokens(r usage.Result, firstToken time.Time) {
	if r.HasInput {
		s.input.Observe(float64(r.Input))
		s.cached.Observe(float64(r.Cached))
	}
	if r.HasOutput {
		s.output.Observe(float64(r.Output))
	}
	if r.Complete && r.Output > 1 && !firstToken.IsZero() {
		s.perToken.Observe(time.Since(firstToken).Seconds() / float64(r.Output-1))
	}
}
