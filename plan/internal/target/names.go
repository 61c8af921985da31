package target

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/modelnames"
	"github.com/gangway-serving/gangway/plan/internal/target/size"
	"github.com/gangway-serving/gangway/plan/state"
)

// MissingNames counts the model names that an outdated group or role replica may lack: the names in gatewayRef.models
// that the update revision serves, but that its own revision might not. A rollout starts with the groups or replicas
// that lack the most names, so that the last replica with a name stays until it has a successor.
func (m *Model) MissingNames(u *Unit) int {
	if !u.Due || u.target == nil || len(m.View.Route.Models) == 0 {
		return 0
	}
	missing, isKnown := m.missingNames[u.target]
	if !isKnown {
		namesOf := func(rev *state.Revision) engine.Names {
			return modelnames.Entry(m.ModelServing, rev.Template, m.View.RequestRole).Names()
		}
		own, newest := namesOf(u.target), namesOf(m.Update)
		missing = facts.Count(engine.RouteOf(m.ModelServing).Models, func(name string) bool { return newest.Lists(name) && own.MayLack(name, newest) })
		m.missingNames[u.target] = missing
	}
	return missing
}

// spareEarlierCanary makes a scale-down keep an outdated group or replica, as long as no updated group or replica
// works. It chooses among the outdated ones that lack the fewest model names. The reason is that after a second edit,
// the canaries from the first edit might be the only replicas that serve the model's new name. units[i] describes
// existing[i].
func spareEarlierCanary[T poolUnit](m *Model, existing []T, units []size.Unit) {
	fewest, most := math.MaxInt, 0
	for i, x := range existing {
		switch works := units[i].Health > facts.Down; {
		case works && !units[i].Outdated:
			return
		case works && units[i].Due:
			missing := m.MissingNames(x.unit())
			fewest, most = min(fewest, missing), max(most, missing)
		}
	}
	for i, x := range existing {
		if fewest < most && units[i].Due && m.MissingNames(x.unit()) == fewest {
			units[i].Kind = "earlier canary"
		}
	}
}

// templates returns a key that is equal for groups or role replicas whose Pods have the same templates, and therefore
// serve the same model names. If u has no Pods, the key comes from its target revision, so that an autoscaler keeps a
// canary while the canary recovers.
func (u *Unit) templates() string {
	var hashes []string
	for _, r := range u.group.Replicas {
		if r.ActivePods > 0 && (u.isGroup() || r.ID == u.Key) {
			hashes = append(hashes, cmp.Or(r.RoleHash, r.Revision))
		}
	}
	if len(hashes) == 0 && u.target != nil {
		for role, hash := range u.target.Template.RoleHashes {
			if u.isGroup() || u.Pool.Role == role {
				hashes = append(hashes, hash)
			}
		}
	}
	slices.Sort(hashes)
	return strings.Join(slices.Compact(hashes), " ")
}
