package target

import (
	"cmp"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

func newGroup(m *Model, observed *state.Group) *Group {
	g := &Group{Group: m.ReadGroup(observed)}
	g.Unit = Unit{Key: g.Name, isActive: g.ActivePods > 0, group: g, origin: m.Strategy.groupOrigin(m, g)}
	return g
}

func emptyGroup(m *Model, ordinal int) *state.Group {
	return &state.Group{Ordinal: ordinal, Name: names.Group(m.Name, ordinal)}
}

// decideGroups adds the missing groups to the observed ones, and decides the position and the revision of each.
func decideGroups(m *Model, wanted int) {
	m.Pool = &Pool{Policy: m.policies.of(""), Wanted: wanted}
	findPositions(m, m.Pool, m.Groups)

	// The surge depends on how many existing groups are due for an update, so their revisions are chosen both before
	// and after the pool is resized.
	chooseGroupRevisions(m, isPinned)
	ordinals := assignOrdinals(m, m.Pool, resizeGroups(m))
	for _, ordinal := range ordinals.Add {
		if m.View.Group(ordinal) == nil {
			m.Groups = append(m.Groups, newGroup(m, emptyGroup(m, ordinal)))
		}
	}
	slices.SortFunc(m.Groups, func(a, b *Group) int { return a.Ordinal - b.Ordinal })
	for _, g := range m.Groups {
		g.Wanted = isWanted(ordinals, g)
		if !g.HasPods() {
			m.Pool.assignSlot(g)
			inheritFromStuckGroup(m, g)
		}
	}
	markSurge(m.Pool, m.Groups, func(g *Group) bool { return g.Wanted })
	assignRecords(m)
	chooseGroupRevisions(m, isInWantedGroup)
}

// inheritFromStuckGroup copies the revision and recovery history of a group whose Pods are stuck terminating to its
// replacement g, so that a pause or a partition keeps the revision.
func inheritFromStuckGroup(m *Model, g *Group) {
	ordinal, found := m.Pool.positions.Predecessor(g.Ordinal)
	if !found {
		return
	}
	stuck := m.ReadGroup(cmp.Or(m.View.Group(ordinal), emptyGroup(m, ordinal)))
	g.Hash, g.Recoveries = stuck.Hash, slices.Clone(stuck.Recoveries)
	for i := range g.Recoveries {
		g.Recoveries[i].Group, g.Recoveries[i].ProgressingSince = g.Name, nil
	}
	g.origin = m.Strategy.groupOrigin(m, g)
}

// assignRecords gives the groups their entries in status.groups. A deleted group usually comes back with the lowest free ordinal,
// so its entry can pass to a group with another name.
func assignRecords(m *Model) {
	var orphaned []workloadv1alpha1.GroupStatus
	for _, record := range m.Status.Groups {
		ordinal, _ := names.GroupOrdinal(m.Name, record.Name)
		switch i, found := m.Index(ordinal); {
		case found && m.Groups[i].Wanted:
			m.Groups[i].Record = record
		case !found || !m.Groups[i].HasPods():
			orphaned = append(orphaned, record)
		}
	}
	for _, g := range m.Groups {
		isNew := g.Wanted && g.Record.Name == "" && !g.HasPods()
		if isNew && len(orphaned) > 0 {
			g.Record, orphaned = orphaned[0], orphaned[1:]
		}
	}
}
