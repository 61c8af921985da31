package allocation

import (
	"slices"
	"time"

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
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// routeConditions returns, for each model, the conditions that Gangway's Gateway has set on the model's HTTPRoute.
func routeConditions(routes []gatewayv1.HTTPRoute) map[modelinfo.ID][]metav1.Condition {
	byModel := map[modelinfo.ID][]metav1.Condition{}
	for i := range routes {
		route := &routes[i]
		model := metav1.GetControllerOfNoCopy(route)
		for _, parent := range route.Status.Parents {
			if model != nil && meta.FindStatusCondition(parent.Conditions, names.ConditionIdle) != nil {
				byModel[modelinfo.NewID(model.Kind, route.Namespace, model.Name)] = parent.Conditions
			}
		}
	}
	return byModel
}

func idleModels(in Input) map[modelinfo.ID]bool {
	idle := map[modelinfo.ID]bool{}
	for model, conditions := range routeConditions(in.Routes) {
		c := meta.FindStatusCondition(conditions, names.ConditionIdle)
		idle[model] = c.Reason == swapstate.ReasonSpare || c.Status == metav1.ConditionTrue && c.Reason != workloadv1alpha1.ReasonWaitingForTurn
	}
	return idle
}

// waitersWithoutPods returns the models that need GPUs but have no pending Pods to show it, because they are waiting to
// be swapped in or a quota rejects their Pods.
func waitersWithoutPods(in Input) []Waiter {
	waiters, reported := []Waiter{}, routeConditions(in.Routes)
	add := func(object client.Object) {
		model := modelinfo.Of(object)
		owner, conditions := model.ID, model.Conditions
		scaledToZero := meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionAsleep)
		awaitsSwap := scaledToZero != nil && scaledToZero.Reason == workloadv1alpha1.ReasonWaitingForTurn
		rejection := slices.IndexFunc(conditions, func(c metav1.Condition) bool { return capacity.IsQuotaRefusal(c.Message) })
		if !awaitsSwap && rejection < 0 {
			return
		}
		switch pods := podsWithGPUs(in.DRA, object); {
		case len(pods) == 0:
		case awaitsSwap:
			waiters = append(waiters, newWaiter(in.DRA, owner, WaitingForTurn, pods, swapstate.Read(reported[owner]).WaitsSince))
		default:
			// A quota has rejected Pods, so count at least one missing replica. Even if the model has all of its
			// replicas, it is missing the extra replica that a rollout or a drain needs.
			missing := max(1, int(model.Replicas)-countPodsWithGPUs(in.DRA, in.Pods, owner)/len(pods))
			waiters = append(waiters, quotaWaiter(in.DRA, owner, pods, missing, conditions[rejection].LastTransitionTime.Time))
		}
	}
	for i := range in.ModelServings {
		add(&in.ModelServings[i])
	}
	for i := range in.VLLMServices {
		add(&in.VLLMServices[i])
	}
	return waiters
}

// quotaWaiter returns the Waiter for a model whose replicas a quota rejects. pods are the Pods of one replica, and
// replicas is the number of rejected replicas.
func quotaWaiter(dra *capacity.DRA, owner modelinfo.ID, pods []*corev1.Pod, replicas int, since time.Time) Waiter {
	if owner.Kind == modelinfo.VLLMService {
		return newWaiter(dra, owner, QuotaExceeded, slices.Repeat(pods, min(replicas, names.MaxPods)), since)
	}
	w := newWaiter(dra, owner, QuotaExceeded, pods, since)
	w.Gangs = replicas
	for resource := range w.GPUs {
		w.GPUs[resource] *= int64(replicas)
	}
	return w
}

func countPodsWithGPUs(dra *capacity.DRA, pods []corev1.Pod, owner modelinfo.ID) (count int) {
	for i := range pods {
		if pod := &pods[i]; pod.DeletionTimestamp == nil && capacity.OwnerOf(pod) == owner && dra.Requests(pod).GPUs() > 0 {
			count++
		}
	}
	return count
}

// podsWithGPUs returns the Pods of one replica that request GPUs.
func podsWithGPUs(dra *capacity.DRA, model client.Object) (pods []*corev1.Pod) {
	for _, t := range templates(model) {
		if dra.Requests(t.pod).GPUs() > 0 {
			pods = append(pods, slices.Repeat([]*corev1.Pod{t.pod}, int(max(t.count, 0)))...)
		}
	}
	return pods
}

// GPUsOfReplica returns how many GPUs a ModelServing requests for one ServingGroup, or a VLLMService for one Pod.
func GPUsOfReplica(dra *capacity.DRA, model client.Object) (sum int64) {
	for _, t := range templates(model) {
		sum += t.count * dra.Requests(t.pod).GPUs()
	}
	return sum
}

// ExtraGPUs returns the number of GPUs requested by the Pods that a model has in addition to its desired replicas, such
// as the surge of a rollout.
func ExtraGPUs(dra *capacity.DRA, model client.Object) (sum int64) {
	for _, t := range templates(model) {
		sum += t.extra * dra.Requests(t.pod).GPUs()
	}
	return sum
}

// UsesClaims reports whether a model's Pods have resourceClaims.
func UsesClaims(model client.Object) bool {
	return slices.ContainsFunc(templates(model), func(t template) bool { return podstate.UsesClaims(t.pod) })
}

// template is one of a model's Pod templates, with the number of Pods that are created from it.
type template struct {
	pod *corev1.Pod
	// count is the number of Pods with this template in one replica of the model. extra is the number of such Pods that
	// the whole model has in addition to its desired replicas.
	count, extra int64
}

func templates(model client.Object) (all []template) {
	podOf := func(spec corev1.PodSpec) *corev1.Pod {
		return &corev1.Pod{Namespace: model.GetNamespace(), Spec: spec}
	}
	switch m := model.(type) {
	case *workloadv1alpha1.ModelServing:
		existing := map[string]int64{}
		for _, role := range m.Status.Roles {
			existing[role.Name] = int64(role.Replicas)
		}
		for _, role := range engineplugin.Expand(m).Spec.Template.Roles { // An engine plugin generates the worker template.
			replicas, workers := int64(ptr.Deref(role.Replicas, 1)), int64(role.WorkerReplicas)
			extra := max(0, existing[role.Name]-replicas*int64(ptr.Deref(m.Spec.Replicas, 1)))
			all = append(all, template{podOf(role.EntryTemplate.Spec), replicas, extra})
			if role.WorkerTemplate != nil {
				all = append(all, template{podOf(role.WorkerTemplate.Spec), replicas * workers, extra * workers})
			}
		}
	case *aiinfrav1alpha1.VLLMService:
		spec := corev1.PodSpec{NodeSelector: m.Spec.NodeSelector, ResourceClaims: m.Spec.ResourceClaims, Containers: []corev1.Container{{Resources: m.Spec.Resources}}}
		extra := max(0, m.Status.Replicas-ptr.Deref(m.Spec.Replicas, 1))
		all = append(all, template{podOf(spec), 1, int64(extra)})
	}
	return all
}
