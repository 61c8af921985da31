package swapping

import (
	"cmp"
	"iter"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// This file compares the replicas that the planner lists in status.turn.wanted with a ModelServing's Pods.

type wantedReplicas = workloadv1alpha1.WantedReplicas

// modelServing is a ModelServing together with the revision template of its current spec.
type modelServing struct {
	*workloadv1alpha1.ModelServing
	template revision.Template
}

// coldStart returns the list of wanted replicas that the manager will publish when the model scales up from zero.
func (m modelServing) coldStart(groups int) []wantedReplicas {
	return append(m.newGroups("0", false), m.newGroups(ordinalRange(1, groups), true)...)
}

// newGroups returns the wanted role replicas for ServingGroups that are created from the current spec. groups is a list
// of ordinal ranges.
func (m modelServing) newGroups(groups string, areAdditional bool) (wanted []wantedReplicas) {
	for i := range m.template.Roles {
		role := &m.template.Roles[i]
		replicas := int(ptr.Deref(role.Replicas, 1))
		n := gang.Needed(m.ModelServing, role.Name, replicas)
		needed := wantedReplicas{Groups: groups, Role: role.Name, Replicas: ordinalRange(0, n), Workers: role.WorkerReplicas, Additional: areAdditional}
		optional := needed
		optional.Replicas, optional.Optional, optional.Additional = ordinalRange(n, replicas), true, true
		wanted = append(wanted, needed, optional)
	}
	return wanted
}

// schedulingUnit contains either the unscheduled Pods that a ServingGroup needs to start, or one optional role replica's Pods.
type schedulingUnit struct {
	pods         []*corev1.Pod
	isAdditional bool
}

// unscheduled returns the wanted Pods that are Pending or missing, grouped by schedulingUnit. The Pods in the urgent
// result are never withheld for another model, whereas the Pods in the additional result can be. If the wanted list
// lags behind the existing Pods, the Pods take precedence. A schedulingUnit with a Pod on a node is therefore urgent,
// and so is a Pending Pod that is not in the list.
func (m modelServing) unscheduled(wanted []wantedReplicas, pods []*corev1.Pod) (urgent, additional [][]*corev1.Pod) {
	unlisted := make(map[children.PodID]*corev1.Pod, len(pods))
	for _, pod := range pods {
		if id, ok := m.idOf(pod); ok {
			unlisted[id] = pod
		}
	}
	var units []*schedulingUnit
	byID := map[children.PodID]*schedulingUnit{}
	unitOf := func(id children.PodID, entry wantedReplicas) *schedulingUnit {
		key := children.PodID{Group: id.Group}
		if entry.Optional {
			key.Role, key.Replica = id.Role, id.Replica
		}
		if byID[key] == nil {
			byID[key] = &schedulingUnit{isAdditional: entry.Additional}
			units = append(units, byID[key])
		}
		return byID[key]
	}

	for _, entry := range wanted {
		for id := range podIDs(entry) {
			if entry.Additional && len(units) > len(pods)+maxAdditional {
				break
			}
			unit, pod := unitOf(id, entry), unlisted[id]
			delete(unlisted, id)
			if pod != nil && podstate.HasNode(pod) {
				unit.isAdditional = false
			}
			if pod == nil || !isActive(pod) {
				unit.pods = append(unit.pods, m.newPod(id))
			} else if isPending(pod) {
				unit.pods = append(unit.pods, pod)
			}
		}
	}
	clear(byID) // A Pod that is not in the wanted list must not be added to a schedulingUnit that is marked as additional.
	for _, pod := range pods {
		if id, _ := m.idOf(pod); unlisted[id] == pod && isPending(pod) {
			unit := unitOf(id, wantedReplicas{})
			unit.pods = append(unit.pods, pod)
		}
	}

	for _, unit := range units {
		switch {
		case len(unit.pods) == 0:
		case unit.isAdditional:
			additional = append(additional, unit.pods)
		default:
			urgent = append(urgent, unit.pods)
		}
	}
	return urgent, additional
}

// idOf parses a Pod's name into its position in the ModelServing. It returns false for a Pod that belongs to no role
// replica, such as a download Job's Pod.
func (m modelServing) idOf(pod *corev1.Pod) (id children.PodID, ok bool) {
	id.Group, id.Role, id.Replica, id.Index, ok = names.ParsePod(m.Name, pod.Name)
	return id, ok
}

// newPod builds a missing Pod from the spec. If the Pod will get an earlier revision, the spec might no longer have the
// Pod's role, or workers in that role. The spec's first role then serves as an estimate for a missing role, and the
// entry Pod for a worker.
func (m modelServing) newPod(id children.PodID) *corev1.Pod {
	role, exists := m.template.Role(id.Role)
	if !exists && len(m.template.Roles) > 0 {
		role = m.template.Roles[0]
	}
	id.Role, id.Index = role.Name, min(id.Index, int(role.WorkerReplicas))
	pod := children.Pod(m.ModelServing, m.template, "", id)
	// The queue is a field of the PodGroup, so an annotation in the template has no effect.
	delete(pod.Annotations, names.AnnotationQueue)
	if queue := m.Annotations[names.AnnotationQueue]; queue != "" && pod.Spec.SchedulerName == names.SchedulerVolcano {
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, names.AnnotationQueue, queue)
	}
	if kueue.InferSetting(m.ModelServing) != kueue.SettingOff {
		pod.Labels = capacity.WithKueueLabels(pod.Labels, m.ModelServing)
	}
	return pod
}

func isActive(pod *corev1.Pod) bool  { return pod.DeletionTimestamp == nil }
func isPending(pod *corev1.Pod) bool { return isActive(pod) && !podstate.HasNode(pod) }

func podIDs(entry wantedReplicas) iter.Seq[children.PodID] {
	return func(yield func(children.PodID) bool) {
		if entry.Replicas == "" {
			return
		}
		for group := range ordinals(entry.Groups) {
			for replica := range ordinals(entry.Replicas) {
				for index := range 1 + int(entry.Workers) {
					if !yield(children.PodID{Group: group, Role: entry.Role, Replica: replica, Index: index}) {
						return
					}
				}
			}
		}
	}
}

// ordinals yields the numbers in a list of ranges such as "0-2,5". It is lazy because a range can be very long.
func ordinals(ranges string) iter.Seq[int] {
	return func(yield func(int) bool) {
		for part := range strings.SplitSeq(ranges, ",") {
			from, to, _ := strings.Cut(part, "-")
			first, err := strconv.Atoi(from)
			last, _ := strconv.Atoi(cmp.Or(to, from))
			for n := first; err == nil && n <= last; n++ {
				if !yield(n) {
					return
				}
			}
		}
	}
}

// ordinalRange formats the ordinals from first up to, but not including, end.
func ordinalRange(first, end int) string {
	if end <= first {
		return ""
	}
	return strconv.Itoa(first) + "-" + strconv.Itoa(end-1)
}
