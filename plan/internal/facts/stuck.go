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

// StopTime is how long after its grace period a Pod may take to stop. After that, it counts as stuck and is replaced
// under another name.
const StopTime = 15 * time.Second

// UnitName identifies a role replica, or a whole group if RoleID is "".
type UnitName struct{ Group, RoleID string }

// UnitOf returns the role replica that a model's Pod belongs to. It parses the Pod's name, because Gangway does not
// repair the labels of a terminating Pod.
func UnitOf(model string, pod *corev1.Pod) (unit UnitName, ok bool) {
	group, role, replica, _, ok := names.ParsePod(model, pod.Name)
	if !ok {
		return UnitName{}, false
	}
	return UnitName{names.Group(model, group), names.RoleReplica(role, replica)}, true
}

// Stuck holds the terminating Pods that fail to stop, and that must not be force deleted because they may still be
// using GPUs. They are left out of the View, so that nothing waits for them. Their only effect is that their names
// cannot be reused.
type Stuck struct {
	// Pods are the stuck Pods, sorted by deletion time, oldest first.
	Pods []*corev1.Pod
	// Units contains the role replicas and groups that the stuck Pods belong to.
	Units map[UnitName]bool
}

// findStuck returns the Pods that have not stopped within StopTime after their grace period. It covers at most as many
// role replicas as the spec requires, or two if the spec requires only one. Without that limit, a model whose Pods
// never stop would eventually occupy all of the cluster's GPUs.
func findStuck(s *state.Snapshot, clock *Clock) (stuck Stuck) {
	var late []*corev1.Pod
	for _, pod := range s.Pods {
		// A grace period of 0 means that the Pod has stopped or was force deleted, and that only a finalizer keeps the
		// object.
		if pod.DeletionTimestamp == nil || ptr.Deref(pod.DeletionGracePeriodSeconds, 1) == 0 {
			continue
		}
		if _, isForceDeleted := recovery.Stuck(pod, s.Nodes); !isForceDeleted && !clock.IsBefore(pod.DeletionTimestamp.Add(StopTime)) {
			late = append(late, pod)
		}
	}
	ms, remaining := s.ModelServing, 0
	for i := range ms.Spec.Template.Roles {
		remaining += int(ptr.Deref(ms.Spec.Replicas, 1) * ptr.Deref(ms.Spec.Template.Roles[i].Replicas, 1))
	}
	if len(late) == 0 || remaining == 0 {
		return stuck
	}
	slices.SortFunc(late, func(a, b *corev1.Pod) int {
		return cmp.Or(a.DeletionTimestamp.Compare(b.DeletionTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	stuck.Units, remaining = map[UnitName]bool{}, max(remaining, 2)
	for _, pod := range late {
		unit, ok := UnitOf(ms.Name, pod)
		if ok && !stuck.Units[unit] && remaining > 0 {
			stuck.Units[unit], stuck.Units[UnitName{Group: unit.Group}] = true, true
			remaining--
		}
		if stuck.Units[unit] {
			stuck.Pods = append(stuck.Pods, pod)
		}
	}
	return stuck
}

// ForceDeletionTime returns the earliest time at which a Pod that is terminating on a lost node may be force deleted.
// hangs is false if the Pod should not be force deleted.
//
// If a replacement replica has taken over, Gangway deleted the Pod earlier than Kubernetes would have evicted it. The
// Pod may still be running, and no new Pod needs its name. It therefore gets as much time before the force deletion as
// it would have had without a replacement.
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

// withoutGangs removes from a snapshot the deleted gangs that exist only because stuck Pods belong to them. The
// snapshot must not contain the stuck Pods. If a group also has other Pods, it continues under the same name, so its
// gangs stay in the snapshot.
func (s *Stuck) withoutGangs(snapshot *state.Snapshot) {
	if len(s.Pods) == 0 {
		return
	}
	snapshot.Gangs = slices.DeleteFunc(slices.Clone(snapshot.Gangs), func(o gang.Object) bool {
		isMember := func(p *corev1.Pod) bool { return schedulers.APIOf(o).GangOf(p) == o.GetName() }
		isInGroup := func(p *corev1.Pod) bool { return p.Labels[names.LabelGroup] == o.GetLabels()[names.LabelGroup] }
		isKept := o.GetDeletionTimestamp() != nil && schedulers.StateOf(o).OutlivesDeletion
		return isKept && slices.ContainsFunc(s.Pods, isMember) && !slices.ContainsFunc(snapshot.Pods, isInGroup)
	})
}
