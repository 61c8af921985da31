package fleet

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"k8s.io/apimachinery/pkg/util/wait"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

const measureInterval = 10 * time.Second

// Metrics registers the gauge of missing load reports, and returns a Runnable that keeps it up to date on the leader.
func (v *View) Metrics(registry prometheus.Registerer) manager.RunnableFunc {
	gauge := promauto.With(registry).NewGaugeVec(prometheus.GaugeOpts{
		Name: "gangway_gateway_missing_load_reports",
		Help: "Number of a Gateway's proxy Pods whose load report is missing or stale. Missing reports prevent scale-down.",
	}, []string{"gateway"})
	return func(ctx context.Context) error {
		wait.UntilWithContext(ctx, func(ctx context.Context) {
			missing, err := v.missingReports(ctx)
			if err != nil {
				ctrl.LoggerFrom(ctx).Error(err, "Cannot count the missing reports of data planes")
				return
			}
			gauge.Reset()
			for gateway, n := range missing {
				gauge.WithLabelValues(gateway).Set(float64(n))
			}
		}, measureInterval)
		return nil
	}
}

// missingReports returns the number of proxy Pods whose load report is missing, for each Gateway that routes to models
// and does not run Envoy.
func (v *View) missingReports(ctx context.Context) (map[string]int, error) {
	x, missing := v.index.Load(), map[string]int{}
	if x == nil {
		return missing, nil
	}
	for gateway, models := range x.routed {
		if len(models) == 0 || x.envoy[gateway] {
			continue
		}
		planes, err := v.Of(ctx, gateway)
		if err == nil {
			err = v.CheckReplicas(ctx, planes)
		}
		if err != nil {
			return nil, err
		}
		missing[gateway.String()] = 0
		for _, p := range reports(planes) {
			if p.Missing != "" {
				missing[gateway.String()]++
			}
		}
	}
	return missing, nil
}
