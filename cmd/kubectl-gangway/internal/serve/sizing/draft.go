package sizing

import (
	"slices"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

// A pipeline does not divide a draft: the last stage has all of its layers.

// DraftBytes returns the size of the weights of a model's draft, or 0 if it has none.
func DraftBytes(m *model.Model) float64 {
	if m.Draft == nil {
		return 0
	}
	return m.Draft.MemoryBytes
}

// draftParts returns the number of GPUs among which the draft is divided.
func (l Layout) draftParts(m *model.Model) int {
	if m.Draft != nil && m.Draft.IsUndivided {
		return 1
	}
	return l.Tensor
}

// draftWeights returns the part of the draft's weights on one GPU.
func (l Layout) draftWeights(m *model.Model) float64 { return DraftBytes(m) / float64(l.draftParts(m)) }

// draftCache returns what the draft model keeps of a request on one GPU, beyond its share of the Cache.
func (l Layout) draftCache(m *model.Model, tokens int) float64 {
	if m.Draft == nil || !m.Draft.Shape.IsKnown() {
		return unknownCacheShare * l.draftWeights(m)
	}
	bytes := m.DraftCache(l.Tensor, l.Settings.Precision).RequestBytes(limited(m, tokens), l.TokensInFlight())
	switch {
	case !m.Shape.IsKnown():
		return bytes
	case l.Pipeline > 1:
		return bytes * (1 - l.stageShare(m))
	}
	return 0
}

// withoutAddedStages returns a layout in which speculative decoding adds no nodes or pipeline stages, even if that layout holds
// less than best. The purpose of speculative decoding is a lower latency, which a pipeline would undo.
func (w Constraints) withoutAddedStages(m *model.Model, candidates []Layout, best Layout) Layout {
	plain, fits := w.firstFit(m.WithoutSpeculation(), candidates)
	addsStages := func(l Layout) bool { return l.Nodes > plain.Nodes || l.Pipeline > plain.Pipeline }
	if !fits || !addsStages(best) {
		return best
	}
	compact := slices.DeleteFunc(slices.Clone(candidates), func(l Layout) bool { return addsStages(l) || w.compareFlaws(l, best) > 0 })
	if l, fits := w.firstFit(m, compact); fits {
		return l
	}
	return best
}
