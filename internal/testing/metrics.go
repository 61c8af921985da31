package gangwaytesting

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil/promlint"
	dto "github.com/prometheus/client_model/go"
)

// LintMetrics fails the test for each of Gangway's own metrics that does not follow the Prometheus conventions.
func LintMetrics(t *testing.T, metrics map[string]Metric) {
	t.Helper()
	var families []*dto.MetricFamily
	for name, m := range metrics {
		if IsOwnMetric(name) {
			families = append(families, m.Family)
		}
	}
	problems, err := promlint.NewWithMetricFamilies(families).Lint()
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range problems {
		t.Errorf("%s: %s", p.Metric, p.Text)
	}
}

// IsOwnMetric reports whether a metric is defined by Gangway, and not by a library.
func IsOwnMetric(name string) bool {
	return strings.HasPrefix(name, "gangway_") || strings.HasPrefix(name, "gen_ai_")
}

// ReplaceMetricsTable returns the Markdown page with a regenerated metrics table below heading. The table has one row
// for each entry of meanings, which maps metric names to descriptions.
func ReplaceMetricsTable(t *testing.T, page, heading string, metrics map[string]Metric, meanings map[string]string) string {
	t.Helper()
	before, rest, found := strings.Cut(page, "\n"+heading+"\n")
	start := strings.Index(rest, "\n|")
	if !found || start < 0 {
		t.Fatalf("the page has no table below %q", heading)
	}
	_, after, _ := strings.Cut(rest[start+1:]+"\n", "\n\n")
	var table strings.Builder
	table.WriteString("| metric | type | labels | meaning |\n|---|---|---|---|\n")
	for _, name := range slices.Sorted(maps.Keys(meanings)) {
		labels := ""
		if l := metrics[name].Labels; len(l) > 0 {
			labels = "`" + strings.Join(l, "`, `") + "`"
		}
		kind := strings.ToLower(metrics[name].Family.GetType().String())
		fmt.Fprintf(&table, "| `%s` | %s | %s | %s |\n", name, kind, labels, meanings[name])
	}
	page = before + "\n" + heading + "\n" + rest[:start+1] + table.String()
	if after != "" {
		page += "\n" + after
	}
	return strings.TrimRight(page, "\n") + "\n"
}

// Metric describes a registered Prometheus metric: its variable labels, and its family with the type and help text.
type Metric struct {
	Labels []string
	Family *dto.MetricFamily
}

var descriptor = regexp.MustCompile(`^Desc{fqName: "([^"]+)".*variableLabels: {([^}]*)}}$`)

// RegisteredMetrics returns a registry's metrics by name, excluding the process and Go runtime metrics.
func RegisteredMetrics(t *testing.T, registerer prometheus.Registerer) map[string]Metric {
	t.Helper()
	registry := registerer.(*prometheus.Registry)
	descriptors := make(chan *prometheus.Desc, 1000)
	registry.Describe(descriptors)
	close(descriptors)
	metrics := map[string]Metric{}
	for d := range descriptors {
		fields := descriptor.FindStringSubmatch(d.String())
		if fields == nil {
			t.Fatalf("the descriptor has an unknown format: %s", d)
		}
		var registered prometheus.AlreadyRegisteredError
		if err := registry.Register(described{d}); !errors.As(err, &registered) {
			if IsOwnMetric(fields[1]) {
				t.Errorf("%s is not in a collector of its own: %v", fields[1], err)
			}
			continue
		}
		m := Metric{Family: gather(t, registered.ExistingCollector, fields[2])}
		if fields[2] != "" {
			m.Labels = strings.Split(fields[2], ",")
		}
		metrics[fields[1]] = m
	}
	return metrics
}

// described is a collector that reuses an already registered descriptor. The registry rejects it with an error that
// contains the original collector, which is how RegisteredMetrics obtains that collector.
type described struct{ *prometheus.Desc }

func (d described) Describe(c chan<- *prometheus.Desc) { c <- d.Desc }
func (d described) Collect(chan<- prometheus.Metric)   {}

// gather returns a collector's metric family. A metric with labels has no family until it has a series, so gather
// creates a temporary series.
func gather(t *testing.T, collector prometheus.Collector, labels string) *dto.MetricFamily {
	t.Helper()
	var vector *prometheus.MetricVec
	switch c := collector.(type) {
	case *prometheus.GaugeVec:
		vector = c.MetricVec
	case *prometheus.CounterVec:
		vector = c.MetricVec
	case *prometheus.HistogramVec:
		vector = c.MetricVec
	}
	if vector != nil && labels != "" {
		values := strings.Split(labels, ",")
		if _, err := vector.GetMetricWithLabelValues(values...); err != nil {
			t.Fatal(err)
		}
		defer vector.DeleteLabelValues(values...)
	}
	registry := prometheus.NewRegistry()
	registry.MustRegister(collector)
	families, err := registry.Gather()
	if err != nil || len(families) != 1 {
		t.Fatalf("the collector has %d metric families, want 1 (%v)", len(families), err)
	}
	return families[0]
}
