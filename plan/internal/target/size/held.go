package size

import (
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
)

// decideHeld implements Decide for a rollout that is held because the new revision fails requests. The surge consists
// of units that fail requests, and shrinks as they are lost. A scale-down removes the other failing units first, even
// before an old unit that is still loading the model.
func decideHeld(p Pool, units []Unit) (surge int, change Change) {
	var failing, others []Unit
	for _, u := range units {
		if u.FailsRequests {
			failing = append(failing, u)
		} else {
			others = append(others, u)
		}
	}
	surge = min(p.Surge, p.MaxSurge, facts.Count(failing, func(u Unit) bool { return !u.Terminating }))
	// End the surge only if enough groups or role replicas exist. While an old one is missing, a failing one would
	// count in its place instead of being removed.
	if p.YieldsSurge && len(units) >= p.Wanted+surge {
		surge = 0
	}
	if len(units) <= p.Wanted+surge {
		return surge, p.resize(units, p.Wanted+surge)
	}
	keptOthers := min(len(others), p.Wanted)
	keptFailing := p.Wanted + surge - keptOthers
	change.Remove = slices.Concat(p.resize(others, keptOthers).Remove, p.resize(failing, keptFailing).Remove)
	slices.Sort(change.Remove)
	return surge, change
}
