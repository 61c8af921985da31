package upstream

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/testing/prompts"
	"github.com/gangway-serving/gangway/proxy/internal/picking"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

const exactType = "exact"

// exact is a yardstick that no router can have: a plain rule that looks into the engines. It takes the server with the lowest sum
// of the unread prompts and three times the uncached part of the request's own.
type exact struct{ fleet *fleet }

func (b exact) Choose(_ uint64, prompt *prefix.Prompt, candidates []picking.Candidate) *picking.Candidate {
	stored, _ := b.fleet.calls.Load(prompt)
	call, _ := stored.(prompts.Call)
	costs := make([]float64, len(candidates))
	for i, c := range candidates {
		e := b.fleet.engines[c.Address]
		state := e.State()
		costs[i] = float64(state.Unread+3*(call.Tokens()-e.Cached(call))) + state.CacheInUse // The last part only breaks ties.
	}
	return &candidates[slices.Index(costs, slices.Min(costs))]
}
