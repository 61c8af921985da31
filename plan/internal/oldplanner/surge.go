package oldplanner

import (
	"slices"

	"github.com/gangway-serving/gangway/plan/rollout"
)

// roleSurge returns how many replicas a RoleRollingUpdate adds to the wanted ones of a role in a group.
func (c *computation) roleSurge(g *group, name string, wanted int) int {
	most, used := min(c.roleLimits[name].MaxSurge, wanted), int(g.record.SurgeReplicas[name])
	if !c.byRole || most == 0 || used == 0 && !g.outdated {
		return 0
	}
	outdated, active, whole, starting := 0, 0, 0, false
	for _, r := range g.OfRole(name) {
		if r.ActivePods == 0 {
			continue
		}
		if active++; !c.paused && !c.protectsReplica(name, r.Ordinal) && !c.update.Matches(name, r.Revision, r.RoleHash) {
			outdated++
		}
		// The lowest ordinals stay. A surge replica takes the place of one for which there is no room.
		if r.Available {
			whole++
		} else if whole < wanted && !c.waitsForNodes(r) && (r.Complete || !c.isQuotaExceeded()) {
			starting = true
		}
	}
	return rollout.Surge(used, most, outdated, c.paused || c.refusal != nil, outdated == 0 && !starting && (active >= wanted+used || c.isQuotaExceeded()))
}

// markSurge decides which replicas the role could do without: the highest ordinals, apart from old replicas that work.
func (c *computation) markSurge(role *role) {
	left := role.surge
	for _, r := range slices.Backward(role.replicas) {
		if left == 0 {
			return
		}
		if !(r.outdated && r.available()) && !c.protectsReplica(role.name, r.ordinal) {
			r.surge = true
			left--
		}
	}
}

func (g *group) recordSurges() {
	g.record.SurgeReplicas = nil
	for i := range g.roles {
		if role := &g.roles[i]; role.surge > 0 {
			if g.record.SurgeReplicas == nil {
				g.record.SurgeReplicas = map[string]int32{}
			}
			g.record.SurgeReplicas[role.name] = int32(role.surge)
		}
	}
}
