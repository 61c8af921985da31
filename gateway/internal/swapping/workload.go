package swapping

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/spec/podstate"
	"github.com/gangway-serving/gangway/internal/wire/turn"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// Workload is what the spec, the status and the Pods of a model say.
type Workload struct {
	// Replica has the required Pods of one replica, and Replicas is the number of replicas with which it wakes.
	FirstReplica []*corev1.Pod
	Replicas     int
	// Priority is the highest priority of these Pods.
	Priority int32
	// HasScaledToZero says that the manager has put the model to sleep, and CannotYield that it would not.
	HasScaledToZero, CannotYield bool
	// Serves says that a replica answers requests. A ServingGroup can do so while some of its required Pods have no node.
	Serves bool
	// Urgent has the units without nodes that an awake model never withholds: its first replica, stand-ins, surges and
	// replacements. Additional has the units that the model can withhold. For a sleeping model, these are all units but Replica.
	// Existing Pods are not copied, so they can be compared by pointer with the caller's Pods.
	Urgent, Additional [][]*corev1.Pod
	// Template changes when the Pods of the model are edited or restarted, and not when the model is scaled.
	Template string
}

// maxAdditional bounds the memory that a mistyped number of replicas takes.
const maxAdditional = 1000

// OfModelServing returns the Workload of a ModelServing, with what its plugins add to the Pods. pods are its unfinished Pods.
func OfModelServing(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, classes []schedulingv1.PriorityClass) Workload {
	m := modelServing{ms, revision.TemplateOf(ms)}
	isOptional := func(entry wantedReplicas) bool { return entry.Optional }
	required, _ := m.unscheduled(slices.DeleteFunc(m.newGroups("0", false), isOptional), nil)
	w := newWorkload(slices.Concat(required...), ms.Status.Conditions, classes)
	w.Replicas, w.Serves = replicasOnWaking(ms, ms.Spec.Replicas, ms.Spec.Weights, ms.Status.Weights), ms.Status.ServingReplicas > 0
	w.Template = turn.HashOfTemplate(m.template.RoleHashes)

	switch status := ptr.Deref(ms.Status.Turn, workloadv1alpha1.TurnStatus{}); {
	case w.Replicas == 0:
	case w.HasScaledToZero:
		isFirstReplica := func(entry wantedReplicas) bool { return !entry.Additional }
		_, w.Additional = m.unscheduled(slices.DeleteFunc(m.coldStart(w.Replicas), isFirstReplica), nil)
	case len(status.Wanted) > 0:
		w.Urgent, w.Additional = m.unscheduled(status.Wanted, pods)
	// The list is absent if the manager is older than Gangway 0.8.0, or has not seen the model yet.
	case slices.ContainsFunc(pods, isActive):
		w.Urgent, w.Additional = m.unscheduled(m.withheld(status.Withheld), pods)
	default:
		w.Urgent, w.Additional = m.unscheduled(m.coldStart(w.Replicas), pods)
	}
	return w
}

type wantedReplicas = workloadv1alpha1.WantedReplicas

// modelServing is a ModelServing with the template of its spec.
type modelServing struct {
	*workloadv1alpha1.ModelServing
	template revision.Template
}

// coldStart returns the list that the manager will publish when the model scales up from zero.
func (m modelServing) coldStart(groups int) []wantedReplicas {
	return append(m.newGroups("0", false), m.newGroups(ordinalRange(1, groups), true)...)
}

// newGroups returns the role replicas of ServingGroups that are created from the spec.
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

// withheld returns the role replicas that status.turn.withheld names.
func (m modelServing) withheld(units []string) (wanted []wantedReplicas) {
	for _, unit := range units {
		group, roleID, isOptional := strings.Cut(unit, "/")
		ordinal, _ := names.GroupOrdinal(m.Name, group)
		if !isOptional {
			wanted = append(wanted, m.newGroups(strconv.Itoa(ordinal), true)...)
			continue
		}
		_, name, replica, _, _ := names.ParsePod(m.Name, names.Pod(group, roleID, 0))
		role, _ := m.template.Role(name)
		wanted = append(wanted, wantedReplicas{
			Groups: strconv.Itoa(ordinal), Role: name, Replicas: strconv.Itoa(replica), Workers: role.WorkerReplicas, Optional: true, Additional: true,
		})
	}
	return wanted
}

// schedulingUnit contains the Pods without nodes that a ServingGroup needs to start, or those of one optional role replica.
type schedulingUnit struct {
	pods         []*corev1.Pod
	isAdditional bool
}

// unscheduled returns the wanted Pods that are Pending or missing. Where the list lags behind the Pods, the Pods take precedence:
// a unit with a Pod on a node is urgent, and so is a Pending Pod that is not listed.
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
	clear(byID) // An unlisted Pod must not join an additional unit.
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

// idOf returns false for a Pod that belongs to no role replica, such as that of a download Job.
func (m modelServing) idOf(pod *corev1.Pod) (id children.PodID, ok bool) {
	id.Group, id.Role, id.Replica, id.Index, ok = names.ParsePod(m.Name, pod.Name)
	return id, ok
}

// newPod builds a missing Pod from the spec. If the Pod will get an earlier revision, the spec might not have its role or workers
// any more. The first role and the entry Pod then serve as an estimate.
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

// OfVLLMService returns the Workload of a VLLMService. pods are its unfinished Pods.
func OfVLLMService(v *aiinfrav1alpha1.VLLMService, pods []*corev1.Pod, classes []schedulingv1.PriorityClass) Workload {
	template := vllm.Deployment(v).Spec.Template
	template.Namespace = v.Namespace
	newReplica := func() []*corev1.Pod { return []*corev1.Pod{{ObjectMeta: template.ObjectMeta, Spec: template.Spec}} }
	w := newWorkload(newReplica(), v.Status.Conditions, classes)
	w.Replicas, w.Serves = replicasOnWaking(v, v.Spec.Replicas, v.Spec.Weights, v.Status.Weights), v.Status.ReadyReplicas > 0
	hashed := []any{template, v.Spec.Weights}
	// Backoffs are stored with this hash, so it must not change for a model that was never restarted.
	if v.Status.RestartedAt != "" {
		hashed = append(hashed, v.Status.RestartedAt)
	}
	w.Template = turn.HashOfTemplate(hashed)
	if w.Replicas == 0 {
		return w
	}
	if w.HasScaledToZero {
		for range min(w.Replicas-1, maxAdditional) {
			w.Additional = append(w.Additional, newReplica())
		}
		return w
	}

	active := slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil })
	pending := slices.DeleteFunc(slices.Clone(active), func(pod *corev1.Pod) bool { return pod.Spec.NodeName != "" })
	// A ReplicaSet that shrinks keeps its older Pods.
	slices.SortStableFunc(pending, func(a, b *corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	placed := len(active) - len(pending)
	urgent := max(1, int(ptr.Deref(v.Status.Turn, workloadv1alpha1.TurnStatus{}).UrgentReplicas))
	for i := range min(max(w.Replicas, urgent)-placed, len(pending)+maxAdditional) {
		var unit []*corev1.Pod
		if i < len(pending) {
			unit = []*corev1.Pod{pending[i]}
		} else {
			unit = newReplica()
		}
		if placed+i < urgent {
			w.Urgent = append(w.Urgent, unit)
		} else {
			w.Additional = append(w.Additional, unit)
		}
	}
	return w
}

// replicasOnWaking is 0 for a model that is being deleted, or whose first download has not ended. During a later download, a
// model wakes with its earlier weights.
func replicasOnWaking(model metav1.Object, replicas *int32, weights *workloadv1alpha1.WeightsSpec, downloads []workloadv1alpha1.WeightsStatus) int {
	hasEnded := func(download workloadv1alpha1.WeightsStatus) bool { return download.Commit != "" }
	if model.GetDeletionTimestamp() != nil || weights != nil && !slices.ContainsFunc(downloads, hasEnded) {
		return 0
	}
	return int(ptr.Deref(replicas, 1))
}

func newWorkload(pods []*corev1.Pod, conditions []metav1.Condition, classes []schedulingv1.PriorityClass) Workload {
	w := Workload{FirstReplica: pods, Priority: math.MinInt32}
	for _, pod := range pods {
		w.Priority = max(w.Priority, priorityOf(pod, classes))
	}
	asleep := ptr.Deref(meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionAsleep), metav1.Condition{})
	w.HasScaledToZero, w.CannotYield = asleep.Status == metav1.ConditionTrue, asleep.Reason == turn.ReasonCannotGiveWay
	return w
}

// priorityOf returns the priority that the API server will give a Pod.
func priorityOf(pod *corev1.Pod, classes []schedulingv1.PriorityClass) int32 {
	for i := range classes {
		c := &classes[i]
		if c.Name == pod.Spec.PriorityClassName || c.GlobalDefault && pod.Spec.PriorityClassName == "" {
			return c.Value
		}
	}
	return 0
}
