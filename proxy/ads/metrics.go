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
	// disconnectedAt is nil while the data plane is connected.
	disconnectedAt atomic.Pointer[time.Time]
}

func newMetrics(registry prometheus.Registerer) *metrics {
	factory := promauto.With(registry)
	m := &metrics{
		connected: factory.NewGauge(prometheus.GaugeOpts{
			Name: "gangway_proxy_control_plane_connected", Help: "1 while the data plane receives its configuration from the control plane, otherwise 0.",
		}),
		version: factory.NewGaugeVec(prometheus.GaugeOpts{
			Name: "gangway_proxy_configuration_info", Help: "1 for the version of each type of resources that is in force. The saved configuration has none.",
		}, []string{"type", "version"}),
		updates: factory.NewCounterVec(prometheus.CounterOpts{
			Name: "gangway_proxy_configuration_updates_total", Help: "Number of responses of the control plane, by type and result: accepted, or refused because a resource is not valid.",
		}, []string{"type", "result"}),
	}
	m.setDisconnected()
	factory.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_proxy_control_plane_disconnected_seconds",
		Help: "Time for which the data plane has run without a control plane that sends it changes. 0 while it has one.",
	}, m.disconnectedSeconds)
	return m
}

func (m *metrics) setConnected() {
	m.connected.Set(1)
	m.disconnectedAt.Store(nil)
}

// setDisconnected keeps the time of the loss through the failed attempts that follow it.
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

// update counts a response.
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
