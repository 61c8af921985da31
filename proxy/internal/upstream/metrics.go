package upstream

import (
	"strconv"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/balancer/prefixsync"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/testhooks"
)

// Metrics holds the Prometheus metrics and the other state that all Clusters share.
type Metrics struct {
	// OnOutdated, if set, is called when the engine at an address turns out to ignore or reject data-parallel ranks. It
	// should call Clusters again to rebuild the Cluster.
	OnOutdated func(cluster, address string)
	// Journal records when servers are ejected and when they return.
	Journal *health.Journal
	// MinWatchPeriod overrides health.MinWatchPeriod in tests that use a real clock.
	MinWatchPeriod time.Duration
	// TestHooks lets the simulation control the Clusters. It is zero in production.
	TestHooks testhooks.Settings
	// Handoff copies the index of cached prefixes between proxy Pods.
	Handoff *prefixsync.Handoff

	connectionFailures, resends prometheus.Counter
	// clusters are the current Clusters, including the prefill Clusters.
	clusters atomic.Pointer[map[string]*Cluster]
	peers    *prefixsync.Exchange
	load     load.Counts
}

// NewMetrics creates the Metrics, and registers them if registry is not nil.
func NewMetrics(registry prometheus.Registerer) *Metrics {
	counter := func(name, help string) prometheus.Counter {
		return promauto.With(registry).NewCounter(prometheus.CounterOpts{Name: "gangway_proxy_" + name, Help: help})
	}
	m := &Metrics{
		connectionFailures: counter("upstream_connection_failures_total", "Number of failed attempts to connect to backend servers."),
		Journal:            health.NewJournal(registry),
		resends:            counter("upstream_resends_total", "Number of requests resent because a server closed a reused keep-alive connection."),
	}
	m.clusters.Store(new(map[string]*Cluster))
	m.peers = prefixsync.NewExchange(m)
	m.Handoff = prefixsync.NewHandoff(m.peers, index{m}, registry)
	promauto.With(registry).NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_proxy_peers", Help: "Number of other proxy Pods with which this Pod shares prefix cache information.",
	}, func() float64 { return float64(m.peers.Peers()) })
	if registry != nil {
		registry.MustRegister(checkCollector{m}, cacheCollector{m}, outageCollector{m})
	}
	promauto.With(registry).NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_proxy_upstream_ejected_servers", Help: "Number of servers that are failing their health check or have not served a request since they were ejected.",
	}, func() (n float64) {
		for _, c := range *m.clusters.Load() {
			n += float64(c.health.Ejected())
		}
		return n
	})
	return m
}

// Peers returns the Exchange through which all Clusters share prefix cache information with other proxy Pods. It
// returns nil if m is nil.
func (m *Metrics) Peers() *prefixsync.Exchange {
	if m == nil {
		return nil
	}
	return m.peers
}

// minWatchPeriod returns m.MinWatchPeriod, or the default from package health if that is unset or m is nil.
func (m *Metrics) minWatchPeriod() time.Duration {
	if m == nil || m.MinWatchPeriod == 0 {
		return health.MinWatchPeriod
	}
	return m.MinWatchPeriod
}

// testHooks returns m.TestHooks, or the zero value if m is nil.
func (m *Metrics) testHooks() testhooks.Settings {
	if m == nil {
		return testhooks.Settings{}
	}
	return m.TestHooks
}

// Load returns the load counters of all Clusters. If m is nil, it returns new, empty counters.
func (m *Metrics) Load() *load.Counts {
	if m == nil {
		return &load.Counts{}
	}
	return &m.load
}

// Hear passes a notice from another proxy Pod to the balancer of the Cluster that it names. It implements
// prefixsync.Listener.
func (m *Metrics) Hear(n prefixsync.Notice) {
	if c := (*m.clusters.Load())[n.Cluster]; c != nil {
		c.picker.Hear(n)
	}
}

// LosePeer tells every Cluster's balancer that another proxy Pod is unreachable or has dropped notices. It implements
// prefixsync.Listener.
func (m *Metrics) LosePeer(peer uint64) {
	for _, c := range *m.clusters.Load() {
		c.picker.LosePeer(peer)
	}
}

var checkResults = prometheus.NewDesc("gangway_proxy_upstream_generate_check",
	"Equals 1 for each server that `healthCheck.generate` checks, by result: `working`, `busy`, `refused`, `unavailable`, "+
		"`silent`, or `hung`. If the check did not pass, the `code` label contains the response status.",
	[]string{"backend", "server", "result", "code"}, nil)

// checkCollector exports the result of each server's generate check. It reads the current servers at each scrape, so a
// removed server leaves no stale series.
type checkCollector struct{ *Metrics }

func (checkCollector) Describe(out chan<- *prometheus.Desc) { out <- checkResults }

func (cc checkCollector) Collect(out chan<- prometheus.Metric) {
	for _, c := range *cc.clusters.Load() {
		for address, v := range c.health.TokenChecks(healthOf(c.checked())) {
			code := ""
			if v.Status != 0 {
				code = strconv.Itoa(v.Status)
			}
			out <- prometheus.MustNewConstMetric(checkResults, prometheus.GaugeValue, 1, c.settings.Name, address, string(v.Result), code)
		}
	}
}

var (
	cacheSizes = prometheus.NewDesc("gangway_proxy_prefix_cache_size_tokens",
		"Total prefix cache size that prefix-aware load balancing assumes for a backend's servers.", []string{"backend"}, nil)
	cacheAccuracy = prometheus.NewDesc("gangway_proxy_prefix_cache_checked_tokens_total",
		"Number of prompt tokens in responses that report cached tokens. The `result` label is `right` (predicted correctly), "+
			"`missed` (predicted but not cached), or `unexpected` (cached but not predicted).", []string{"backend", "result"}, nil)
)

// cacheCollector exports the estimated size of each backend's prefix caches and the accuracy of the cache predictions.
// It reads the current backends at each scrape, so a removed backend leaves no stale series.
type cacheCollector struct{ *Metrics }

func (cacheCollector) Describe(out chan<- *prometheus.Desc) {
	out <- cacheSizes
	out <- cacheAccuracy
}

func (cc cacheCollector) Collect(out chan<- prometheus.Metric) {
	for _, c := range *cc.clusters.Load() {
		if c.role == balancing.Prefill || !c.picker.IsPrefixAware() {
			continue
		}
		sizes, accuracy := c.picker.Caches()
		total := 0
		for _, size := range sizes {
			total += size
		}
		out <- prometheus.MustNewConstMetric(cacheSizes, prometheus.GaugeValue, float64(total), c.Name())
		for result, tokens := range map[string]int64{"right": accuracy.Right, "missed": accuracy.Missed, "unexpected": accuracy.Unexpected} {
			out <- prometheus.MustNewConstMetric(cacheAccuracy, prometheus.CounterValue, float64(tokens), c.Name(), result)
		}
	}
}
