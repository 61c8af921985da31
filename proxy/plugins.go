package proxy

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/wasm"
	"github.com/gangway-serving/gangway/internal/wasm/settings"
	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var errNoModule = errors.New("the control plane has not sent the module")

// plugin is a version of a WasmPlugin. It is compiled in the background, so that other changes do not wait for it.
type plugin struct {
	settings.Plugin
	source   *routing.Filter
	failures atomic.Uint64
	// previous is the version that serves until this one is loaded, if there is one.
	previous atomic.Pointer[plugin]

	// loading is done when the fields below are set.
	loading  context.Context
	compiled *wasm.Module
	module   *wasm.Plugin
	err      error
}

// loadPlugin returns a version that follows last, which can be nil.
func loadPlugin(f *routing.Filter, last *plugin, o *Options) *plugin {
	loading, done := context.WithCancel(context.Background())
	p := &plugin{source: f, loading: loading}
	p.previous.Store(last)
	if p.err = json.Unmarshal(f.Config, &p.Plugin); p.err == nil && len(f.Secret) == 0 {
		p.err = errNoModule
	}
	sameModule := last != nil && bytes.Equal(last.source.Secret, f.Secret)
	go func() {
		if sameModule {
			<-last.loading.Done()
			p.compiled = last.compiled
		}
		if p.err == nil && p.compiled == nil {
			p.compiled, p.err = wasm.Compile(f.Secret)
		}
		if p.err == nil {
			p.module, p.err = p.compiled.Start(p.Plugin, o.BodyBufferBudget, o.Log)
		}
		if p.err != nil {
			o.Log.Error(p.err, "Cannot load a plugin", "plugin", p.Name)
		}
		done()
		p.previous.Store(nil)
		last.retire()
	}()
	return p
}

func (p *plugin) loaded() bool { return p.loading.Err() != nil }

// inForce returns the newest version that is loaded. If none is that can serve requests, they have to wait for p.
func (p *plugin) inForce() *plugin {
	if previous := p.previous.Load(); previous != nil && !p.loaded() {
		if v := previous.inForce(); v.loaded() && (v.err == nil || v.FailOpen) {
			return v
		}
	}
	return p
}

// implements is also true without a module, which a restarted control plane may be unable to fetch.
func (p *plugin) implements(f *routing.Filter) bool {
	return p.source == f || bytes.Equal(p.source.Config, f.Config) && (len(f.Secret) == 0 || bytes.Equal(p.source.Secret, f.Secret))
}

// failed counts a failure, and returns nil if the request goes on.
func (p *plugin) failed(err error) error {
	if p.failures.Add(1); p.FailOpen {
		return nil
	}
	return fmt.Errorf("%w: WasmPlugin %s: %w", errPlugin, p.Name, err)
}

// plugins are those of the last configuration, by policy. Only they have metrics.
type plugins struct {
	current atomic.Pointer[map[string]*plugin]
}

func newPlugins(registry prometheus.Registerer) *plugins {
	all := &plugins{}
	all.current.Store(&map[string]*plugin{})
	if registry != nil {
		registry.MustRegister(all)
	}
	return all
}

func (all *plugins) byPolicy() map[string]*plugin { return *all.current.Load() }

func (all *plugins) configure(t *routing.Table, o *Options) {
	last, next := all.byPolicy(), map[string]*plugin{}
	for _, f := range t.Filters {
		if f.Name != filter.Wasm {
			continue
		}
		if next[f.Policy] = last[f.Policy]; next[f.Policy] == nil || !next[f.Policy].implements(f) {
			next[f.Policy] = loadPlugin(f, last[f.Policy], o)
		}
		if len(f.Secret) > 0 {
			next[f.Policy].source = f
		}
	}
	all.current.Store(&next)
	for name, p := range last {
		if next[name] == nil {
			p.retire()
		}
	}
}

// retire ends the instances of a version once it is loaded. p can be nil.
func (p *plugin) retire() {
	if p == nil {
		return
	}
	context.AfterFunc(p.loading, func() {
		if p.module != nil {
			p.module.Retire()
		}
	})
}

var (
	pluginFailures = prometheus.NewDesc("gangway_proxy_wasm_failures_total", "Number of requests for which a WasmPlugin failed.", []string{"plugin"}, nil)
	pluginCounter  = prometheus.NewDesc("gangway_proxy_wasm_events_total", "Counters of WasmPlugins.", []string{"plugin", "name"}, nil)
	pluginGauge    = prometheus.NewDesc("gangway_proxy_wasm_value", "Gauges of WasmPlugins.", []string{"plugin", "name"}, nil)
	pluginSamples  = prometheus.NewDesc("gangway_proxy_wasm_samples", "Sum and count of the histograms of WasmPlugins.", []string{"plugin", "name"}, nil)
)

// Describe implements prometheus.Collector.
func (*plugins) Describe(out chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{pluginFailures, pluginCounter, pluginGauge, pluginSamples} {
		out <- d
	}
}

// Collect implements prometheus.Collector.
func (all *plugins) Collect(out chan<- prometheus.Metric) {
	for _, p := range all.byPolicy() {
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
