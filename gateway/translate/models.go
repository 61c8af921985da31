package translate

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/spec/drain"
	"github.com/gangway-serving/gangway/internal/spec/owner"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// model returns the entry Pods of a ModelServing or VLLMService, or nil if it does not exist.
func (b *builder) model(of object) *route.Input {
	name := types.NamespacedName{Namespace: of.namespace, Name: of.name}
	if of.kind == workloadv1alpha1.ModelServingKind {
		if ms := b.modelServing(name); ms != nil {
			return ptr.To(route.ForModelServing(ms))
		}
	} else if v := b.vllmService(name); v != nil {
		return ptr.To(route.ForVLLMService(v))
	}
	return nil
}

// isRouteOfModel reports whether the manager keeps an HTTPRoute as a gatewayRef says. Anyone can write an owner reference,
// and the manager leaves a model or a route alone once it is being deleted.
func (b *builder) isRouteOfModel(r metav1.Object) bool {
	kind, name := owner.Model(r)
	if kind == "" || r.GetName() != names.HTTPRoute(name) || r.GetDeletionTimestamp() != nil {
		return false
	}
	return lookup(b, func(i *index) bool {
		if ms := i.modelServings[nameOf(r)]; kind == workloadv1alpha1.ModelServingKind {
			return ms != nil && ms.DeletionTimestamp == nil && metav1.IsControlledBy(r, ms)
		}
		v := i.vllmServices[nameOf(r)]
		return v != nil && v.DeletionTimestamp == nil && metav1.IsControlledBy(r, v)
	})
}

// scaleToZero returns zero unless the target is a model that can sleep.
func (b *builder) scaleToZero(model policyTarget) demand.Settings {
	return lookup(b, func(i *index) demand.Settings {
		if ms := i.modelServings[model.name]; ms != nil && model.kind == workloadv1alpha1.ModelServingKind {
			return models.ScaleToZero(ms)
		}
		if v := i.vllmServices[model.name]; v != nil && model.kind == aiinfrav1alpha1.VLLMServiceKind {
			return models.ScaleToZero(v)
		}
		return demand.Settings{}
	})
}

// cannotWake reports whether a model that scales to zero has no server because its Pods cannot be scheduled.
func (i *index) cannotWake(key string, servers []ir.Endpoint) bool {
	if hasActiveServer(servers) {
		return false
	}
	name, label := models.NameOf(key), names.LabelVLLMService
	if strings.HasPrefix(key, workloadv1alpha1.ModelServingKind+"/") {
		label = names.LabelModelServing
	}
	return models.AreUnschedulable(i.pods[podLabel{name.Namespace, label, name.Name}])
}

// mustFinishDrain reports whether the terminating Pods of a VLLMService get no requests although it has no other servers. They
// end when their requests do. While a successor loads, they are welcome to bridge the gap. Otherwise new requests would only
// keep them from freeing their GPUs, and be cut in the end.
func (i *index) mustFinishDrain(model policyTarget, servers []ir.Endpoint) bool {
	if model.kind != aiinfrav1alpha1.VLLMServiceKind || len(servers) == 0 || hasActiveServer(servers) {
		return false
	}
	pods := i.pods[podLabel{model.name.Namespace, names.LabelVLLMService, model.name.Name}]
	waitsForRequests := func(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil && drain.HasHook(pod) }
	if !slices.ContainsFunc(pods, waitsForRequests) {
		return false // Pods that only sleep end no sooner without requests.
	}
	return !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		hasEnded := pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodFailed
		return !hasEnded && !slices.ContainsFunc(pod.Status.Conditions, models.SaysUnschedulable)
	})
}

func hasActiveServer(servers []ir.Endpoint) bool {
	return slices.ContainsFunc(servers, func(s ir.Endpoint) bool { return !s.Draining })
}

// modelBackend returns a port of the entry Pods of a ModelServing or VLLMService. They need no Service.
func (b *builder) modelBackend(routeKind string, to object, port *gatewayv1.PortNumber) (backend, *fault) {
	model := b.model(to)
	if model == nil {
		return to.unresolved(gatewayv1.RouteReasonBackendNotFound, "does not exist")
	}
	if model.Invalid != "" {
		return to.unresolved(gatewayv1.RouteReasonBackendNotFound, "is not valid: %s", model.Invalid)
	}
	number := ptr.Deref(port, model.Backend.Port)
	if number != model.Backend.Port && !slices.Contains(model.Backend.ContainerPorts, number) {
		return to.unresolved(gatewayv1.RouteReasonBackendNotFound, "has no port %d in the template of its entry Pods; add it there, or omit the port to use %d",
			number, model.Backend.Port)
	}
	protocol := protocolOf(routeKind, nil)
	if protocol == ir.UDP {
		return to.unresolved(gatewayv1.RouteReasonUnsupportedProtocol, "has no UDP ports; use a TCPRoute")
	}
	result := backend{
		Backend: to.backend(number, protocol, true),
		pods:    podPorts{to.namespace, labels.Set(model.Backend.Selector).String(), [8]int32{number}},
	}
	if to.kind == workloadv1alpha1.ModelServingKind {
		result.modelServing = types.NamespacedName{Namespace: to.namespace, Name: to.name}
	}
	return result, nil
}

// servingPods returns the Pods of a backend, without those of a ModelServing that could not answer a request.
func (b *builder) servingPods(of backend) []*corev1.Pod {
	pods, name := b.podsOf(of.pods), of.modelServing
	if name.Name == "" {
		return pods
	}
	if of.ScaleToZero.Model != "" {
		// Only the manager knows whether a group is still waking.
		return slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool { return pod.Labels[names.LabelServing] != names.EntryValue })
	}
	targets, err := models.Targets(b.modelServing(name), b.revisions(name), b.podsOfModelServing(name))
	if err != nil {
		// The manager reports a broken revision. It must not become an outage.
		return pods
	}
	return slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool {
		// The drain of the last Pods would not end while they get requests.
		isLastResort := len(targets) == 0 && pod.Annotations[names.AnnotationServedUntil] == ""
		// Terminating Pods stay as draining servers, as in EndpointSlices.
		return !targets.Has(pod.Name) && !isLastResort && pod.DeletionTimestamp == nil
	})
}

func (b *builder) podsOfModelServing(name types.NamespacedName) []*corev1.Pod {
	return b.podsOf(podPorts{namespace: name.Namespace, selector: names.LabelModelServing + "=" + name.Name})
}

// dependsOn reports whether a Pod can change the endpoints of a backend.
func (of *backend) dependsOn(pod *corev1.Pod) bool {
	return of.pods.selects(pod) || of.modelServing.Name != "" && of.modelServing == modelServingOf(pod)
}

// modelServingOf returns the ModelServing of a Pod or ControllerRevision.
func modelServingOf(o metav1.Object) types.NamespacedName {
	return types.NamespacedName{Namespace: o.GetNamespace(), Name: o.GetLabels()[names.LabelModelServing]}
}
