package wasm

import (
	"slices"
	"sync"
	"unicode/utf8"
)

const (
	maxMetrics, maxMetricName = 1000, 256
	// discardedMetric is the ID given to every metric that exceeds a limit. Such metrics are dropped instead of failing
	// the request. Otherwise one client that caused too many metric names would make other clients' requests fail.
	discardedMetric = maxMetrics + 1
)

// MetricType is the type of a metric, numbered as in the proxy-wasm ABI.
type MetricType uint32

// The types of metrics.
const (
	Counter MetricType = iota
	Gauge
	Histogram
)

// Metric is a metric that a plugin has defined, with its current value.
type Metric struct {
	Name string
	Type MetricType
	// Value is the metric's current value. For a Histogram, it is the sum of Count samples.
	Value int64
	Count uint64
}

// metrics holds the metrics that a plugin has defined. A metric's ID is its index plus 1.
type metrics struct {
	mu  sync.Mutex
	all []Metric
}

// Metrics returns a snapshot of the metrics that the plugin has defined.
func (p *Plugin) Metrics() []Metric {
	p.metrics.mu.Lock()
	defer p.metrics.mu.Unlock()
	return slices.Clone(p.metrics.all)
}

func (in *instance) defineMetric(a []uint64) status {
	kind := MetricType(a[0])
	name, ok := in.view(a[1], a[2])
	switch {
	case !ok:
		return statusInvalidMemory
	case kind > Histogram:
		return statusBadArgument
	}
	m := &in.plugin.metrics
	m.mu.Lock()
	defer m.mu.Unlock()
	i := slices.IndexFunc(m.all, func(m Metric) bool { return m.Type == kind && m.Name == string(name) })
	if i < 0 {
		if i = len(m.all); i == maxMetrics || len(name) > maxMetricName || !utf8.Valid(name) {
			in.write(levelWarn, []byte("A metric was discarded: a plugin can have at most 1,000 metrics, with names of up to 256 bytes of UTF-8"))
			return in.put32(a[3], discardedMetric)
		}
		m.all = append(m.all, Metric{Name: string(name), Type: kind})
	}
	return in.put32(a[3], uint32(i+1))
}

// withMetric wraps f as a host function whose first argument is a metric ID. It looks up the metric and passes it to f
// with the second argument.
func withMetric(f func(*instance, *Metric, uint64) status) func(*instance, []uint64) status {
	return func(in *instance, a []uint64) status {
		if id := uint32(a[0]); id == discardedMetric {
			return f(in, &Metric{Type: Gauge}, a[1])
		}
		m, i := &in.plugin.metrics, uint32(a[0])-1
		m.mu.Lock()
		defer m.mu.Unlock()
		if i >= uint32(len(m.all)) {
			return statusNotFound
		}
		return f(in, &m.all[i], a[1])
	}
}

func (*instance) incrementMetric(m *Metric, delta uint64) status {
	if m.Type == Histogram || m.Type == Counter && int64(delta) < 0 {
		return statusBadArgument
	}
	m.Value += int64(delta)
	return statusOK
}

func (*instance) recordMetric(m *Metric, value uint64) status {
	if m.Type == Gauge {
		m.Value = 0
	}
	m.Value += int64(value)
	m.Count++
	return statusOK
}

func (in *instance) getMetric(m *Metric, address uint64) status {
	return in.put64(address, uint64(m.Value))
}
