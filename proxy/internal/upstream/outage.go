package upstream

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health"
)

// IsDown reports whether the model has an outage for all clients and no probe is due, so that Admit would reject every
// request. It checks only this Cluster's role, because frozen prefill servers show up as silent decode servers.
func (c *Cluster) IsDown() bool { return c.health.IsDown() }

// IsSurelyDown reports whether the model's outage has reached the level health.Confirmed.
func (c *Cluster) IsSurelyDown() bool { return c.health.HasOutage(health.Confirmed) }

// IsFrozen reports whether the model's engines are known to be frozen. See health.Group.IsFrozen.
func (c *Cluster) IsFrozen() bool { return c.health.IsFrozen() }

// Admit begins an attempt on the model, unless the model is down for the given client. See health.Group.Admit.
func (c *Cluster) Admit(client string) (_ health.ModelAttempt, isAdmitted bool) {
	return c.health.Admit(client)
}

// FailsEverywhere reports whether the Cluster or its prefill Cluster has an outage of at least the level
// health.Suspected. It returns false if c is nil.
func (c *Cluster) FailsEverywhere() bool {
	return c != nil && (c.health.HasOutage(health.Suspected) || c.prefill.FailsEverywhere())
}

var outages = prometheus.NewDesc("gangway_proxy_upstream_down",
	"Equals 1 while all of a model's servers are unresponsive or failing. The Gateway then sends requests to the fallback model "+
		"or to other models with the same alias. The value is 0 if the model has no servers.", []string{"backend"}, nil)

// outageCollector exports whether each model is down. It reads the current backends at each scrape, so a removed
// backend leaves no stale series.
type outageCollector struct{ *Metrics }

func (outageCollector) Describe(out chan<- *prometheus.Desc) { out <- outages }

func (o outageCollector) Collect(out chan<- prometheus.Metric) {
	for _, c := range *o.clusters.Load() {
		if !c.Model() || c.role == balancing.Prefill {
			continue
		}
		value := 0.0
		// Report an outage only if the model has had requests that could go to another model. Otherwise no traffic is
		// diverted, and no check detects that a silent server has recovered.
		if c.health.HasRequestsWithFallback() && c.health.HasOutage(health.ForSomeClients) {
			value = 1
		}
		out <- prometheus.MustNewConstMetric(outages, prometheus.GaugeValue, value, c.Name())
	}
}
