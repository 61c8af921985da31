package prompts

import (
	"math"
	"testing"
)

func TestAnEngineComputesUncachedBlocksInTurn(t *testing.T) {
	const block = BlockTokens * PrefillMilliseconds
	e := NewEngine()
	for _, step := range []struct {
		name            string
		blocks          []int
		now, firstToken float64
		hits            int
	}{
		{"a prompt for an idle engine", []int{1, 2, 3}, 0, 3 * block, 0},
		{"a short prompt behind it", []int{4}, block, 4 * block, 0},
		{"a later prompt with a cached start", []int{1, 2, 5}, 10 * block, 11 * block, 2},
	} {
		got := e.Accept(Call{Blocks: step.blocks}, step.now)
		if math.Abs(got.FirstToken-step.firstToken) > 1e-6 || got.Hits != step.hits {
			t.Errorf("%s: got %+v, want the first token at %v and %d hits", step.name, got, step.firstToken, step.hits)
		}
	}
}
