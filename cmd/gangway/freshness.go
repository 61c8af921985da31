package main

import (
	"net/http"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/gangway-serving/gangway/cmd/internal/cachefreshness"
)

// measured is the Monitor whose state the metric shows. Like all metrics of the manager, that exists before the manager.
var measured atomic.Pointer[cachefreshness.Monitor]

func init() {
	metrics.Registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_stale_seconds",
		Help: "Time since this replica lost its API server connection. The value is 0 unless the replica is unready because of the lost connection.",
	}, func() float64 {
		if monitor := measured.Load(); monitor != nil {
			return monitor.StaleSeconds()
		}
		return 0
	}))
}

// addFreshness makes a replica that has lost the API server unready, because its webhooks would judge by old caches.
func addFreshness(mgr ctrl.Manager, monitor *cachefreshness.Monitor) error {
	measured.Store(monitor)
	if err := monitor.SetupWithManager(mgr); err != nil {
		return err
	}
	return mgr.AddReadyzCheck("api-server", func(*http.Request) error { return monitor.Err() })
}
