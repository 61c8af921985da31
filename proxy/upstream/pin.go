package upstream

import (
	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
)

// pin leaves a request only the server at an address, whatever its health: all others count as tried. As with a session,
// the balancer is not asked. call can be nil.
func (a *Attempts) pin(address string, call *engine.Call) {
	a.tried, a.SessionServer = nil, affinity.Hash(address)
	for _, s := range a.cluster.servers {
		if s.Address != address {
			a.tried = append(a.tried, s.state)
		}
	}
	a.polls = call == nil || call.Work == inference.NoWork
}
