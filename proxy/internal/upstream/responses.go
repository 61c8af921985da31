package upstream

import (
	"github.com/gangway-serving/gangway/proxy/internal/picking/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/picking/peers"
)

// A stored response is kept by a port, but the cache of its conversation by one of the ranks behind that. The request that continues
// it has only the new turn, and its id names only the port, as data planes without ranks expect. So data planes remember the rank.

// NoteStoredResponse is for the id under which the server of the last Send stores its answer.
func (d *Delivery) NoteStoredResponse(id string) {
	c := d.cluster
	if c == nil || c.settings.Balancing.Ranks == nil {
		return
	}
	if s := c.statesByID()[d.lastID]; s != nil && s.port.hasRanks() {
		n := peers.Notice{Cluster: c.settings.Name, Server: d.lastID, Response: affinity.Hash(id)}
		c.hear(n)
		c.metrics.Peers().Tell(n)
	}
}

// withResponse returns the one of the ranks of a port that has made the response with a hash, or else all. The caller holds the mutex.
func withResponse(ranks []candidate, response uint64) []candidate {
	for i := 0; response != 0 && i < len(ranks); i++ {
		if !ranks[i].failing && ranks[i].state.history.HasName(response) {
			return ranks[i : i+1]
		}
	}
	return ranks
}
