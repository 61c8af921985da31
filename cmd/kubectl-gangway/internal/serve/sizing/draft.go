package sizing

import (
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

// draftCache returns what the draft keeps on one GPU of a request of that many tokens.
func (l Layout) draftCache(m *model.Model, tokens int) float64 {
	if m.Draft == nil || !m.Draft.Shape.IsKnown() {
		return unknownCacheShare * l.draftWeights(m)
	}
	return m.Draft.Shape.Cache(l.draftParts(m), l.Settings.Precision).RequestBytes(limited(m, tokens), l.TokensInFlight())
}
