package forecast

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// unit identifies a ServingGroup or a role replica by its name prefix and ordinal. The names of its objects begin with
// the unit's name, such as llm-3 or llm-0-decode-3.
type unit struct {
	pool    string
	ordinal int
}

func (u unit) name() string { return u.pool + "-" + strconv.Itoa(u.ordinal) }

// newUnit returns the unit for a group if byGroup is true, or else for the group's role replica roleID. ok is false if
// the name does not end in an ordinal.
func newUnit(group, roleID string, byGroup bool) (u unit, ok bool) {
	name := group
	if !byGroup {
		name += "-" + roleID
	}
	i := strings.LastIndexByte(name, '-')
	ordinal, err := strconv.Atoi(name[i+1:])
	return unit{name[:max(i, 0)], ordinal}, err == nil
}

func unitOf(o action.Object, byGroup bool) (u unit, ok bool) {
	return newUnit(o.GetLabels()[names.LabelGroup], o.GetLabels()[names.LabelRoleID], byGroup)
}

// pattern is a series of rounds that repeats the preceding series, but for ServingGroups or role replicas with lower
// ordinals. One occurrence of the series is called a period.
type pattern struct {
	rounds []round
	// duration is the simulated time that one period takes.
	duration time.Duration
	// byGroup is true if the pattern advances through ServingGroups, and false if it advances through role replicas.
	byGroup bool
	pools   map[string]ordinalRange
}

// ordinalRange holds the lowest and highest ordinals that one period of a pattern writes to within a pool. A pool is
// either the ServingGroups, or one role's replicas in a group. The stride field is how much the ordinals decrease with
// each period.
type ordinalRange struct{ lowest, highest, stride int }

// findPattern returns the pattern that the rounds in the last argument form. ok is false unless they repeat the rounds
// in the previous argument, with lower ordinals.
func findPattern(previous, last []round, byGroup bool) (p pattern, ok bool) {
	p = pattern{rounds: last, duration: last[len(last)-1].time.Sub(previous[len(last)-1].time), byGroup: byGroup, pools: map[string]ordinalRange{}}
	for i := range last {
		was, is := previous[i].step, last[i].step
		sameCapacity := was.Available == is.Available && was.Serving == is.Serving && slices.Equal(was.WaitsFor, is.WaitsFor)
		if !sameCapacity || !slices.EqualFunc(previous[i].shown(), last[i].shown(), p.add) {
			return p, false
		}
	}
	return p, true
}

// add compares two writes: an earlier one in the was argument, and a later one in the is argument. It extends the
// pattern's ordinal range with the later write. It reports whether the later write repeats the earlier one for a lower
// ordinal, with the same stride as the other writes in its pool.
func (p pattern) add(was, is action.Action) bool {
	from, known := unitOf(was.Object, p.byGroup)
	to, _ := unitOf(is.Object, p.byGroup)
	// A rollout proceeds from the highest ordinal to the lowest.
	isLaterInRollout := from.pool == to.pool && to.ordinal < from.ordinal
	if !known || !isLaterInRollout {
		return false
	}
	expected := NewWrite(was)
	expected.Name = strings.Replace(expected.Name, from.name(), to.name(), 1)
	w, seen := p.pools[to.pool]
	if !seen {
		w = ordinalRange{to.ordinal, to.ordinal, from.ordinal - to.ordinal}
	}
	p.pools[to.pool] = ordinalRange{min(w.lowest, to.ordinal), max(w.highest, to.ordinal), w.stride}
	return expected == NewWrite(is) && w.stride == from.ordinal-to.ordinal
}

// shift advances a group and role ID by the given number of periods. It returns the group and role ID that take their
// place in the pattern by then. They are returned unchanged if they are not in or next to the pattern's ordinal range.
func (p pattern) shift(group, roleID string, periods int) (string, string) {
	u, _ := newUnit(group, roleID, p.byGroup)
	w, ok := p.pools[u.pool]
	isNearWindow := w.lowest-w.stride <= u.ordinal && u.ordinal <= w.highest+w.stride
	if !ok || !isNearWindow {
		return group, roleID
	}
	u.ordinal -= periods * w.stride
	if p.byGroup {
		return u.name(), roleID
	}
	return group, strings.TrimPrefix(u.name(), group+"-")
}

// shiftWrites returns the writes as they would be the given number of periods later. It omits the writes for replicas
// that do not shift, because those are label updates that the planner will make again.
func (p pattern) shiftWrites(writes []action.Action, periods int) (shifted []action.Action) {
	for _, a := range writes {
		group, roleID := a.Object.GetLabels()[names.LabelGroup], a.Object.GetLabels()[names.LabelRoleID]
		if toGroup, toRoleID := p.shift(group, roleID, periods); toGroup != group || toRoleID != roleID {
			original, isPod := a.Object.(*corev1.Pod)
			a.Object = moveObject(a.Object, map[string]string{group: toGroup, roleID: toRoleID})
			a.Object.SetName(movedName(a.Object.GetName(), group, roleID, toGroup, toRoleID))
			for _, api := range schedulers.APIs {
				if isPod && api.GangOf(original) != "" {
					api.Join(a.Object.(*corev1.Pod), movedName(api.GangOf(original), group, roleID, toGroup, toRoleID))
				}
			}
			shifted = append(shifted, a)
		}
	}
	return shifted
}

// shiftRecords returns a copy of status in which the rollout steps in progress are shifted by the given number of
// periods. The shifted removals apply to Pods that were created before now.
func (p pattern) shiftRecords(status workloadv1alpha1.ModelServingStatus, periods int, now time.Time) workloadv1alpha1.ModelServingStatus {
	st, later := status.DeepCopy(), time.Duration(periods)*p.duration
	for i, was := range st.Removals {
		r := &st.Removals[i]
		r.Group, r.RoleID = p.shift(was.Group, was.RoleID, periods)
		if *r != was {
			r.Pod = movedName(was.Pod, was.Group, was.RoleID, r.Group, r.RoleID)
			r.CreatedUntil = metav1.NewTime(now.Truncate(time.Second).Add(-time.Second))
		}
	}
	for i, was := range st.InPlaceUpdates {
		u := &st.InPlaceUpdates[i]
		u.Time.Time = was.Time.Add(later)
		for j, id := range was.RoleIDs {
			u.Group, u.RoleIDs[j] = p.shift(was.Group, id, periods)
		}
	}
	for i, was := range st.Groups {
		st.Groups[i].Name, _ = p.shift(was.Name, "", periods)
		if was.Replacement != nil {
			was.Replacement.Time.Time = was.Replacement.Time.Add(later)
		}
	}
	return *st
}

func movedName(name, group, roleID, toGroup, toRoleID string) string {
	name = strings.Replace(name, podmeta.ReplicaWorkload(group, roleID), podmeta.ReplicaWorkload(group, toRoleID), 1)
	return strings.Replace(strings.Replace(name, group+"-"+roleID, group+"-"+toRoleID, 1), group, toGroup, 1)
}

// moveObject returns a copy of an object with new values in its labels, annotations and selector. The values argument
// maps each old value to its replacement.
func moveObject(o action.Object, values map[string]string) action.Object {
	move := func(old map[string]string) map[string]string {
		updated := maps.Clone(old)
		for k, v := range updated {
			if to, ok := values[v]; ok {
				updated[k] = to
			}
		}
		return updated
	}
	var out action.Object
	switch o := o.(type) {
	case *corev1.Pod:
		pod := *o
		out = &pod
	case *corev1.Service:
		service := *o
		service.Spec.Selector = move(o.Spec.Selector)
		out = &service
	default:
		out = o.DeepCopyObject().(action.Object)
	}
	out.SetLabels(move(o.GetLabels()))
	out.SetAnnotations(move(o.GetAnnotations()))
	return out
}
