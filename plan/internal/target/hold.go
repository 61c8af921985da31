package target

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// A rollout is held once the Gateway has shown that the update revision fails requests which old Pods answer. That revision
// is then unproven whatever its probes say, so the model has a fallback again. Beyond that:
//
//   - The arbiter replaces no unit, and a drain that has stopped no Pod yet is revoked (facts/revoke.go).
//   - No unit without Pods gets a revision that fails, also after the spec has moved on (this file).
//   - The failing units stay, but a scale-down takes them first (size/held.go).
//   - Their surge gives way to a stand-in, and to an old replica that moves or finds no node (this file).

// avoidFailingGroup gives a group without Pods the fallback, if the group would otherwise get a revision that fails requests.
func avoidFailingGroup(in *input, g *Group) {
	replacesGroups := len(in.strategy.rolledRoles(in.Model)) == 0
	if !replacesGroups || g.origin.Pinned || !in.WouldFailRequests("", g.target) {
		return
	}
	g.target = cmp.Or(groupFallback(in, g), in.Update)
	g.Outdated = g.target != in.Update
	g.Due = g.Outdated && !in.Paused && !g.Protected
}

// avoidFailingReplicas is avoidFailingGroup for role replicas that are rolled out one by one.
func avoidFailingReplicas(in *input, g *Group, role *Role) {
	if role.Policy == followsGroup {
		return
	}
	for _, r := range role.Replicas {
		if r.ActivePods == 0 && in.WouldFailRequests(role.Role, r.target) {
			r.target = cmp.Or(replicaFallback(in, g, role.Role), in.Update)
		}
	}
}

// revisionBeforeHold returns the revision that a held rollout was leaving, or nil. The evidence can come when the update
// revision is already recorded as proven, and the last old Pod is terminating or gone.
func revisionBeforeHold(f *facts.Model, role string) *state.Revision {
	if !f.WouldFailRequests(role, f.Update) {
		return nil
	}
	var newest *state.Revision
	for _, p := range f.View.Pods {
		if role == "" || p.Labels[names.LabelRole] == role {
			newest = facts.Newer(newest, usableFallback(f, role, f.Revisions.Get(p.Labels[names.LabelRevision])))
		}
	}
	current := f.RevisionNamed(cmp.Or(roleStatus(f, role).CurrentRevision, f.Status.CurrentRevision))
	return cmp.Or(usableFallback(f, role, current), newest)
}

// surgeLeft returns what stand-ins leave of maxSurge for the rollout. A held rollout yields to the stand-ins that are yet to be added too.
func surgeLeft(in *input, p *Pool) int {
	if in.Held {
		return p.positions.UnclaimedSurge(standInAllowance(in.Model, p))
	}
	return p.positions.SurgeLeft(p.Limits.MaxSurge)
}

// oldReplicaNeedsRoom reports whether a replica with a version that works is due to move, or finds no node.
func oldReplicaNeedsRoom(f *facts.Model) bool {
	for _, g := range f.View.Groups {
		for _, r := range g.Replicas {
			if !r.Available && !f.FailsRequests(r) && (f.WaitsForNodes(r) || f.HasAnnouncedMove(r)) {
				return true
			}
		}
	}
	return false
}

// FreesFailingRoom reports whether Pods that fail requests are on their way out, so that their nodes will soon have room.
func (m *Model) FreesFailingRoom() bool {
	return slices.ContainsFunc(m.Groups, func(g *Group) bool {
		return slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool {
			isSurplus := slices.ContainsFunc(g.Surplus, func(surplus *Replica) bool { return surplus.Replica == r })
			return m.FailsRequests(r) && (!g.Wanted || isSurplus || r.ActivePods == 0)
		})
	})
}
