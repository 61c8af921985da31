package facts

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Memo caches the steady groups (those that were healthy and needed no write), so that the next plan need not process
// their objects again. It identifies objects by their pointers.
type Memo struct {
	basis     basis
	byOrdinal map[int]*steadyGroup
	byObject  map[any]*steadyGroup
}

// basis holds the inputs that the writes for a cached group depend on. The Memo is reset when these inputs change. They
// do not include the group's own objects, or the choice of Pods that Services and autoscalers select.
type basis struct {
	ms         *workloadv1alpha1.ModelServing
	revisions  sets.Set[*appsv1.ControllerRevision]
	schedulers schedulers.Set
}

func (b *basis) holdsFor(s *state.Snapshot) bool {
	ms := s.ModelServing
	return b.ms != nil && b.ms.UID == ms.UID && maps.Equal(b.ms.Labels, ms.Labels) && maps.Equal(b.ms.Annotations, ms.Annotations) &&
		len(b.revisions) == len(s.Revisions) && b.revisions.HasAll(s.Revisions...) &&
		reflect.DeepEqual(&b.ms.Spec, &ms.Spec) && reflect.DeepEqual(&b.schedulers, &s.Schedulers)
}

// steadyGroup is a cached group that was healthy and needed no write.
type steadyGroup struct {
	*state.Group
	objects []any
	// found is how many of the group's objects were in the latest snapshot.
	found int
}

// Prepare clears the Memo unless the ModelServing's spec, labels, annotations, revisions and gang schedulers in s are
// unchanged.
func (m *Memo) Prepare(s state.Snapshot) {
	if !m.basis.holdsFor(&s) {
		*m = Memo{basis{s.ModelServing, sets.New(s.Revisions...), s.Schedulers}, map[int]*steadyGroup{}, map[any]*steadyGroup{}}
	}
}

// Unread returns s without the objects of the groups that the Memo has cached.
func (m *Memo) Unread(s state.Snapshot) state.Snapshot {
	if !m.basis.holdsFor(&s) {
		return s
	}
	return m.unread(s)
}

// unread returns s without the objects of the cached groups, and counts the removed objects in steadyGroup.found.
func (m *Memo) unread(s state.Snapshot) state.Snapshot {
	for _, g := range m.byOrdinal {
		g.found = 0
	}
	s.Pods, s.Services, s.Gangs = unknown(m, s.Pods), unknown(m, s.Services), unknown(m, s.Gangs)
	return s
}

func unknown[T any](m *Memo, objects []T) (others []T) {
	for _, o := range objects {
		if g := m.byObject[o]; g != nil {
			g.found++
		} else {
			others = append(others, o)
		}
	}
	return others
}

// view returns the same View as state.NewView, but reuses the cached groups whose objects have not changed.
func (m *Memo) view(s state.Snapshot, revisions *state.Revisions) *state.View {
	if m == nil || len(m.byOrdinal) == 0 {
		return state.NewView(s, revisions)
	}
	m.ForgetRecorded(s.ModelServing)
	v, known := state.NewView(m.unread(s), revisions), len(m.byOrdinal)
	for ordinal, g := range m.byOrdinal {
		if g.found < len(g.objects) || v.Group(ordinal) != nil {
			m.forget(ordinal)
		}
	}
	if len(m.byOrdinal) < known {
		v = state.NewView(m.unread(s), revisions) // Rebuild the view, so that it includes the unchanged objects of the groups that have changed.
	}
	v.Snapshot, v.Groups = s, slices.Grow(v.Groups, len(m.byOrdinal))
	for _, g := range m.byOrdinal {
		v.Groups = append(v.Groups, g.Group)
	}
	slices.SortFunc(v.Groups, func(a, b *state.Group) int { return cmp.Compare(a.Ordinal, b.Ordinal) })
	return v
}

// ForgetRecorded drops the cached groups that appear in status.removals or status.inPlaceUpdates, because their state
// also depends on those records.
func (m *Memo) ForgetRecorded(ms *workloadv1alpha1.ModelServing) {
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

// Note caches a group if the rests argument is true, which means that the group is healthy and needs no write.
// Otherwise, it drops the group from the cache.
func (m *Memo) Note(g *Group, rests bool) {
	if !rests {
		m.forget(g.Ordinal)
	} else if !g.Remembered {
		m.add(g)
	}
}

func (m *Memo) add(group *Group) {
	g := &steadyGroup{Group: group.Observed}
	for _, o := range group.AllGangs {
		g.objects, m.byObject[o] = append(g.objects, o), g
	}
	for _, r := range g.Replicas {
		addObject(m, g, r.Service)
		addObject(m, g, r.DiscoveryService)
		for _, p := range r.Pods {
			addObject(m, g, p.Pod)
		}
	}
	m.byOrdinal[g.Ordinal] = g
}

func addObject[T any](m *Memo, g *steadyGroup, o *T) {
	if o != nil {
		g.objects, m.byObject[o] = append(g.objects, o), g
	}
}
