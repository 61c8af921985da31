package prefix

import "math"

// Open sequences barely affect the time to first token, but they fill an engine's cache and slow down the later tokens.
// The number of open sequences alone must not send a request to a server where it would wait behind more prompts. A
// server with many short chats is often the one that has no long prompt to compute. So a persistently high load only
// cancels out the savings from the server's cache, which lets the server's conversations move to other servers.

const (
	// recentRequests is the number of requests per server that count as recent when crowding and forks are averaged.
	recentRequests = 64
	// Crowding is the moving average of how far a server's load is above the mean load, as a fraction of that mean.
	// Each percent of crowding beyond freeCrowding reduces the savings from the server's cache by about 80 KB.
	freeCrowding = 0.25
	crowdingCost = 8 << 20
	// lightLoad is added to the mean load when crowding is computed, because a difference of one request matters little
	// on nearly idle servers.
	lightLoad = 1

	// Running sequences do not add to a server's cost while they occupy at most freeFraction of its cache, because
	// counting them in that range loses more cache hits than it gains. Above that, a prompt costs spaceCost * (fraction
	// of the cache in use - freeFraction) * prompt size.
	freeFraction, spaceCost = 0.5, 4
)

// loads summarizes all servers: the lowest load, the mean load for a server of full weight, and the shortest wait.
type loads struct{ least, mean, leastWait float64 }

func loadsOf(servers []Server) loads {
	least, leastWait := math.Inf(1), math.Inf(1)
	var sum, weights float64
	for i := range servers {
		s := &servers[i]
		least, leastWait = min(least, s.Load), min(leastWait, s.Ahead+s.SlotWait)
		sum, weights = sum+s.Load, weights+s.Weight
	}
	return loads{least: least, mean: sum / weights, leastWait: leastWait}
}

// passesOver reports whether a server is skipped because its last request failed. It returns false for the least loaded
// server, so that at least one server always remains.
func (l loads) passesOver(s *Server) bool { return s.Failing && s.Load > l.least }

// costOfCacheSpace returns a penalty that keeps long prompts away from servers whose caches are nearly full of running
// sequences. There, such prompts would soon have to wait until other sequences end. A prompt that is already cached
// needs that space too.
func costOfCacheSpace(p *Prompt, fractionInUse float64) float64 {
	return spaceCost * max(0, fractionInUse-freeFraction) * float64(p.size)
}

// crowding is the moving average of how far a server's load is above the mean load, as a fraction of that mean.
type crowding float64

// costOfCrowding returns how much a server's persistently high load reduces the savings from its cache. It returns 0 if
// the server has at most one sequence more than the least loaded server, because moving a request could not even that
// out.
func (l loads) costOfCrowding(s *Server) float64 {
	if s.Load <= l.least+1 {
		return 0
	}
	return crowdingCost * max(0, float64(s.crowding)-freeCrowding)
}

func (l loads) noteCrowding(servers []Server) {
	for i := range servers {
		s := &servers[i]
		now := crowding((s.Load - l.mean) / (l.mean + lightLoad))
		s.crowding += (now - s.crowding) / crowding(recentRequests*len(servers))
	}
}
