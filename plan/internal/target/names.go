package target

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/served"
	"github.com/gangway-serving/gangway/plan/state"
)

// MissingNames counts the names of gatewayRef.models that the spec's engine has, and that the revision of a unit may lack. A
// rollout begins with the units that lack most, so that the last replica which knows a name stays until it has a successor.
func (m *Model) MissingNames(u *Unit) int {
	if !u.Due || u.target == nil || len(m.View.Route.Models) == 0 {
		return 0
	}
	missing, isKnown := m.missingNames[u.target]
	if !isKnown {
		namesOf := func(rev *state.Revision) engine.Names {
			return served.Entry(m.ModelServing, rev.Template, m.View.RequestRole).Names()
		}
		own, newest := namesOf(u.target), namesOf(m.Update)
		missing = facts.Count(engine.RouteOf(m.ModelServing).Models, func(name string) bool { return newest.Lists(name) && own.MayLack(name, newest) })
		m.missingNames[u.target] = missing
	}
	return missing
}

// templates is equal for units of one kind, whose Pods have the same templates and so the same names.
// A unit without Pods has the templates that it will get, so that an autoscaler keeps a canary while that is recovered.
func (u *Unit) templates() string {
	var hashes []string
	for _, r := range u.group.Replicas {
		if r.ActivePods > 0 && (u.Pool.Role == "" || r.ID == u.Key) {
			hashes = append(hashes, cmp.Or(r.RoleHash, r.Revision))
		}
	}
	if len(hashes) == 0 && u.target != nil {
		for role, hash := range u.target.Template.RoleHashes {
			if u.Pool.Role == "" || u.Pool.Role == role {
				hashes = append(hashes, hash)
			}
		}
	}
	slices.Sort(hashes)
	return strings.Join(slices.Compact(hashes), " ")
}
