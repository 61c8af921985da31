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
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// Workload is what a model needs from the cluster, according to its spec, its status and its Pods.
type Workload struct {
	// FirstReplica contains the Pods that the model needs in order to serve.
	FirstReplica []*corev1.Pod
	// Replicas is the number of replicas that the model has after it scales up from zero.
	Replicas int
	// Priority is the highest priority among the Pods of FirstReplica.
	Priority int32
	// HasScaledToZero is true once the manager has scaled the model to zero. CannotYield is true while it would refuse to do so.
	HasScaledToZero, CannotYield bool
	// Serves is true if a replica serves requests. A ServingGroup can do so while some of its required Pods are not scheduled.
	Serves bool
	// Urgent contains the unscheduled replicas that a running model never withholds for another model: its first
	// replica, surge replicas and replacements. Additional contains the replicas that it can withhold. For a model at
	// zero, these are all replicas except the first. Existing Pods are not copied, so they can be compared by pointer
	// with the caller's Pods.
	Urgent, Additional [][]*corev1.Pod
	// MayMove is true if a replica fails to start, and the manager is about to look for another node for it.
	MayMove bool
	// Standby contains the Pods of the model's standby replicas.
	Standby []*corev1.Pod
	// Template changes when the model's Pods are edited or restarted, but not when the model is scaled or Gangway is upgraded.
	Template string
}

// maxAdditional limits the number of additional replicas that are considered, so that a mistyped replica count cannot
// use up memory.
const maxAdditional = 1000

// OfModelServing returns the Workload of a ModelServing, including what its plugins add to the Pods. pods are its unfinished Pods.
func OfModelServing(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod, classes []schedulingv1.PriorityClass) Workload {
	m := modelServing{ms, revision.TemplateOf(ms)}
	isOptional := func(entry wantedReplicas) bool { return entry.Optional }
	required, _ := m.unscheduled(slices.DeleteFunc(m.newGroups("0", false), isOptional), nil)
	w := newWorkload(slices.Concat(required...), ms.Status.Conditions, classes)
	w.Replicas, w.Serves = replicasAfterScaleUp(ms, ms.Spec.Replicas, ms.Spec.Weights, ms.Status.Weights), ms.Status.ServingReplicas > 0
	w.Template = swapstate.HashOfTemplate(revision.PodSettings(ms))
	w.Standby = standbyPods(ms, pods)
	w.MayMove = slices.ContainsFunc(ms.Status.FailedStarts, func(r workloadv1alpha1.FailedStartsStatus) bool { return modelinfo.MayMoveSoon(&r) })

	switch status := ptr.Deref(ms.Status.Turn, workloadv1alpha1.TurnStatus{}); {
	case w.Replicas == 0:
	case w.HasScaledToZero:
		isFirstReplica := func(entry wantedReplicas) bool { return !entry.Additional }
		_, w.Additional = m.unscheduled(slices.DeleteFunc(m.coldStart(w.Replicas), isFirstReplica), nil)
	case len(status.Wanted) > 0:
		w.Urgent, w.Additional = m.unscheduled(status.Wanted, pods)
	// The list is absent if the manager has not seen the model or its yieldSeconds yet.
	case slices.ContainsFunc(pods, isActive):
		w.Urgent, w.Additional = m.unscheduled(nil, pods)
	default:
		w.Urgent, w.Additional = m.unscheduled(m.coldStart(w.Replicas), pods)
	}
	return w
}

// OfVLLMService returns the Workload of a VLLMService. pods are its unfinished Pods.
func OfVLLMService(v *aiinfrav1alpha1.VLLMService, pods []*corev1.Pod, classes []schedulingv1.PriorityClass) Workload {
	template := vllm.Deployment(v).Spec.Template
	template.Namespace = v.Namespace
	// Without kueue.enabled, the manager ignores the model's queue label.
	if kueue.InferSetting(v) == kueue.SettingOn {
		template.Labels = capacity.WithKueueLabels(template.Labels, v)
	}
	newReplica := func() []*corev1.Pod { return []*corev1.Pod{{ObjectMeta: template.ObjectMeta, Spec: template.Spec}} }
	w := newWorkload(newReplica(), v.Status.Conditions, classes)
	w.Replicas, w.Serves = replicasAfterScaleUp(v, v.Spec.Replicas, v.Spec.Weights, v.Status.Weights), v.Status.ReadyReplicas > 0
	w.Template = templateHash(v)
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
	// Sort the oldest Pods first, because a ReplicaSet that shrinks keeps its older Pods.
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

// templateHash returns a hash that changes when a VLLMService's Pods are edited or restarted. It is stored with
// backoffs, so it covers the user's settings rather than the generated template, which an upgrade can change.
func templateHash(v *aiinfrav1alpha1.VLLMService) string {
	hashed := []any{vllm.PodSettings(&v.Spec)}
	if v.Status.RestartedAt != "" {
		hashed = append(hashed, v.Status.RestartedAt)
	}
	return swapstate.HashOfTemplate(hashed)
}

// replicasAfterScaleUp returns how many replicas a model has once it scales up from zero. It returns 0 for a model that
// is being deleted, or whose first download has not finished. During a later download, a model scales up with its
// earlier weights.
func replicasAfterScaleUp(model metav1.Object, replicas *int32, weights *workloadv1alpha1.WeightsSpec, downloads []workloadv1alpha1.WeightsStatus) int {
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
	atZero := ptr.Deref(meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionAsleep), metav1.Condition{})
	w.HasScaledToZero, w.CannotYield = atZero.Status == metav1.ConditionTrue, atZero.Reason == swapstate.ReasonCannotYield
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
