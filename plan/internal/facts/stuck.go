package facts

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/recovery"
	"github.com/gangway-serving/gangway/plan/state"
)

// StopTime is how long after its grace period a Pod may take to stop before it is replaced under another name.
const StopTime = 15 * time.Second

// UnitName names a role replica or, with RoleID "", a group.
type UnitName struct{ Group, RoleID string }

// UnitOf returns the role replica of a model's Pod. It reads the Pod's name, because the labels of a terminating Pod are not repaired.
func UnitOf(model string, pod *corev1.Pod) (unit UnitName, ok bool) {
	group, role, replica, _, ok := names.ParsePod(model, pod.Name)
	if !ok {
		return UnitName{}, false
	}
	return UnitName{names.Group(model, group), names.RoleReplica(role, replica)}, true
}

// Stuck are the Pods that cannot stop and must not be force deleted, since they may hold GPUs. They are left out of the
// View, so that nothing waits for them. They only keep their names from being used.
type Stuck struct {
	// Pods are sorted, the oldest deletion first.
	Pods []*corev1.Pod
	// Units are their role replicas and groups.
	Units map[UnitName]bool
}

// findStuck takes at most as many role replicas as the model has, but two of a small one. A model whose Pods never stop
// would otherwise take all GPUs of the cluster.
func findStuck(s *state.Snapshot, clock *Clock) (stuck Stuck) {
	var late []*corev1.Pod
	for _, pod := range s.Pods {
		// A grace period of 0 shows that the Pod has stopped, or was force deleted. Only a finalizer keeps it.
		if pod.DeletionTimestamp == nil || ptr.Deref(pod.DeletionGracePeriodSeconds, 1) == 0 {
			continue
		}
		if _, isForceDeleted := recovery.Stuck(pod, s.Nodes); !isForceDeleted && !clock.IsBefore(pod.DeletionTimestamp.Add(StopTime)) {
			late = append(late, pod)
		}
	}
	ms, room := s.ModelServing, 0
	for i := range ms.Spec.Template.Roles {
		room += int(ptr.Deref(ms.Spec.Replicas, 1) * ptr.Deref(ms.Spec.Template.Roles[i].Replicas, 1))
	}
	if len(late) == 0 || room == 0 {
		return stuck
	}
	slices.SortFunc(late, func(a, b *corev1.Pod) int {
		return cmp.Or(a.DeletionTimestamp.Compare(b.DeletionTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	stuck.Units, room = map[UnitName]bool{}, max(room, 2)
	for _, pod := range late {
		unit, ok := UnitOf(ms.Name, pod)
		if ok && !stuck.Units[unit] && room > 0 {
			stuck.Units[unit], stuck.Units[UnitName{Group: unit.Group}] = true, true
			room--
		}
		if stuck.Units[unit] {
			stuck.Pods = append(stuck.Pods, pod)
		}
	}
	return stuck
}

// ForceDeletionTime returns from when on a Pod that terminates on a lost node may be force deleted.
//
// A Pod that a stand-in has replaced was deleted earlier than Kubernetes would have evicted it. It may still run, and nothing needs
// its name, so it gets the time that it would have had without a stand-in.
func (m *Model) ForceDeletionTime(pod *corev1.Pod) (at time.Time, hangs bool) {
	at, hangs = recovery.Stuck(pod, m.View.Nodes)
	node := m.View.Nodes[pod.Spec.NodeName]
	if !hangs || node == nil || isEvicted(&state.Pod{Pod: pod}) {
		return at, hangs
	}
	unit, _ := UnitOf(m.Name, pod)
	if !m.IsDismissed(UnitName{Group: unit.Group}) && !m.IsDismissed(unit) {
		return at, true
	}
	since, _ := nodestate.UnreachableSince(node)
	seconds := ptr.Deref(pod.Spec.TerminationGracePeriodSeconds, corev1.DefaultTerminationGracePeriodSeconds)
	unreachable := &corev1.Taint{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoExecute}
	for _, t := range pod.Spec.Tolerations {
		if !nodestate.IsTolerated(unreachable, t) {
			continue
		}
		if t.TolerationSeconds == nil {
			return time.Time{}, false
		}
		seconds += *t.TolerationSeconds
		break
	}
	return slices.MaxFunc([]time.Time{at, since.Add(time.Duration(seconds) * time.Second)}, time.Time.Compare), true
}

func (s *Stuck) without(pods []*corev1.Pod) []*corev1.Pod {
	if len(s.Pods) == 0 {
		return pods
	}
	return slices.DeleteFunc(slices.Clone(pods), func(p *corev1.Pod) bool { return p.DeletionTimestamp != nil && slices.Contains(s.Pods, p) })
}

// withoutGangs leaves the deleted gangs that these Pods keep out of a snapshot, which must be without the Pods. A group that
// has other Pods keeps its name, and so must still see its gangs.
func (s *Stuck) withoutGangs(snapshot *state.Snapshot) {
	if len(s.Pods) == 0 {
		return
	}
	gangs := slices.DeleteFunc(schedulers.Gangs(snapshot.PodGroups, snapshot.Gang.Scheduler), func(o gang.Object) bool {
		isMember := func(p *corev1.Pod) bool { return schedulers.APIOf(o).GangOf(p) == o.GetName() }
		isInGroup := func(p *corev1.Pod) bool { return p.Labels[names.LabelGroup] == o.GetLabels()[names.LabelGroup] }
		isKept := o.GetDeletionTimestamp() != nil && schedulers.StateOf(o).OutlivesDeletion
		return isKept && slices.ContainsFunc(s.Pods, isMember) && !slices.ContainsFunc(snapshot.Pods, isInGroup)
	})
	snapshot.PodGroups, snapshot.Gang.Scheduler = schedulers.Store(gangs, snapshot.Gang.Scheduler)
}
