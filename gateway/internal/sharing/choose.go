package sharing

import (
	"cmp"
	"slices"
)

// searchWork bounds the search for the fewest GPUs. One estimate costs about as much as the cluster has nodes and Pods.
const searchWork = 1_000_000

// choose returns the candidates that free the fewest GPUs and make room for a model, or nil if none do.
func (p *pass) choose(m *member, ahead []unit, candidates []*member) []*member {
	// The first search ignores the replicas ahead. A large replica can take the room that all candidates would free together,
	// and yet not fit into the room that a few candidates free.
	chosen := p.fewest(candidates, func(gone []*member) bool { return p.hasRoomSoon(m, nil, gone) })
	if chosen == nil || p.hasRoomSoon(m, ahead, chosen) {
		return chosen
	}
	return p.fewest(candidates, func(gone []*member) bool { return p.hasRoomSoon(m, ahead, gone) })
}

// fewest searches the sets of candidates that are enough. It tries to spare each candidate, beginning with the models that
// cannot give way or were used last. So the first set has no needless model, and prefers failed and long idle models. A
// later set wins only with fewer working GPUs. In a large cluster, the search can end before it has seen all sets.
func (p *pass) fewest(candidates []*member, isEnough func(gone []*member) bool) (best []*member) {
	if len(candidates) == 0 || !isEnough(candidates) {
		return nil
	}
	lastUse := func(m *member) int64 {
		switch {
		case !m.canGiveWay():
			return p.now.UnixNano()
		case m.hasFailed():
			return 0
		}
		return m.Since.UnixNano()
	}
	candidates = slices.Clone(candidates)
	slices.SortStableFunc(candidates, func(a, b *member) int { return cmp.Compare(lastUse(b), lastUse(a)) })

	var bestGPUs int64
	estimates := min(5000, 2*len(candidates)+searchWork/(1+len(p.cluster.Nodes)+len(p.cluster.Pods)))
	var search func(chosen, open []*member, gpus int64)
	search = func(chosen, open []*member, gpus int64) {
		if best != nil && (gpus >= bestGPUs || estimates <= 0) {
			return
		}
		if len(open) == 0 {
			best, bestGPUs = chosen, gpus
			return
		}
		estimates--
		if isEnough(slices.Concat(chosen, open[1:])) {
			search(chosen, open[1:], gpus)
		}
		search(append(slices.Clip(chosen), open[0]), open[1:], gpus+open[0].workingGPUs())
	}
	search(nil, candidates, 0)
	return best
}

// workingGPUs is the cost of letting a model give way. The GPUs of a failed model do no work, and so cost nothing.
func (m *member) workingGPUs() int64 {
	if m.hasFailed() {
		return 0
	}
	return m.gpus
}
