package facts

import (
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/state"
)

// ReasonRollout is the reason in status.removals for a deletion that is a rollout step.
const ReasonRollout = "Rollout"

// withoutRevocableSteps applies to a held rollout, and cancels the steps that have only begun to drain an old group or
// role replica. It returns a copy of the ModelServing whose status omits those steps, so that the old replicas are
// treated normally and receive requests again. It returns nil if there are no such steps.
func (m *Model) withoutRevocableSteps(strategy Strategy) *workloadv1alpha1.ModelServing {
	if !m.Held {
		return nil
	}
	isRevocable := func(group, roleID string) bool {
		// Unless role replicas are rolled out individually, all Pods of a group must end up with the same revision.
		wouldMixRevisions := !strategy.RollsRoles() && m.hasUpdatedPod(group)
		return !wouldMixRevisions && m.canServeAgain(UnitName{Group: group, RoleID: roleID})
	}
	removals := slices.DeleteFunc(slices.Clone(m.Status.Removals), func(r workloadv1alpha1.RemovalStatus) bool {
		return r.Reason == ReasonRollout && isRevocable(r.Group, r.RoleID)
	})
	updates := slices.DeleteFunc(slices.Clone(m.Status.InPlaceUpdates), func(u workloadv1alpha1.InPlaceUpdateStatus) bool {
		return !slices.ContainsFunc(u.RoleIDs, func(id string) bool { return !isRevocable(u.Group, id) })
	})
	if len(removals) == len(m.Status.Removals) && len(updates) == len(m.Status.InPlaceUpdates) {
		return nil
	}
	ms := *m.ModelServing
	ms.Status.Removals, ms.Status.InPlaceUpdates = removals, updates
	// The surge may already have ended when the last old group began to drain. Restore it, or a new group would have to
	// be deleted in order to keep the old group.
	isOfGroup := func(r workloadv1alpha1.RemovalStatus) bool { return r.RoleID == "" }
	keptGroups := Count(m.Status.Removals, isOfGroup) - Count(removals, isOfGroup)
	ms.Status.SurgeReplicas = max(ms.Status.SurgeReplicas, int32(keptGroups))
	return &ms
}

// hasUpdatedPod reports whether a group already has a Pod of the update revision, or of the revision of an earlier in-place update.
// During an in-place update, that can be a replica that was recreated or added while the others drain.
func (m *Model) hasUpdatedPod(group string) bool {
	targets := []string{m.Update.Hash}
	for _, u := range m.Status.InPlaceUpdates {
		if u.Group == group {
			targets = append(targets, m.Revisions.HashOf(u.Revision))
		}
	}
	_, replicas := m.FindUnit(UnitName{Group: group})
	return slices.ContainsFunc(replicas, func(r *state.Replica) bool {
		return r.HasPods() && slices.Contains(targets, runningVersion(r).revision)
	})
}

// canServeAgain reports whether a draining group or role replica can return to service: it runs an old version that
// works, and all of its Pods are still Ready and unchanged.
func (m *Model) canServeAgain(unit UnitName) bool {
	hasStopped := func(p *state.Pod) bool {
		hasNewImages := p.Updating && !p.AwaitsImages
		return p.DeletionTimestamp != nil || hasNewImages || !podstate.IsReady(p.Pod)
	}
	isLost := func(r *state.Replica) bool {
		v := runningVersion(r)
		own := m.Revisions.Get(v.revision)
		isComplete := own != nil && len(r.Pods) > own.Workers(r.Role)
		return !isComplete || own == m.Update || v.isAmong(m.failing) || slices.ContainsFunc(r.Pods, hasStopped)
	}
	g, replicas := m.FindUnit(unit)
	if len(replicas) == 0 || slices.ContainsFunc(replicas, isLost) {
		return false
	}
	return unit.RoleID != "" || hasAllReplicas(g, m.Revisions.Get(runningVersion(replicas[0]).revision))
}

// hasAllReplicas reports whether a group still has all the role replicas that its revision specifies.
func hasAllReplicas(g *Observed, rev *state.Revision) bool {
	return !slices.ContainsFunc(rev.Template.Roles, func(role workloadv1alpha1.Role) bool {
		return len(g.OfRole(role.Name)) < int(ptr.Deref(role.Replicas, 1))
	})
}
