package upstream

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/health"
)

// eachServer visits the servers of both roles, with the mutex of their role. The Cluster can be nil.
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

// Loads returns the open work of the servers of both roles. A port has an entry for each of its ranks. The Cluster can be nil.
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

// Ranks returns the open work of the data-parallel ranks of both roles, without their model. It leaves out the ports whose engine
// chooses the rank. The Cluster can be nil.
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

// addToSurvey tells a scale-down which servers of both roles do not answer, and how much work they have.
func (c *Cluster) addToSurvey(survey *demand.Survey) {
	c.eachServer(func(s *server) {
		survey.Add(s.Address, demand.ServerState{Work: s.Load.Sequences(), Unresponsive: s.Health.IsUnresponsive()})
	})
}
