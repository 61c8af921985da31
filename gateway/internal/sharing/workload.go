package sharing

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
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/wire/turn"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// Workload is what the spec and the status of a model say.
type Workload struct {
	// Replica has the required Pods of one replica, and Replicas is the number of replicas with which it wakes.
	Replica  []*corev1.Pod
	Replicas int
	// Priority is the highest of these Pods.
	Priority int32
	// HasSlept says that the manager has put the model to sleep, and CannotSleep that it would not.
	HasSlept, CannotSleep bool
	// Serves says that a ServingGroup answers requests. It can do so while some of its required Pods have no node.
	Serves bool
}

// OfModelServing returns the Workload of a ModelServing, with what its plugins add to the Pods.
func OfModelServing(ms *workloadv1alpha1.ModelServing, classes []schedulingv1.PriorityClass) Workload {
	template := revision.TemplateOf(ms)
	var pods []*corev1.Pod
	for _, role := range template.Roles {
		for replica := range gang.Required(ms, role.Name, int(*role.Replicas)) {
			for index := range 1 + int(role.WorkerReplicas) {
				pods = append(pods, children.Pod(ms, template, "", children.PodID{Role: role.Name, Replica: replica, Index: index}))
			}
		}
	}
	w := newWorkload(pods, ms.Status.Conditions, classes)
	w.Replicas, w.Serves = replicasOnWaking(ms, ms.Spec.Replicas, ms.Spec.Weights, ms.Status.Weights), ms.Status.ServingReplicas > 0
	return w
}

// OfVLLMService returns the Workload of a VLLMService.
func OfVLLMService(v *aiinfrav1alpha1.VLLMService, classes []schedulingv1.PriorityClass) Workload {
	template := vllm.Deployment(v).Spec.Template
	template.Namespace = v.Namespace
	w := newWorkload([]*corev1.Pod{{ObjectMeta: template.ObjectMeta, Spec: template.Spec}}, v.Status.Conditions, classes)
	w.Replicas = replicasOnWaking(v, v.Spec.Replicas, v.Spec.Weights, v.Status.Weights)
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
	w := Workload{Replica: pods, Priority: math.MinInt32}
	for _, pod := range pods {
		w.Priority = max(w.Priority, priorityOf(pod, classes))
	}
	asleep := ptr.Deref(meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionAsleep), metav1.Condition{})
	w.HasSlept, w.CannotSleep = asleep.Status == metav1.ConditionTrue, asleep.Reason == turn.ReasonCannotGiveWay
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
