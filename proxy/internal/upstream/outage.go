package upstream

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health"
)

// IsDown is health.Group.IsDown. Frozen prefill servers show as the silence of decode.
func (c *Cluster) IsDown() bool { return c.health.IsDown() }

// IsSurelyDown reports whether the outage of the model is health.Confirmed.
func (c *Cluster) IsSurelyDown() bool { return c.health.HasOutage(health.Confirmed) }

// Admit is health.Group.Admit.
func (c *Cluster) Admit(client string) (_ health.ModelAttempt, isAdmitted bool) {
	return c.health.Admit(client)
}

// FailsEverywhere reports whether an outage of either role is at least health.Suspected. The Cluster can be nil.
func (c *Cluster) FailsEverywhere() bool {
	return c != nil && (c.health.HasOutage(health.Suspected) || c.prefill.FailsEverywhere())
}

var outages = prometheus.NewDesc("gangway_proxy_upstream_down",
	"Equals 1 while all of a model's servers are unresponsive or failing. The Gateway then sends requests to the fallback model "+
		"or to other models with the same alias. The value is 0 if the model has no servers.", []string{"backend"}, nil)

// outageCollector reads the present backends, so a backend that is gone leaves no series.
type outageCollector struct{ *Metrics }

func (outageCollector) Describe(out chan<- *prometheus.Desc) { out <- outages }

func (m outageCollector) Collect(out chan<- prometheus.Metric) {
	for _, c := range *m.clusters.Load() {
		if !c.Model() || c.role == balancing.Prefill {
			continue
		}
		value := 0.0
		// Without visits, no other model gets the requests, and no examination clears a silent server.
		if c.health.HasRequestsWithFallback() && c.health.HasOutage(health.ForSomeClients) {
			value = 1
		}
		out <- prometheus.MustNewConstMetric(outages, prometheus.GaugeValue, value, c.Name())
	}
}
