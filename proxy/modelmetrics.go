package proxy

import (
	"errors"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/pair"
	"github.com/gangway-serving/gangway/proxy/internal/usage"
)

var tokenTypes = [...]string{"input", "output", "cached"}

// modelMetrics follow OpenTelemetry's conventions for generative AI. No label comes from a request.
type modelMetrics struct {
	tokens, firstToken, perToken, duration *prometheus.HistogramVec
	queueWait                              *prometheus.HistogramVec
	requests, waiting                      *prometheus.GaugeVec
	roles                                  *pair.Metrics

	mu     sync.Mutex
	series map[modelLabels]*modelSeries
}

type modelLabels struct{ model, route string }

type modelSeries struct {
	modelLabels
	tokens               [len(tokenTypes)]prometheus.Observer
	firstToken, perToken prometheus.Observer
	successes            prometheus.Observer
	requests, waiting    prometheus.Gauge
	// roles makes its series at the first call, since most models have no prefill and decode.
	roles func() *pair.Series
	// open and lastEnd require the lock of the modelMetrics.
	open    int
	lastEnd time.Time
}

func newModelMetrics(factory promauto.Factory) *modelMetrics {
	histogram := func(name, help string, buckets []float64, labels ...string) *prometheus.HistogramVec {
		return factory.NewHistogramVec(prometheus.HistogramOpts{Name: name, Help: help, Buckets: buckets}, append([]string{"model", "route"}, labels...))
	}
	gauge := func(name, help string) *prometheus.GaugeVec {
		return factory.NewGaugeVec(prometheus.GaugeOpts{Name: name, Help: help}, []string{"model", "route"})
	}
	return &modelMetrics{
		tokens: histogram("gen_ai_client_token_usage", "Tokens of a request to a model, by type: input, output, or cached, which is a part of input.",
			prometheus.ExponentialBuckets(1, 4, 11), "gen_ai_token_type"),
		firstToken: histogram("gen_ai_server_time_to_first_token_seconds", "Time from the headers of a request until the first generated text of its stream.",
			[]float64{0.01, 0.02, 0.04, 0.06, 0.08, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10, 30, 60, 300}),
		perToken: histogram("gen_ai_server_time_per_output_token_seconds", "Mean time for each token of a complete stream after its first.",
			[]float64{0.001, 0.005, 0.01, 0.015, 0.025, 0.05, 0.075, 0.1, 0.15, 0.2, 0.3, 0.5, 1, 2.5}),
		duration: histogram("gen_ai_server_request_duration_seconds", "Time from the headers of a request to a model until the end of its response, "+
			"by error: none, 429, 499 if the client left, 4xx, 5xx, or incomplete.", prometheus.ExponentialBuckets(0.01, 2, 17), "error_type"),
		queueWait: histogram("gangway_proxy_queue_wait_seconds", "Time for which a request has waited for a slot or for its model to wake, by priority.",
			prometheus.ExponentialBuckets(0.01, 3, 11), "priority"),
		requests: gauge("gangway_proxy_model_open_requests", "Number of open requests to a model, with those that wait."),
		waiting:  gauge("gangway_proxy_model_waiting_requests", "Number of requests to a model that the data plane holds back."),
		roles:    pair.NewMetrics(factory),
		series:   map[modelLabels]*modelSeries{},
	}
}

// modelOf returns NAMESPACE/NAME of the cluster KIND/NAMESPACE/NAME/PORT.
func modelOf(cluster string) string { return objectOf(cluster[strings.IndexByte(cluster, '/')+1:]) }

// objectOf returns NAMESPACE/NAME without what follows it.
func objectOf(name string) string {
	namespace, rest, _ := strings.Cut(name, "/")
	if object, _, more := strings.Cut(rest, "/"); more {
		return name[:len(namespace)+1+len(object)]
	}
	return name
}

// open counts a request until close is called.
func (m *modelMetrics) open(cluster, route string) *modelSeries {
	labels := modelLabels{modelOf(cluster), objectOf(route)}
	m.mu.Lock()
	defer m.mu.Unlock()
	s := m.series[labels]
	if s == nil {
		m.dropIdle()
		s = m.newSeries(labels)
		m.series[labels] = s
	}
	s.open++
	s.requests.Inc()
	return s
}

func (m *modelMetrics) close(s *modelSeries) {
	m.mu.Lock()
	defer m.mu.Unlock()
	s.open, s.lastEnd = s.open-1, time.Now()
	s.requests.Dec()
}

func (m *modelMetrics) newSeries(l modelLabels) *modelSeries {
	s := &modelSeries{
		modelLabels: l, successes: m.duration.WithLabelValues(l.model, l.route, ""),
		firstToken: m.firstToken.WithLabelValues(l.model, l.route), perToken: m.perToken.WithLabelValues(l.model, l.route),
		requests: m.requests.WithLabelValues(l.model, l.route), waiting: m.waiting.WithLabelValues(l.model, l.route),
		roles: sync.OnceValue(func() *pair.Series { return m.roles.Series(l.model, l.route) }),
	}
	for i, name := range tokenTypes {
		s.tokens[i] = m.tokens.WithLabelValues(l.model, l.route, name)
	}
	return s
}

// dropIdle keeps models that come and go from using more and more memory.
func (m *modelMetrics) dropIdle() {
	for l, s := range m.series {
		if s.open > 0 || time.Since(s.lastEnd) < idleRoute {
			continue
		}
		delete(m.series, l)
		for _, v := range append(m.roles.Vectors(),
			m.tokens.MetricVec, m.firstToken.MetricVec, m.perToken.MetricVec, m.duration.MetricVec, m.requests.MetricVec, m.waiting.MetricVec,
			m.queueWait.MetricVec,
		) {
			v.DeletePartialMatch(prometheus.Labels{"model": l.model, "route": l.route})
		}
	}
}

func (m *modelMetrics) observeDuration(s *modelSeries, errorType string, seconds float64) {
	durations := s.successes
	if errorType != "" {
		durations = m.duration.WithLabelValues(s.model, s.route, errorType)
	}
	durations.Observe(seconds)
}

// observeTokens leaves out what is not known. firstToken is zero without a stream.
func (s *modelSeries) observeTokens(r usage.Result, firstToken time.Time) {
	if r.HasInput {
		s.tokens[0].Observe(float64(r.Input))
		s.tokens[2].Observe(float64(r.Cached))
	}
	if r.HasOutput {
		s.tokens[1].Observe(float64(r.Output))
	}
	if r.Complete && r.Output > 1 && !firstToken.IsZero() {
		s.perToken.Observe(time.Since(firstToken).Seconds() / float64(r.Output-1))
	}
}

const errorIncomplete = "incomplete"

func errorType(status int, err error) string {
	switch {
	case status >= http.StatusBadRequest:
		return engine.ErrorType(status)
	case errors.Is(err, errDisconnected):
		return "499"
	case err != nil:
		return errorIncomplete
	}
	return ""
}
