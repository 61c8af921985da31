package scaling

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

// metrics are the per-autoscaler gauges. Their autoscaler label is NAMESPACE/NAME, and only the leader exports values.
type metrics struct {
	requests, desired, serving, ready, atMax, unschedulable *prometheus.GaugeVec
}

func newMetrics(registry prometheus.Registerer) *metrics {
	gauge := func(name, help string) *prometheus.GaugeVec {
		return promauto.With(registry).NewGaugeVec(prometheus.GaugeOpts{Name: "gangway_gateway_autoscaler_" + name, Help: help}, []string{"autoscaler"})
	}
	return &metrics{
		requests: gauge("requests", "Number of open and queued requests that a ModelAutoscaler observes."),
		desired:  gauge("desired_replicas", "Number of replicas that a ModelAutoscaler requests."),
		serving:  gauge("serving_replicas", "Number of serving replicas in a ModelAutoscaler's target."),
		ready:    gauge("ready", "Equals 1 if a ModelAutoscaler's `Ready` condition is true, and 0 otherwise."),
		atMax: gauge("at_max_replicas", "Equals 1 if the load required more than `maxReplicas` replicas during the last "+
			"`scaleDownDelay` period, and 0 otherwise."),
		unschedulable: gauge("unschedulable", "Equals 1 if a ModelAutoscaler stopped scaling up because the requested replicas "+
			"cannot be scheduled, and 0 otherwise."),
	}
}

func (m *metrics) record(a *gangwayv1alpha1.ModelAutoscaler, p pass) {
	name := client.ObjectKeyFromObject(a).String()
	m.requests.WithLabelValues(name).Set(float64(p.requests))
	m.desired.WithLabelValues(name).Set(float64(p.decision.Replicas))
	m.serving.WithLabelValues(name).Set(float64(p.serving))
	m.ready.WithLabelValues(name).Set(oneIf(meta.IsStatusConditionTrue(a.Status.Conditions, gangwayv1alpha1.ConditionReady)))
	m.atMax.WithLabelValues(name).Set(oneIf(p.decision.AboveMax))
	m.unschedulable.WithLabelValues(name).Set(oneIf(p.seen.LacksCapacity))
}

func oneIf(isTrue bool) float64 {
	if isTrue {
		return 1
	}
	return 0
}

func (m *metrics) forget(name types.NamespacedName) {
	for _, gauge := range []*prometheus.GaugeVec{m.requests, m.desired, m.serving, m.ready, m.atMax, m.unschedulable} {
		gauge.DeleteLabelValues(name.String())
	}
}
