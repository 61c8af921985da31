package target

import (
	"cmp"
	"iter"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/state"
)

// The current revision is the one that a rollout leaves, and that a pause or a partition gives to added units. Scaling can
// remove every Pod of it, so the status remembers it: for the groups, and for each role whose replicas are the units.

// matches reports whether two revisions have the same template for a role or, with "", for a group.
func matches(role string, a, b *state.Revision) bool {
	return a == b || role != "" && a != nil && b != nil && a.Matches(role, b.Hash, b.Template.RoleHashes[role])
}

// recorded returns the entry of a role in the observed status.
func (m *Model) recorded(role string) workloadv1alpha1.RoleStatus {
	for _, r := range m.Status.Roles {
		if r.Name == role {
			return r
		}
	}
	return workloadv1alpha1.RoleStatus{}
}

// findCurrent returns the revision with a name from the status. It takes the oldest one of the Pods instead if that is
// unknown, or if nothing has it any more while another outdated one works.
func (m *Model) findCurrent(role, name string) *state.Revision {
	named := m.RevisionNamed(name)
	if matches(role, named, m.Update) {
		return cmp.Or(m.RestoredInUse(role), m.Update)
	}
	var oldest, working *state.Revision
	for _, g := range m.Groups {
		for _, r := range g.Replicas {
			own := m.Revisions.Get(r.Revision)
			switch {
			case own == nil, role != "" && r.Role != role:
			case matches(role, own, named):
				return named
			case !g.outdated, matches(role, own, m.Update):
			case r.Available && g.Serving:
				working = m.firstCreated(working, own)
			default:
				oldest = m.firstCreated(oldest, own)
			}
		}
	}
	if hasRole(named, role) {
		return cmp.Or(working, named)
	}
	return cmp.Or(m.firstCreated(oldest, working), m.Update)
}

// firstCreated returns the older of two revisions, which may be nil. Their numbers do not show that after a rollback.
func (m *Model) firstCreated(a, b *state.Revision) *state.Revision {
	if a == nil || b == nil || a == b {
		return cmp.Or(a, b)
	}
	if cmp.Or(m.History.Created(a.Name).Compare(m.History.Created(b.Name)), cmp.Compare(a.Number, b.Number)) < 0 {
		return a
	}
	return b
}

// NextCurrent returns the current revision of a role or, with "", of the groups for the new status; nil if it has none.
func (m *Model) NextCurrent(role string) *state.Revision {
	if current := m.current[role]; current == nil || current == m.Update || !m.isRolledOut(role) {
		return current
	}
	return m.Update
}

// isRolledOut reports whether the Pods show that a rollout has ended, and it is not only scaling that has removed the old
// ones: there are some, all are updated, and neither a pause nor a partition would hold an added unit.
func (m *Model) isRolledOut(role string) bool {
	if m.Paused || m.Trial.fallbacks[role] != nil {
		return false
	}
	found := false
	for u := range m.wantedUnits(role) {
		if !u.pinned || u.outdated {
			return false
		}
		found = found || u.Pool.Limits.Partition == 0 || u.Protected && !u.Pool.isShare
	}
	return found
}

// wantedUnits returns the wanted replicas of a role or, with "", the wanted groups.
func (m *Model) wantedUnits(role string) iter.Seq[*Unit] {
	return func(yield func(*Unit) bool) {
		for _, g := range m.Groups {
			if role == "" && g.Wanted && !yield(&g.Unit) {
				return
			}
			for r := range g.WantedReplicas() {
				if r.Role == role && !yield(&r.Unit) {
					return
				}
			}
		}
	}
}
