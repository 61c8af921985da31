package metrics

import (
	"github.com/prometheus/client_golang/prometheus"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
)

var injections = prometheus.NewCounterVec(prometheus.CounterOpts{
	Name: prefix + "pod_injections_total",
	Help: "Number of created Pods that were meant for the Pod webhook, by result: `Injected`, `NotCalled`, or `Failed`. " +
		"For `NotCalled` and `Failed`, the manager sets the scheduling fields.",
}, []string{"result"})

func init() { crmetrics.Registry.MustRegister(injections) }

// RecordInjection counts a created Pod whose scheduling fields the Pod webhook was supposed to inject. result says
// whether the webhook did so.
func RecordInjection(result string) { injections.WithLabelValues(result).Inc() }
