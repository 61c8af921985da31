package prefix

import "math"

// Open sequences hardly delay a first token, but they fill an engine's cache and slow down its later tokens. Their number must not
// send a request behind more prompts: a server with many short chats is often the one with no long prompt to compute. So a load
// that stays high only takes away what the server's cache saves, which lets its conversations move.

const (
	// recentRequests is how many requests for each server count as recent, for crowding and for forks.
	recentRequests = 64
	// Each percent of crowding beyond freeCrowding takes 80 KB from what a cache saves.
	freeCrowding = 0.25
	crowdingCost = 8 << 20
	// lightLoad is added to the mean, because a difference of one request matters little on servers that are nearly idle.
	lightLoad = 1

	// Up to freeShare of a cache, running sequences cost nothing: counting them there loses more hits than it gains. Beyond it, a
	// prompt costs roomCost times its size for each further whole cache that is in use.
	freeShare, roomCost = 0.5, 4
)

// loads sums up the loads of all servers. The mean is for a server of full weight.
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

// passesOver is false for the server with the least load, so one is always left.
func (l loads) passesOver(s *Server) bool { return s.Failing && s.Load > l.least }

// costOfRoom keeps long prompts from the servers whose caches are nearly full of running sequences. They would soon have to wait
// there until others end. A cached prompt needs that room too.
func costOfRoom(p *Prompt, shareInUse float64) float64 {
	return roomCost * max(0, shareInUse-freeShare) * float64(p.size)
}

// crowding is the moving average of how far a server is above the mean load, as a fraction of that mean.
type crowding float64

// costOfCrowding is 0 for a server that has at most one sequence more than any other: no move could even that out.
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
