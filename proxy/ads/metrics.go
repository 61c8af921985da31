package ads

import (
	"strings"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

type metrics struct {
	connected prometheus.Gauge
	version   *prometheus.GaugeVec
	updates   *prometheus.CounterVec
	// disconnectedAt is when the proxy Pod lost its control plane connection, or when it started. It is nil while
	// connected.
	disconnectedAt atomic.Pointer[time.Time]
}

func newMetrics(registry prometheus.Registerer) *metrics {
	factory := promauto.With(registry)
	m := &metrics{
		connected: factory.NewGauge(prometheus.GaugeOpts{
			Name: "gangway_proxy_control_plane_connected", Help: "Equals 1 while the proxy Pod is receiving configuration from the " +
				"control plane, and 0 otherwise.",
		}),
		version: factory.NewGaugeVec(prometheus.GaugeOpts{
			Name: "gangway_proxy_configuration_info", Help: "Equals 1 for the active version of each resource type. A configuration " +
				"restored from disk has no version.",
		}, []string{"type", "version"}),
		updates: factory.NewCounterVec(prometheus.CounterOpts{
			Name: "gangway_proxy_configuration_updates_total", Help: "Number of control plane responses, by type and result: " +
				"`accepted` or `refused` (a resource is invalid).",
		}, []string{"type", "result"}),
	}
	m.setDisconnected()
	factory.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_proxy_control_plane_disconnected_seconds",
		Help: "Time since the proxy Pod lost its control plane connection, or 0 while connected.",
	}, m.disconnectedSeconds)
	return m
}

func (m *metrics) setConnected() {
	m.connected.Set(1)
	m.disconnectedAt.Store(nil)
}

// setDisconnected records that there is no connection. Failed reconnection attempts keep the time of the original
// disconnect.
func (m *metrics) setDisconnected() {
	m.connected.Set(0)
	m.disconnectedAt.CompareAndSwap(nil, new(time.Now()))
}

func (m *metrics) disconnectedSeconds() float64 {
	if at := m.disconnectedAt.Load(); at != nil {
		return time.Since(*at).Seconds()
	}
	return 0
}

// update counts a response as accepted or rejected, and records the version of an accepted response.
func (m *metrics) update(typeURL, version string, err error) {
	name := typeURL[strings.LastIndex(typeURL, ".")+1:]
	if err != nil {
		m.updates.WithLabelValues(name, "refused").Inc()
		return
	}
	m.updates.WithLabelValues(name, "accepted").Inc()
	m.version.DeletePartialMatch(prometheus.Labels{"type": name})
	m.version.WithLabelValues(name, version).Set(1)
}
