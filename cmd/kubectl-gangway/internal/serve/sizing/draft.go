package sizing

import (
	"slices"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

// Pipeline parallelism does not split a draft model: the last stage holds all of its layers.

// DraftBytes returns the memory that the draft model's weights use, or 0 if m has no draft model.
func DraftBytes(m *model.Model) float64 {
	if m.Draft == nil {
		return 0
	}
	return m.Draft.MemoryBytes
}

// draftParts returns the number of GPUs across which the draft model is split.
func (l Layout) draftParts(m *model.Model) int {
	if m.Draft != nil && m.Draft.IsUndivided {
		return 1
	}
	return l.Tensor
}

// draftWeights returns the size of the draft model's weights on one GPU.
func (l Layout) draftWeights(m *model.Model) float64 { return DraftBytes(m) / float64(l.draftParts(m)) }

// draftCache returns the draft model's KV cache size for one request on one GPU, excluding the part that the main
// model's cache estimate already counts.
func (l Layout) draftCache(m *model.Model, tokens int) float64 {
	if m.Draft == nil || !m.Draft.Shape.IsKnown() {
		return unknownCacheShare * l.draftWeights(m)
	}
	bytes := m.DraftCache(l.Tensor, l.Settings.Precision).RequestBytes(capToContext(m, tokens), l.TokensInFlight())
	switch {
	case !m.Shape.IsKnown():
		return bytes
	case l.Pipeline > 1:
		return bytes * (1 - l.stageShare(m))
	}
	return 0
}

// withoutAddedStages returns a fitting layout that uses no more nodes or pipeline stages than the model would need
// without speculative decoding, even if it has a smaller cache than best. It returns best if there is no such layout.
// Speculative decoding is meant to lower latency, and a pipeline would cancel that gain.
func (c Constraints) withoutAddedStages(m *model.Model, candidates []Layout, best Layout) Layout {
	plain, fits := c.firstFit(m.WithoutSpeculation(), candidates)
	addsStages := func(l Layout) bool { return l.Nodes > plain.Nodes || l.Pipeline > plain.Pipeline }
	if !fits || !addsStages(best) {
		return best
	}
	compact := slices.DeleteFunc(slices.Clone(candidates), func(l Layout) bool { return addsStages(l) || c.compareFlaws(l, best) > 0 })
	if l, fits := c.firstFit(m, compact); fits {
		return l
	}
	return best
}
