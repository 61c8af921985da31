package metrics

import (
	"github.com/prometheus/client_golang/prometheus"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
)

var configurationDrift = prometheus.NewGaugeVec(prometheus.GaugeOpts{
	Name: prefix + "webhook_configuration_drift",
	Help: "Equals 1 while a webhook configuration is missing or differs from the manifests. In this state, API servers might skip webhooks.",
}, []string{"configuration"})

func init() { crmetrics.Registry.MustRegister(configurationDrift) }

// SetWebhookConfigurationDrift records whether a webhook configuration differs from the manifests.
func SetWebhookConfigurationDrift(configuration string, differs bool) {
	value := 0.0
	if differs {
		value = 1
	}
	configurationDrift.WithLabelValues(configuration).Set(value)
}
