package upstream

import (
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/proxy/internal/picking/peers"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/load"
)

// Metrics are those of all Clusters.
type Metrics struct {
	// OnOutdated is called when the engine at an address has turned out to take no data-parallel rank. It should call Clusters
	// again. Optional.
	OnOutdated func(cluster, address string)

	connectionFailures, ejections, resends prometheus.Counter
	// clusters are those in force.
	clusters atomic.Pointer[map[string]*Cluster]
	peers    *peers.Exchange
	load     load.Counts
}

// NewMetrics returns Metrics, and registers them if registry is not nil.
func NewMetrics(registry prometheus.Registerer) *Metrics {
	counter := func(name, help string) prometheus.Counter {
		return promauto.With(registry).NewCounter(prometheus.CounterOpts{Name: "gangway_proxy_" + name, Help: help})
	}
	m := &Metrics{
		connectionFailures: counter("upstream_connection_failures_total", "Number of connections to servers of backends that could not be opened."),
		ejections:          counter("upstream_ejections_total", "Number of times that a server got no requests for some time because it could not be reached or failed several requests in a row."),
		resends:            counter("upstream_resends_total", "Number of requests that were sent again because a server closed a kept-alive connection as it was reused."),
	}
	m.clusters.Store(new(map[string]*Cluster))
	m.peers = peers.NewExchange(m)
	promauto.With(registry).NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_proxy_peers", Help: "Number of other data planes of the Gateway with which this one shares where prompts were sent.",
	}, func() float64 { return float64(m.peers.Peers()) })
	if registry != nil {
		registry.MustRegister(checkCollector{m}, cacheCollector{m})
	}
	promauto.With(registry).NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_proxy_upstream_ejected_servers", Help: "Number of servers that were ejected and have not answered a request since, or that fail their health check.",
	}, func() (n float64) {
		for _, c := range *m.clusters.Load() {
			n += float64(c.ejected())
		}
		return n
	})
	return m
}

// Peers returns the exchange of all Clusters with the other data planes. It is nil if the Metrics are.
func (m *Metrics) Peers() *peers.Exchange {
	if m == nil {
		return nil
	}
	return m.peers
}

// Load returns the count of the work of all Clusters. The Metrics can be nil.
func (m *Metrics) Load() *load.Counts {
	if m == nil {
		return &load.Counts{}
	}
	return &m.load
}
