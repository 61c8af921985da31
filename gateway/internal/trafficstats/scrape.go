package trafficstats

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"net/http"
	"strings"
	"time"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// These are the names of the gangway-proxy metrics that this package reads.
const (
	tokens       = "gen_ai_client_token_usage"
	firstToken   = "gen_ai_server_time_to_first_token_seconds"
	perToken     = "gen_ai_server_time_per_output_token_seconds"
	duration     = "gen_ai_server_request_duration_seconds"
	openRequests = "gangway_proxy_model_open_requests"
	waiting      = "gangway_proxy_model_waiting_requests"
	usedSlots    = "gangway_proxy_queue_used_slots"
	queueWait    = "gangway_proxy_queue_wait_seconds"
	checks       = "gangway_proxy_upstream_generate_check"
	down         = "gangway_proxy_upstream_down"
	fallbacks    = "gangway_proxy_fallbacks_total"
	roleOpen     = "gangway_proxy_role_open_requests"
	roleDuration = "gangway_proxy_role_request_duration_seconds"
	outcomes     = "gangway_proxy_prefill_decode_requests_total"
	clientTokens = "gangway_proxy_client_tokens_total"
)

const maxBytes = 32 << 20

var (
	client = &http.Client{
		Timeout: 3 * time.Second, Transport: &http.Transport{DisableKeepAlives: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	// scrapes limits the number of concurrent requests to proxy Pods, and with it the memory for responses that are
	// being decoded.
	scrapes = make(chan struct{}, 8)
)

// series identifies a time series by its metric and labels. kind is the token type, error type, outcome or priority,
// depending on the metric.
type series struct{ metric, model, route, role, kind, client, policy string }

// sample contains one proxy Pod's per-model metrics at one point in time.
type sample struct {
	time   time.Time
	series map[series]histogram
	// checks are the health checks that have not passed.
	checks []adminapi.Check
}

func scrape(ctx context.Context, address string) (s sample, err error) {
	err = get(ctx, "http://"+address+"/metrics", func(body io.Reader) error {
		s, err = decode(body, time.Now())
		return err
	})
	return s, err
}

// get sends a GET request to a proxy Pod, and passes the response body to read.
func get(ctx context.Context, url string, read func(io.Reader) error) error {
	select {
	case scrapes <- struct{}{}:
		defer func() { <-scrapes }()
	case <-ctx.Done():
		return ctx.Err()
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return err
	}
	response, err := client.Do(request)
	if err != nil {
		return fmt.Errorf("%w; check that it is running and that NetworkPolicies allow traffic from the control plane", err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s responded with status %d", request.URL, response.StatusCode)
	}
	return read(http.MaxBytesReader(nil, response.Body, maxBytes))
}

func decode(text io.Reader, now time.Time) (sample, error) {
	s := sample{time: now, series: map[series]histogram{}}
	decoder := expfmt.NewDecoder(text, expfmt.NewFormat(expfmt.TypeTextPlain))
	for {
		family := &dto.MetricFamily{}
		switch err := decoder.Decode(family); {
		case errors.Is(err, io.EOF):
			return s, nil
		case err != nil:
			return sample{}, fmt.Errorf("read its metrics: %w", err)
		case strings.HasPrefix(family.GetName(), "envoy_"):
			return sample{}, errors.New("it runs Envoy, which does not report per-model metrics")
		}
		for _, m := range family.GetMetric() {
			s.add(family.GetName(), m)
		}
	}
}

func (s *sample) add(metric string, m *dto.Metric) {
	switch name := seriesOf(metric, m); {
	case metric == checks:
		s.addCheck(m, "")
	case metric == down && m.GetGauge().GetValue() > 0:
		s.addCheck(m, adminapi.BackendIsDown)
	case metric == fallbacks: // Skip this metric, because its series exist even for models that have not received any request.
	case name.model != "":
		s.series[name] = valueOf(m)
	}
}

// addCheck records a health check, unless the check has passed. If the result argument is empty, the result is taken
// from the metric's labels.
func (s *sample) addCheck(m *dto.Metric, result string) {
	labels := map[string]string{}
	for _, l := range m.GetLabel() {
		labels[l.GetName()] = l.GetValue()
	}
	result = cmp.Or(result, labels["result"])
	if result != "working" && result != "busy" {
		s.checks = append(s.checks, adminapi.Check{Backend: labels["backend"], Server: labels["server"], Result: result, Code: labels["code"]})
	}
}

func seriesOf(metric string, m *dto.Metric) series {
	name := series{metric: metric}
	for _, l := range m.GetLabel() {
		switch l.GetName() {
		case "model":
			name.model = l.GetValue()
		case "route":
			name.route = l.GetValue()
		case "role":
			name.role = l.GetValue()
		case "client":
			name.client = l.GetValue()
		case "policy":
			name.policy = l.GetValue()
		case "gen_ai_token_type", "type", "error_type", "outcome", "priority":
			name.kind = l.GetValue()
		}
	}
	return name
}

func valueOf(m *dto.Metric) histogram {
	source := m.GetHistogram()
	h := histogram{count: float64(source.GetSampleCount()), sum: source.GetSampleSum() + m.GetGauge().GetValue() + m.GetCounter().GetValue(), buckets: map[float64]float64{}}
	for _, b := range source.GetBucket() {
		if !math.IsInf(b.GetUpperBound(), 0) {
			h.buckets[b.GetUpperBound()] = float64(b.GetCumulativeCount())
		}
	}
	return h
}
