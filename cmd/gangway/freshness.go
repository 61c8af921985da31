package main

import (
	"net/http"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/gangway-serving/gangway/cmd/internal/cachefreshness"
)

// freshnessMonitor is the Monitor that the gangway_stale_seconds metric reports on. It is a global variable because
// this metric, like all of the manager's metrics, is registered before the manager is created.
var freshnessMonitor atomic.Pointer[cachefreshness.Monitor]

func init() {
	metrics.Registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_stale_seconds",
		Help: "Time since this replica lost its API server connection. The value is 0 unless the replica is unready because of the lost connection.",
	}, func() float64 {
		if monitor := freshnessMonitor.Load(); monitor != nil {
			return monitor.StaleSeconds()
		}
		return 0
	}))
}

// addFreshness adds a readiness check that fails when the replica has lost contact with the API server, because its
// webhooks would then validate requests against stale caches.
func addFreshness(mgr ctrl.Manager, monitor *cachefreshness.Monitor) error {
	freshnessMonitor.Store(monitor)
	if err := monitor.SetupWithManager(mgr); err != nil {
		return err
	}
	return mgr.AddReadyzCheck("api-server", func(*http.Request) error { return monitor.Err() })
}
