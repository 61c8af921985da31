package source

import (
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/cache"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/kube/crdwatch"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// CacheOptions returns cache options that strip objects down to the fields that the control plane reads, and
// let informers list again after a CRD upgrade.
func CacheOptions() cache.Options {
	return cache.Options{DefaultTransform: strip, NewInformer: crdwatch.NewInformer}
}

// podAnnotations are the annotations with which the manager takes a Pod out of service.
var podAnnotations = []string{names.AnnotationServedUntil, podreport.AnnotationStandby}

func strip(o any) (any, error) {
	if object, ok := o.(metav1.Object); ok {
		object.SetManagedFields(nil)
		delete(object.GetAnnotations(), corev1.LastAppliedConfigAnnotation)
	}
	switch object := o.(type) {
	case *corev1.Service:
		object.Labels, object.Annotations, object.Status = nil, only(object.Annotations, modelbackends.AnnotationModelServer), corev1.ServiceStatus{}
		object.Spec = corev1.ServiceSpec{Type: object.Spec.Type, Ports: object.Spec.Ports, ClusterIPs: object.Spec.ClusterIPs}
	case *corev1.Node:
		stripNode(object)
	case *discoveryv1.EndpointSlice:
		object.Annotations = nil
		for i, e := range object.Endpoints {
			object.Endpoints[i] = discoveryv1.Endpoint{Addresses: e.Addresses, Conditions: e.Conditions}
		}
	case *corev1.Pod:
		object.Annotations, object.OwnerReferences, object.Spec = only(object.Annotations, podAnnotations...), nil, podSpec(object)
		object.Status = corev1.PodStatus{Phase: object.Status.Phase, PodIPs: object.Status.PodIPs, Conditions: podConditions(object)}
	case *workloadv1alpha1.ModelServing:
		object.Status = workloadv1alpha1.ModelServingStatus{
			Removals: object.Status.Removals, UpdateRevision: object.Status.UpdateRevision, CollisionCount: object.Status.CollisionCount,
			InPlaceUpdates: object.Status.InPlaceUpdates, PluginsRecorded: object.Status.PluginsRecorded,
			ObservedGeneration: object.Status.ObservedGeneration, Host: object.Status.Host, Conditions: modelConditions(object.Status.Conditions),
			Turn: swapStatus(object.Status.Turn), JudgedRevisions: object.Status.JudgedRevisions,
		}
	case *aiinfrav1alpha1.VLLMService:
		kept := modelbackends.ForNames(&object.Spec)
		kept.Port, kept.Replicas, kept.GatewayRef = object.Spec.Port, object.Spec.Replicas, object.Spec.GatewayRef
		object.Spec = kept
		object.Status = aiinfrav1alpha1.VLLMServiceStatus{
			Host: object.Status.Host, Conditions: modelConditions(object.Status.Conditions), Turn: swapStatus(object.Status.Turn),
			JudgedRevisions: object.Status.JudgedRevisions,
		}
	case *metav1.PartialObjectMetadata: // The metadata of a Secret or ConfigMap.
		object.Labels, object.Annotations, object.OwnerReferences = nil, nil, nil
	}
	return o, nil
}

func stripNode(node *corev1.Node) {
	spec, status := corev1.NodeSpec{PodCIDRs: node.Spec.PodCIDRs}, corev1.NodeStatus{Addresses: node.Status.Addresses}
	if modelbackends.NodeHealthOf(node) != modelbackends.NodeIsHealthy {
		spec.Taints, status.Conditions = node.Spec.Taints, node.Status.Conditions
	}
	node.Labels, node.Annotations, node.Spec, node.Status = nil, nil, spec, status
}

// modelConditions filters a model's conditions down to the ones that the control plane reads: a pending scale-down and
// a startup problem. The result is empty for a model in a steady state.
func modelConditions(all []metav1.Condition) (kept []metav1.Condition) {
	if c := meta.FindStatusCondition(all, podreport.ConditionScaleDownPending); c != nil {
		kept = append(kept, *c)
	}
	if c := swapstate.StartupProblem(all); c.Reason != "" {
		kept = append(kept, metav1.Condition{Type: c.Type, Reason: c.Reason})
	}
	return kept
}

// swapStatus reduces a model's swap status (status.turn) to the part that swapstate.FreesCapacity reads.
func swapStatus(status *workloadv1alpha1.TurnStatus) *workloadv1alpha1.TurnStatus {
	if !swapstate.FreesCapacity(status) {
		return nil
	}
	return &workloadv1alpha1.TurnStatus{Start: &workloadv1alpha1.StartStatus{FreesRoom: true}}
}

// only returns the entries of a map that have the given keys, or nil if there are none.
func only(all map[string]string, keys ...string) (kept map[string]string) {
	for _, key := range keys {
		if value, exists := all[key]; exists {
			if kept == nil {
				kept = map[string]string{}
			}
			kept[key] = value
		}
	}
	return kept
}

// podConditions returns the conditions that show whether a Pod is Ready and whether it is unschedulable. Transition
// times are kept only if the Pod has lost its readiness, so that podstate.HasLostReadiness returns the same result
// without the container statuses.
func podConditions(pod *corev1.Pod) (kept []corev1.PodCondition) {
	isLost := podstate.HasLostReadiness(pod)
	for _, c := range pod.Status.Conditions {
		switch {
		case isLost && (c.Type == corev1.PodReady || c.Type == corev1.PodInitialized):
			kept = append(kept, corev1.PodCondition{Type: c.Type, Status: c.Status, LastTransitionTime: c.LastTransitionTime})
		case c.Type == corev1.PodReady:
			kept = append(kept, corev1.PodCondition{Type: c.Type, Status: c.Status})
		case modelbackends.SaysUnschedulable(c):
			kept = append(kept, corev1.PodCondition{Type: c.Type, Status: c.Status, Reason: c.Reason})
		}
	}
	return kept
}

// podSpec reduces a Pod's spec to what the control plane reads: the engine's settings, the node name, the scheduling
// gates, the size of the role replica, and the variable that marks a drain hook.
func podSpec(pod *corev1.Pod) corev1.PodSpec {
	env := groupSize(pod)
	if podstate.HasDrainHook(pod) {
		env = append(env, corev1.EnvVar{Name: podstate.EnvPodIP})
	}
	spec := engine.Reduce(&pod.Spec)
	spec.NodeName, spec.SchedulingGates = pod.Spec.NodeName, pod.Spec.SchedulingGates
	spec.Containers[0].Env = append(spec.Containers[0].Env, env...)
	return spec
}

// groupSize returns the environment variable with the number of Pods in a role replica. The variable is used if the
// Pod's revision is no longer available.
func groupSize(pod *corev1.Pod) []corev1.EnvVar {
	for i := range pod.Spec.Containers {
		for _, e := range pod.Spec.Containers[i].Env {
			if e.Name == names.EnvGroupSize {
				return []corev1.EnvVar{e}
			}
		}
	}
	return nil
}
