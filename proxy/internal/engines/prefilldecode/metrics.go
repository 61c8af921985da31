package prefilldecode

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
)

// Metrics holds the Prometheus metrics for all models with prefill and decode roles.
type Metrics struct {
	open               *prometheus.GaugeVec
	duration           *prometheus.HistogramVec
	outcomes, stranded *prometheus.CounterVec
}

// NewMetrics creates the prefill/decode metrics and registers them through factory.
func NewMetrics(factory promauto.Factory) *Metrics {
	return &Metrics{
		open: factory.NewGaugeVec(prometheus.GaugeOpts{
			Name: "gangway_proxy_role_open_requests", Help: "Number of open calls to a model's prefill or decode servers.",
		}, []string{"model", "route", "role"}),
		duration: factory.NewHistogramVec(prometheus.HistogramOpts{
			Name: "gangway_proxy_role_request_duration_seconds", Buckets: prometheus.ExponentialBuckets(0.01, 2, 17),
			Help: "Duration of a call to a prefill or decode server, by error: `429`, `499` (canceled), `4xx`, `5xx`, or `no_response`. The `error_type` label is empty for a success.",
		}, []string{"model", "route", "role", "error_type"}),
		outcomes: factory.NewCounterVec(prometheus.CounterOpts{
			Name: "gangway_proxy_prefill_decode_requests_total",
			Help: "Number of requests to a disaggregated model, by outcome: `transferred`, `no_hand_over`, `no_prefill`, `short_prompt`, or `unsuited`.",
		}, []string{"model", "route", "outcome"}),
		stranded: factory.NewCounterVec(prometheus.CounterOpts{
			Name: "gangway_proxy_stranded_hand_overs_total",
			Help: "Number of KV cache transfers that were unreadable, or that a decode server neither claimed nor freed. These " +
				"transfers can use resources on the prefill server until they time out.",
		}, []string{"model", "route"}),
	}
}

// Vectors returns all metric vectors. Each vector has the labels model and route.
func (m *Metrics) Vectors() []*prometheus.MetricVec {
	return []*prometheus.MetricVec{m.open.MetricVec, m.duration.MetricVec, m.outcomes.MetricVec, m.stranded.MetricVec}
}

// Series holds the prefill/decode metrics of one model on one route.
type Series struct {
	open     map[string]prometheus.Gauge
	duration prometheus.ObserverVec
	outcomes *prometheus.CounterVec
	stranded prometheus.Counter
}

// Series returns the metrics for one model and route. It initializes the counters to 0, so that rate queries include
// the first request.
func (m *Metrics) Series(model, route string) *Series {
	labels := prometheus.Labels{"model": model, "route": route}
	s := &Series{
		open: map[string]prometheus.Gauge{}, duration: m.duration.MustCurryWith(labels), outcomes: m.outcomes.MustCurryWith(labels),
		stranded: m.stranded.With(labels),
	}
	for _, role := range [...]string{balancing.Prefill, balancing.Decode} {
		s.open[role] = m.open.WithLabelValues(model, route, role)
	}
	for _, o := range [...]Outcome{Transferred, NoHandOver, NoPrefill, ShortPrompt, Unsuited} {
		s.outcomes.WithLabelValues(string(o))
	}
	return s
}

// Measure calls send, and records the call in the open-request and duration metrics of the given role. The call counts
// as open until it fails or its response body is closed.
func (s *Series) Measure(ctx context.Context, call *responsewatch.Call, role string, send func() (*http.Response, error)) (*http.Response, error) {
	start := time.Now()
	s.open[role].Inc()
	end := func(errorType string) {
		s.open[role].Dec()
		s.duration.WithLabelValues(role, errorType).Observe(time.Since(start).Seconds())
	}
	response, err := send()
	switch {
	case err != nil && errors.Is(context.Cause(ctx), context.Canceled):
		end("499")
	case err != nil:
		end("no_response")
	case response.StatusCode == http.StatusSwitchingProtocols:
		end("")
	default:
		responseBody, status := response.Body, response.StatusCode
		response.Body = &closer{responseBody, sync.OnceValue(func() error {
			end(responsewatch.ErrorType(cmp.Or(call.FailureStatus(), status)))
			return responseBody.Close()
		})}
	}
	return response, err
}
