package upstream

import (
	"math/rand/v2"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/picking/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// balancer is a type of load balancing. It outlives changes of the servers, and the mutex of its Cluster guards it.
type balancer interface {
	// choose returns one of the candidates, of which there is at least one. It must not keep the list.
	choose(a queue.Affinity, candidates []candidate) *candidate
}

// candidate is a server that the request has not tried, and that is as healthy as any such server.
type candidate struct {
	*server
	// load is the number of its sequences and recent failures.
	load float64
	// weight is 1, and less during a slow start.
	weight float64
	// failing says that it has such failures.
	failing bool
	// slotWait is how long the request would wait in the queue for a slot of this server.
	slotWait time.Duration
}

// IsPrefixAware reports whether that is the type of load balancing.
func (c *Cluster) IsPrefixAware() bool {
	kind := c.settings.Balancing.Type
	return kind == balancing.PrefixAware || kind == "" && c.Model()
}

func (c *Cluster) newBalancer() balancer {
	if c.IsPrefixAware() {
		return &prefixAware{work: c.load, caches: &c.caches, peers: c.metrics.Peers()}
	}
	switch c.settings.Balancing.Type {
	case balancing.RoundRobin:
		return roundRobin{}
	case balancing.Random:
		return random{}
	case balancing.ConsistentHash:
		return consistentHash{}
	default:
		return leastRequest{}
	}
}

// leastRequest chooses the lowest load for the weight. Equal ones take turns.
type leastRequest struct{}

func (leastRequest) choose(_ queue.Affinity, candidates []candidate) *candidate {
	best := &candidates[0]
	for i := range candidates {
		c := &candidates[i]
		if own, least := c.load*best.weight, best.load*c.weight; own < least || own == least && c.state.turn < best.state.turn {
			best = c
		}
	}
	return best
}

type roundRobin struct{}

func (roundRobin) choose(_ queue.Affinity, candidates []candidate) *candidate {
	best := &candidates[0]
	for i := range candidates {
		if candidates[i].state.turn < best.state.turn {
			best = &candidates[i]
		}
	}
	return best
}

type random struct{}

func (random) choose(_ queue.Affinity, candidates []candidate) *candidate {
	for {
		if c := &candidates[rand.N(len(candidates))]; rand.Float64() < c.weight {
			return c
		}
	}
}

type consistentHash struct{}

func (consistentHash) choose(a queue.Affinity, candidates []candidate) *candidate {
	if a.Key == 0 {
		return leastRequest{}.choose(a, candidates)
	}
	// The address comes first, so that a key has the same Pod in data planes that know no ranks.
	best, highest := &candidates[0], uint64(0)
	for i := range candidates {
		c := &candidates[i]
		score := affinity.Score(a.Key, c.state.port.id)
		if score > highest || score == highest && affinity.Score(a.Key, c.id) > affinity.Score(a.Key, best.id) {
			best, highest = c, score
		}
	}
	return best
}
