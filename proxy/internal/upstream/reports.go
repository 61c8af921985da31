package upstream

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/health"
)

// eachServer calls visit for each server of the Cluster and of its prefill Cluster, while holding that Cluster's mutex.
// It does nothing if c is nil.
func (c *Cluster) eachServer(visit func(*server)) {
	if c == nil {
		return
	}
	c.prefill.eachServer(visit)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.checked() {
		visit(&s)
	}
}

// Loads returns the load and health of each server, including prefill servers. A port has one entry per data-parallel
// rank. It returns nil if c is nil.
func (c *Cluster) Loads() (all []adminapi.ServerLoad) {
	now := time.Now()
	c.eachServer(func(s *server) {
		all = append(all, adminapi.ServerLoad{
			Server: s.Address, Sequences: s.Load.Sequences(),
			Avoided: s.Health.AvoidedFor(now) != health.Healthy, EjectedFor: string(s.Health.Reason()),
		})
	})
	return all
}

// Ranks returns the load of each data-parallel rank, including the ranks of prefill servers, and leaves the model name
// in the entries unset. It omits ports whose engine chooses the rank itself. It returns nil if c is nil.
func (c *Cluster) Ranks() (all []adminapi.Rank) {
	if c == nil || c.settings.Balancing.Ranks == nil {
		return nil
	}
	now := time.Now()
	c.eachServer(func(s *server) {
		if rank, isRank := s.GlobalRank(); isRank {
			all = append(all, adminapi.Rank{
				Pod: s.port.Replica, Rank: rank, Server: s.Address,
				Sequences: s.Load.Sequences(), Avoided: s.Health.AvoidedFor(now) != health.Healthy,
			})
		}
	})
	return all
}

// addToLoadQuery records each server's load, and whether the server is unresponsive, in the reply to a load query. Such
// a query precedes a scale-down, to choose which replicas to remove. Prefill servers are included.
func (c *Cluster) addToLoadQuery(query *demand.Survey) {
	c.eachServer(func(s *server) {
		query.Add(s.Address, demand.ServerState{Work: s.Load.Sequences(), Unresponsive: s.Health.IsUnresponsive()})
	})
}
