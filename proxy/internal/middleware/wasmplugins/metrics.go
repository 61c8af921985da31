package wasmplugins

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/wasm"
)

var (
	pluginFailures = prometheus.NewDesc("gangway_proxy_wasm_failures_total", "Number of requests for which a WasmPlugin failed.", []string{"plugin"}, nil)
	pluginCounter  = prometheus.NewDesc("gangway_proxy_wasm_events_total", "Counters defined by WasmPlugins.", []string{"plugin", "name"}, nil)
	pluginGauge    = prometheus.NewDesc("gangway_proxy_wasm_value", "Gauges defined by WasmPlugins.", []string{"plugin", "name"}, nil)
	pluginSamples  = prometheus.NewDesc("gangway_proxy_wasm_samples", "Sum and count of the histograms defined by WasmPlugins.", []string{"plugin", "name"}, nil)
)

// Describe implements prometheus.Collector.
func (*Middleware) Describe(out chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{pluginFailures, pluginCounter, pluginGauge, pluginSamples} {
		out <- d
	}
}

// Collect implements prometheus.Collector.
func (mw *Middleware) Collect(out chan<- prometheus.Metric) {
	for _, p := range *mw.current.Load() {
		p = p.inForce()
		out <- prometheus.MustNewConstMetric(pluginFailures, prometheus.CounterValue, float64(p.failures.Load()), p.Name)
		if !p.loaded() || p.err != nil {
			continue
		}
		for _, m := range p.module.Metrics() {
			switch m.Type {
			case wasm.Counter:
				out <- prometheus.MustNewConstMetric(pluginCounter, prometheus.CounterValue, float64(m.Value), p.Name, m.Name)
			case wasm.Gauge:
				out <- prometheus.MustNewConstMetric(pluginGauge, prometheus.GaugeValue, float64(m.Value), p.Name, m.Name)
			case wasm.Histogram:
				out <- prometheus.MustNewConstSummary(pluginSamples, m.Count, float64(m.Value), nil, p.Name, m.Name)
			}
		}
	}
}
