package target

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/recovery"
	"github.com/gangway-serving/gangway/plan/state"
)

// A rollout is held once the Gateway has shown that the update revision fails requests that old Pods serve. The
// revision then counts as unproven even if its Pods are Ready, so the model has a fallback revision again. In addition:
//
//   - The arbiter stops replacing groups and role replicas, and a drain that has not stopped a Pod yet is canceled
//     (../facts/revoke.go).
//   - A group or replica without Pods does not get a revision that fails requests (holdGate in gates.go).
//   - The failing groups and replicas keep running, but a scale-down removes them first (size/held.go).
//   - A failing surge yields its capacity to a replacement replica, and to an old replica that must move or cannot be
//     scheduled (this file).

// revisionBeforeHold returns the revision that a held rollout was leaving, or nil. It is needed because the failures
// that hold a rollout can be reported late. By then, the update revision may have been recorded as proven, and the last
// old Pod may be terminating or gone.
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

// surgeLeft returns the part of maxSurge that replacement replicas leave for the rollout. A held rollout also yields to
// replacement replicas that have not been added yet.
func surgeLeft(m *Model, p *Pool) int {
	if m.Held {
		return p.positions.UnclaimedSurge(replacementAllowance(m, p))
	}
	return p.positions.SurgeLeft(p.Limits.MaxSurge)
}

// oldReplicaNeedsCapacity reports whether an unavailable replica is about to move to other nodes or cannot be
// scheduled. It considers only replicas whose revision does not fail requests.
func oldReplicaNeedsCapacity(f *facts.Model) bool {
	for _, g := range f.View.Groups {
		for _, r := range g.Replicas {
			if !r.Available && !f.FailsRequests(r) && (f.WaitsForNodes(r) || f.HasAnnouncedMove(r)) {
				return true
			}
		}
	}
	return false
}

// FreesFailingCapacity reports whether Pods that fail requests are being removed, so that their nodes will soon have free capacity.
// A Pod on a lost node frees nothing, and can be terminating for many minutes.
func (m *Model) FreesFailingCapacity() bool {
	freesCapacity := func(p *state.Pod) bool {
		_, isOnLostNode := recovery.Stuck(p.Pod, m.View.Nodes)
		return !isOnLostNode
	}
	return slices.ContainsFunc(m.Groups, func(g *Group) bool {
		return slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool {
			return m.FailsRequests(r) && (!g.Wanted || g.isSurplus(r) || r.ActivePods == 0) && slices.ContainsFunc(r.Pods, freesCapacity)
		})
	})
}
