package swapping

import (
	"math"
	"slices"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/unplaced"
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
	// Template changes when the Pods of the model are edited, and not when the model is scaled.
	Template string
}

// maxAdditional bounds the memory that a mistyped number of replicas takes.
const maxAdditional = 1000

// OfModelServing returns the Workload of a ModelServing, with what its plugins add to the Pods. pods are its unfinished Pods.
func OfModelServing(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, classes []schedulingv1.PriorityClass) Workload {
	template := revision.TemplateOf(ms)
	model := unplaced.Model{ModelServing: ms, Roles: template.Roles, RoleHashes: template.RoleHashes}
	var replica []*corev1.Pod
	if units := unitsFromZero(model, 1); len(units) > 0 {
		replica = podsOfUnit(ms, template, units[0])
	}
	w := newWorkload(replica, ms.Status.Conditions, classes)
	w.Replicas, w.Serves = replicasOnWaking(ms, ms.Spec.Replicas, ms.Spec.Weights, ms.Status.Weights), ms.Status.ServingReplicas > 0
	w.Template = turn.HashOfTemplate(template.RoleHashes)

	var units []unplaced.Unit
	if w.HasScaledToZero {
		units = unitsFromZero(model, w.Replicas)
	} else if w.Replicas > 0 {
		units = model.Units(pods)
	}
	for _, unit := range units {
		switch {
		case unit.IsFurther && (len(w.Additional) < maxAdditional || len(unit.Pending) > 0):
			w.Additional = append(w.Additional, podsOfUnit(ms, template, unit))
		case !unit.IsFurther && !w.HasScaledToZero:
			w.Urgent = append(w.Urgent, podsOfUnit(ms, template, unit))
		}
	}
	return w
}

// unitsFromZero returns the units of a model that starts with some ServingGroups, and has neither Pods nor a status.
func unitsFromZero(model unplaced.Model, groups int) []unplaced.Unit {
	model.ModelServing = &workloadv1alpha1.ModelServing{ObjectMeta: model.ObjectMeta, Spec: model.Spec}
	model.Spec.Replicas = new(int32(groups))
	return model.Units(nil)
}

func podsOfUnit(ms *workloadv1alpha1.ModelServing, template revision.Template, unit unplaced.Unit) []*corev1.Pod {
	pods := unit.Pending
	for _, id := range unit.Missing {
		pod := children.Pod(ms, template, "", children.PodID(id))
		// The queue is a field of the PodGroup, so an annotation in the template has no effect.
		delete(pod.Annotations, names.AnnotationQueue)
		if queue := ms.Annotations[names.AnnotationQueue]; queue != "" && pod.Spec.SchedulerName == names.SchedulerVolcano {
			metav1.SetMetaDataAnnotation(&pod.ObjectMeta, names.AnnotationQueue, queue)
		}
		pods = append(pods, pod)
	}
	return pods
}

// OfVLLMService returns the Workload of a VLLMService. pods are its unfinished Pods.
func OfVLLMService(v *aiinfrav1alpha1.VLLMService, pods []*corev1.Pod, classes []schedulingv1.PriorityClass) Workload {
	template := vllm.Deployment(v).Spec.Template
	template.Namespace = v.Namespace
	newReplica := func() []*corev1.Pod { return []*corev1.Pod{{ObjectMeta: template.ObjectMeta, Spec: template.Spec}} }
	w := newWorkload(newReplica(), v.Status.Conditions, classes)
	w.Replicas, w.Serves = replicasOnWaking(v, v.Spec.Replicas, v.Spec.Weights, v.Status.Weights), v.Status.ReadyReplicas > 0
	w.Template = turn.HashOfTemplate([]any{template, v.Spec.Weights})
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
		unit := newReplica()
		if i < len(pending) {
			unit[0] = pending[i]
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
