package target

import (
	"cmp"
	"iter"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/state"
)

// The current revision is the one that a rollout leaves, and that a pause or a partition gives to added units. Scaling can
// remove every Pod of it, so the status remembers it: for the groups, and for each role whose replicas are the units.

// findCurrent returns the current revision of a role or, with "", of the groups. That is the revision whose name the
// status has recorded. The oldest revision of the Pods takes its place in two cases: if the recorded revision is unknown,
// and if no Pod has it any more while another outdated revision works.
func findCurrent(f *facts.Model, observed []*Group, role, name string) *state.Revision {
	named := f.RevisionNamed(name)
	if f.WouldFailRequests(role, named) {
		named = nil
	}
	if version.SameTemplate(role, named, f.Update) {
		return cmp.Or(f.RestoredInUse(role), f.Update)
	}
	if facts.LacksWeights(named) {
		named = nil // It was withdrawn during its download, so a pause or a partition has nothing of it to keep.
	}
	var oldest, working *state.Revision
	for _, g := range observed {
		for _, r := range g.Replicas {
			own := f.Revisions.Get(r.Revision)
			switch {
			case own == nil, f.FailsRequests(r), role != "" && r.Role != role:
			case version.SameTemplate(role, own, named):
				return named
			case !g.origin.Outdated, version.SameTemplate(role, own, f.Update):
			case f.IsLoaded(r) && f.GroupHealth(&g.Group) > facts.Down:
				working = firstCreated(f, working, own)
			default:
				oldest = firstCreated(f, oldest, own)
			}
		}
	}
	if hasRole(named, role) {
		return cmp.Or(working, named)
	}
	return cmp.Or(firstCreated(f, oldest, working), f.Update)
}

// firstCreated returns the older of two revisions, which may be nil. Their numbers do not show that after a rollback.
func firstCreated(f *facts.Model, a, b *state.Revision) *state.Revision {
	if a == nil || b == nil || a == b {
		return cmp.Or(a, b)
	}
	if cmp.Or(f.History.Created(a.Name).Compare(f.History.Created(b.Name)), cmp.Compare(a.Number, b.Number)) < 0 {
		return a
	}
	return b
}

// NextCurrent returns the current revision of a role or, with "", of the groups for the new status; nil if it has none.
func (m *Model) NextCurrent(role string) *state.Revision {
	if current := m.policies.of(role).current; current == nil || current == m.Update || !m.isRolledOut(role) {
		return current
	}
	return m.Update
}

// isRolledOut reports whether a rollout has ended: there are units, all are updated, and neither a pause nor a partition
// would hold back an added one. It is not enough that the old Pods are gone, because scaling may have removed them.
func (m *Model) isRolledOut(role string) bool {
	if m.Paused || m.Held || m.Trial.byRole[role] != nil {
		return false
	}
	found := false
	for u := range m.wantedUnits(role) {
		if !u.origin.Pinned || u.origin.Outdated {
			return false
		}
		// An updated unit below the partition shows that the rollout had passed before the partition was raised.
		isBelowPartition := u.Protected && !u.Pool.isShare
		if u.Pool.Limits.Partition == 0 || isBelowPartition {
			found = true
		}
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
