package census

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/wire/turn"
	"github.com/gangway-serving/gangway/plan/names"
)

// reports returns the conditions that Gangway's own Gateway has set on the route of each model.
func reports(routes []gatewayv1.HTTPRoute) map[Owner][]metav1.Condition {
	kinds := map[string]string{workloadv1alpha1.ModelServingKind: capacity.KindModelServing, aiinfrav1alpha1.VLLMServiceKind: capacity.KindVLLMService}
	byModel := map[Owner][]metav1.Condition{}
	for i := range routes {
		route := &routes[i]
		model := metav1.GetControllerOfNoCopy(route)
		for _, parent := range route.Status.Parents {
			if model != nil && meta.FindStatusCondition(parent.Conditions, names.ConditionIdle) != nil {
				byModel[Owner{route.Namespace, kinds[model.Kind], model.Name}] = parent.Conditions
			}
		}
	}
	return byModel
}

func idleModels(in Input) map[Owner]bool {
	idle := map[Owner]bool{}
	for model, conditions := range reports(in.Routes) {
		c := meta.FindStatusCondition(conditions, names.ConditionIdle)
		idle[model] = c.Reason == turn.ReasonSpare || c.Status == metav1.ConditionTrue && c.Reason != workloadv1alpha1.ReasonWaitingForTurn
	}
	return idle
}

// sleepers returns the models that have no Pods while they wait for their turn.
func sleepers(in Input) []Waiter {
	waiters, reported := []Waiter{}, reports(in.Routes)
	add := func(kind string, model client.Object, conditions []metav1.Condition) {
		asleep := meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionAsleep)
		if asleep == nil || asleep.Reason != workloadv1alpha1.ReasonWaitingForTurn {
			return
		}
		if pods := podsWithGPUs(model); len(pods) > 0 {
			owner := Owner{model.GetNamespace(), kind, model.GetName()}
			waiters = append(waiters, newWaiter(owner, WaitingForTurn, pods, turn.Read(reported[owner]).WaitsSince))
		}
	}
	for i := range in.ModelServings {
		add(capacity.KindModelServing, &in.ModelServings[i], in.ModelServings[i].Status.Conditions)
	}
	for i := range in.VLLMServices {
		add(capacity.KindVLLMService, &in.VLLMServices[i], in.VLLMServices[i].Status.Conditions)
	}
	return waiters
}

// podsWithGPUs returns those of one replica of a model.
func podsWithGPUs(model client.Object) (pods []*corev1.Pod) {
	for _, t := range templates(model) {
		if capacity.Requests(t.pod).GPUs() > 0 {
			pods = append(pods, slices.Repeat([]*corev1.Pod{t.pod}, int(max(t.count, 0)))...)
		}
	}
	return pods
}

// GPUsOfReplica returns how many the spec of a ModelServing requests for one ServingGroup, or that of a VLLMService for one Pod.
func GPUsOfReplica(model client.Object) (sum int64) {
	for _, t := range templates(model) {
		sum += t.count * capacity.Requests(t.pod).GPUs()
	}
	return sum
}

// template is a kind of Pod, and how many of it one replica of a model has.
type template struct {
	pod   *corev1.Pod
	count int64
}

func templates(model client.Object) (all []template) {
	switch m := model.(type) {
	case *workloadv1alpha1.ModelServing:
		for _, role := range engineplugin.Expand(m).Spec.Template.Roles { // The plugin of an engine writes the template of workers.
			replicas := int64(ptr.Deref(role.Replicas, 1))
			all = append(all, template{&corev1.Pod{Spec: role.EntryTemplate.Spec}, replicas})
			if role.WorkerTemplate != nil {
				all = append(all, template{&corev1.Pod{Spec: role.WorkerTemplate.Spec}, replicas * int64(role.WorkerReplicas)})
			}
		}
	case *aiinfrav1alpha1.VLLMService:
		spec := corev1.PodSpec{NodeSelector: m.Spec.NodeSelector, Containers: []corev1.Container{{Resources: m.Spec.Resources}}}
		all = append(all, template{&corev1.Pod{Spec: spec}, 1})
	}
	return all
}
