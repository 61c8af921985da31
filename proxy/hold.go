package proxy

import (
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/hold"
	"github.com/gangway-serving/gangway/proxy/internal/pair"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Demand returns whether each model that scales to zero is Active, Idle or Unknown, by KIND/NAMESPACE/NAME.
func (p *Proxy) Demand() map[string]string { return p.limits.sleepers.Demand() }

// DemandChanged has an element after Demand has changed for another reason than Apply.
func (p *Proxy) DemandChanged() <-chan struct{} { return p.limits.sleepers.Changed() }

func sleepingBackends(t *routing.Table) map[string]hold.Backend {
	backends := map[string]hold.Backend{}
	for name, c := range t.Clusters {
		if c.ScaleToZero.Model != "" {
			backends[name] = hold.Backend{Settings: c.ScaleToZero, Ready: hasReadyServer(t, c)}
		}
	}
	return backends
}

func hasReadyServer(t *routing.Table, c *routing.Cluster) bool {
	if roles := c.Balancing.PrefillDecode; roles != nil {
		return pair.CanServe(roles)
	}
	endpoints := t.Endpoints[c.Service]
	return endpoints != nil && slices.ContainsFunc(endpoints.Servers, func(s routing.Server) bool { return !s.Draining })
}
