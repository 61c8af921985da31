package target

import (
	"cmp"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/state"
)

// The current revision is the revision that a rollout is leaving. Under a pause or a partition, added groups and role
// replicas get that revision. Scaling can remove all of its Pods, so the status records it, both for the groups and for
// each role that the rollout replaces.

// findCurrent returns the revision that a role's rollout is leaving. If role is "", it returns the revision that the
// groups' rollout is leaving. The name argument is the revision that the status recorded. The Pods' oldest revision is
// used instead if the recorded revision is unknown, or if it has no Pods while another outdated revision works.
func findCurrent(m *Model, role, name string) *state.Revision {
	named := m.RevisionNamed(name)
	if m.WouldFailRequests(role, named) {
		named = nil
	}
	if version.SameTemplate(role, named, m.Update) {
		return cmp.Or(m.RestoredInUse(role), m.Update)
	}
	if facts.LacksWeights(named) {
		// Ignore the recorded revision, because it was replaced while its weights were still downloading. It never had
		// Pods, so a pause or a partition has nothing to keep on it.
		named = nil
	}
	var oldest, working *state.Revision
	for _, g := range m.Groups {
		for _, r := range g.Replicas {
			own := m.Revisions.Get(r.Revision)
			switch {
			case own == nil, m.FailsRequests(r), role != "" && r.Role != role:
			case version.SameTemplate(role, own, named):
				return named
			case !g.origin.Outdated, version.SameTemplate(role, own, m.Update):
			case m.IsLoaded(r) && m.GroupHealth(&g.Group) > facts.Down:
				working = firstCreated(m, working, own)
			default:
				oldest = firstCreated(m, oldest, own)
			}
		}
	}
	if hasRole(named, role) {
		return cmp.Or(working, named)
	}
	return cmp.Or(firstCreated(m, oldest, working), m.Update)
}

// firstCreated returns the older of two revisions, either of which can be nil. It compares creation times first,
// because after a rollback the revision numbers do not show their age.
func firstCreated(m *Model, a, b *state.Revision) *state.Revision {
	if a == nil || b == nil || a == b {
		return cmp.Or(a, b)
	}
	if cmp.Or(m.History.Created(a.Name).Compare(m.History.Created(b.Name)), cmp.Compare(a.Number, b.Number)) < 0 {
		return a
	}
	return b
}

// NextCurrent returns the current revision to record in the new status, for a role or, if role is "", for the groups.
// Once the rollout has finished, the result is the update revision. The result can be nil.
func (m *Model) NextCurrent(role string) *state.Revision {
	if current := m.policies.of(role).current; current == nil || current == m.Update || !m.isRolledOut(role) {
		return current
	}
	return m.Update
}

// isRolledOut reports whether the rollout of a role, or of the groups if role is "", has finished. Replicas must exist,
// all of them must be updated, and an added replica must get the update revision too. It is not enough that the old
// Pods are gone, because a scale-down might have removed them.
func (m *Model) isRolledOut(role string) bool {
	if m.Paused || m.Held || m.Unproven.byRole[role] != nil {
		return false
	}
	found := false
	for u := range m.wantedUnits(role) {
		if !u.origin.Pinned || u.origin.Outdated {
			return false
		}
		// An updated unit below the partition shows that the rollout passed it before the partition was raised.
		isBelowPartition := u.Protected && !u.Pool.isPercentage
		if u.Pool.Limits.Partition == 0 || isBelowPartition {
			found = true
		}
	}
	return found
}
