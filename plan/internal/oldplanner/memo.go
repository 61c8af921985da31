package oldplanner

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Memo makes successive plans for a ModelServing cheaper, and does not change them. It remembers the groups at rest, whose
// objects then need not be read again. It knows objects by their addresses, so none may ever be changed in place.
//
// The zero value is ready for use by one goroutine. A nil Memo remembers nothing.
type Memo struct {
	basis     basis
	byOrdinal map[int]*restingGroup
	byObject  map[any]*restingGroup
	// selection is that of the last plan.
	selection selection
}

// basis is what the writes for a group at rest depend on, besides its objects and the selection.
type basis struct {
	ms        *workloadv1alpha1.ModelServing
	revisions sets.Set[*appsv1.ControllerRevision]
	gang      state.GangSupport
}

func (b *basis) holdsFor(s *state.Snapshot) bool {
	ms := s.ModelServing
	return b.ms != nil && b.ms.UID == ms.UID && maps.Equal(b.ms.Labels, ms.Labels) && maps.Equal(b.ms.Annotations, ms.Annotations) &&
		len(b.revisions) == len(s.Revisions) && b.revisions.HasAll(s.Revisions...) &&
		reflect.DeepEqual(&b.ms.Spec, &ms.Spec) && reflect.DeepEqual(b.gang, s.Gang)
}

// restingGroup is a group that was healthy and needed no write.
type restingGroup struct {
	*state.Group
	objects []any
	// found is how many of the objects the last snapshot had.
	found int
}

// Compute returns the same as the function Compute.
func (m *Memo) Compute(s state.Snapshot, now time.Time) Plan {
	if m == nil {
		return Compute(s, now)
	}
	// A computation changes groups, so nothing is kept from one that panics or ends early.
	working := *m
	*m = Memo{}
	if !working.basis.holdsFor(&s) {
		working = Memo{
			basis:     basis{s.ModelServing, sets.New(s.Revisions...), s.Gang},
			byOrdinal: map[int]*restingGroup{}, byObject: map[any]*restingGroup{},
		}
	}
	c := compute(s, now, &working)
	if c.view != nil && len(c.plan.Before) == 0 {
		working.remember(c)
		*m = working
	}
	return c.plan
}

// Unread returns s without the Pods, Services and PodGroups of the groups at rest. Those are not terminating, and s has
// their revision.
func (m *Memo) Unread(s state.Snapshot) state.Snapshot {
	if m == nil || !m.basis.holdsFor(&s) {
		return s
	}
	return m.unread(s)
}

// unread also sets restingGroup.found.
func (m *Memo) unread(s state.Snapshot) state.Snapshot {
	for _, g := range m.byOrdinal {
		g.found = 0
	}
	s.Pods, s.Services, s.PodGroups = unknown(m, s.Pods), unknown(m, s.Services), unknown(m, s.PodGroups)
	return s
}

func unknown[T any](m *Memo, objects []*T) (others []*T) {
	for _, o := range objects {
		if g := m.byObject[o]; g != nil {
			g.found++
		} else {
			others = append(others, o)
		}
	}
	return others
}

// view returns the same as state.NewView.
func (m *Memo) view(s state.Snapshot, revisions *state.Revisions) *state.View {
	if m == nil || len(m.byOrdinal) == 0 {
		return state.NewView(s, revisions)
	}
	m.forgetRecorded(s.ModelServing)
	v, known := state.NewView(m.unread(s), revisions), len(m.byOrdinal)
	for ordinal, g := range m.byOrdinal {
		if g.found < len(g.objects) || v.Group(ordinal) != nil {
			m.forget(ordinal)
		}
	}
	if len(m.byOrdinal) < known {
		v = state.NewView(m.unread(s), revisions) // With the unchanged objects of the changed groups.
	}
	v.Snapshot, v.Groups = s, slices.Grow(v.Groups, len(m.byOrdinal))
	for _, g := range m.byOrdinal {
		v.Groups = append(v.Groups, g.Group)
	}
	slices.SortFunc(v.Groups, func(a, b *state.Group) int { return cmp.Compare(a.Ordinal, b.Ordinal) })
	return v
}

// forgetRecorded forgets the groups whose view depends on the status.
func (m *Memo) forgetRecorded(ms *workloadv1alpha1.ModelServing) {
	forget := func(group string) {
		if ordinal, ok := names.GroupOrdinal(ms.Name, group); ok {
			m.forget(ordinal)
		}
	}
	for i := range ms.Status.Removals {
		forget(ms.Status.Removals[i].Group)
	}
	for i := range ms.Status.InPlaceUpdates {
		forget(ms.Status.InPlaceUpdates[i].Group)
	}
}

func (m *Memo) forget(ordinal int) {
	if g := m.byOrdinal[ordinal]; g != nil {
		for _, o := range g.objects {
			delete(m.byObject, o)
		}
		delete(m.byOrdinal, ordinal)
	}
}

func (m *Memo) has(g *state.Group) bool { return m != nil && m.byOrdinal[g.Ordinal] != nil }

func (m *Memo) remember(c *computation) {
	m.selection = c.selection
	for _, g := range c.groups {
		switch {
		case !g.resting:
			m.forget(g.Ordinal)
		case !g.remembered:
			m.add(g.Group)
		}
	}
	m.forgetRecorded(c.ms)
}

func (m *Memo) add(observed *state.Group) {
	g := &restingGroup{Group: observed}
	addObject(m, g, g.PodGroup)
	for _, r := range g.Replicas {
		addObject(m, g, r.Service)
		addObject(m, g, r.DiscoveryService)
		for _, p := range r.Pods {
			addObject(m, g, p.Pod)
		}
	}
	m.byOrdinal[g.Ordinal] = g
}

func addObject[T any](m *Memo, g *restingGroup, o *T) {
	if o != nil {
		g.objects, m.byObject[o] = append(g.objects, o), g
	}
}

// isLeftAlone reports whether a group is healthy, has the update revision, and no step has decided anything about it.
func (c *computation) isLeftAlone(g *group) bool {
	for r := range g.wanted() {
		if !r.available() || r.target != c.update || r.surge {
			return false
		}
	}
	return g.decision == keep && g.available && g.target == c.update && !g.outdated && !g.HasUnknownPods && !c.isUpdating(g) &&
		len(g.surplus)+len(g.toDelete)+len(g.podsToDelete)+len(g.conditional) == 0 && g.record.MinRoleReplicas == nil && g.isHealthy()
}

// stillRests reports whether a group needs no write, because all is as in the last plan.
func (c *computation) stillRests(g *group) bool {
	return g.remembered && c.isLeftAlone(g) && !slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool {
		p, last := r.Entry(), &c.memo.selection
		return c.selection.serving[p] != last.serving[p] || c.selection.counted[p] != last.counted[p]
	})
}
