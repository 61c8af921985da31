package facts

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/route"
)

// MustWithhold reports whether the control plane has told a model not to create its additional replicas, because
// another model is being swapped in.
func MustWithhold(in *route.Input) bool { return SwapState(in).Withholds }

// SwapState returns the control plane's latest model swapping decision for a model. It is zero for a model without
// yieldSeconds.
func SwapState(in *route.Input) swapstate.State {
	if !modelinfo.UsesSwapping(in.ScaleToZero) || in.HTTPRoute == nil || !in.Owner.Owns(in.HTTPRoute) {
		return swapstate.State{}
	}
	return swapstate.Of(in.HTTPRoute)
}

// WasWithheld reports whether the previous plan withheld a role replica or its group during another model's swap.
func (m *Model) WasWithheld(group, roleID string) bool {
	last := m.Status.Turn
	return last != nil && (slices.Contains(last.Withheld, group) || slices.Contains(last.Withheld, group+"/"+roleID))
}
