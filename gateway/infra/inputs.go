package infra

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/plan/names"
)

// containerName is the name of the control plane's container in its Pod.
const containerName = "control-plane"

// parameters returns a Gateway's effective parameters: the GatewayClass's parameters with the Gateway's own overrides.
func (r *reconciler) parameters(ctx context.Context, gateway *gatewayv1.Gateway, class *gatewayv1.GatewayClass) (Parameters, error) {
	p, err := ClassParameters(ctx, r.owned, r.Namespace, class, r.Defaults)
	if err != nil {
		return Parameters{}, err
	}
	if ref := parametersRef(gateway); ref != nil {
		if p, err = r.gatewayParameters(ctx, gateway.Namespace, ref, p); err != nil {
			return Parameters{}, err
		}
	}
	if p.Image == "" {
		p.Image, err = r.ownImage(ctx)
	}
	return p, err
}

// ClassParameters returns the defaults, overridden by the GatewayClass's ConfigMap. That ConfigMap must be in the
// control plane's namespace.
func ClassParameters(ctx context.Context, configMaps client.Reader, namespace string, class *gatewayv1.GatewayClass, defaults Parameters) (Parameters, error) {
	ref := class.Spec.ParametersRef
	if ref == nil {
		return defaults, nil
	}
	if ref.Group != "" || ref.Kind != "ConfigMap" || ref.Namespace == nil || string(*ref.Namespace) != namespace {
		return Parameters{}, userError{message: fmt.Sprintf("spec.parametersRef of GatewayClass %s must refer to a ConfigMap (group \"\") in namespace %s", class.Name, namespace)}
	}
	configMap := &corev1.ConfigMap{}
	err := configMaps.Get(ctx, client.ObjectKey{Namespace: namespace, Name: ref.Name}, configMap)
	if apierrors.IsNotFound(err) {
		return Parameters{}, userError{message: fmt.Sprintf("ConfigMap %s/%s, in spec.parametersRef of GatewayClass %s, does not exist", namespace, ref.Name, class.Name)}
	}
	if err != nil {
		return Parameters{}, fmt.Errorf("read the parameters of GatewayClass %s: %w", class.Name, err)
	}
	parameters, errs := ParseParameters(configMap.Data, defaults)
	if len(errs) > 0 {
		return Parameters{}, userError{message: fmt.Sprintf("ConfigMap %s/%s, in spec.parametersRef of GatewayClass %s: %s", namespace, ref.Name, class.Name, errs.ToAggregate())}
	}
	return parameters, nil
}

func parametersRef(gateway *gatewayv1.Gateway) *gatewayv1.LocalParametersReference {
	if gateway.Spec.Infrastructure == nil {
		return nil
	}
	return gateway.Spec.Infrastructure.ParametersRef
}

// gatewayParameters returns the GatewayClass's parameters, overridden by the Gateway's ConfigMap. It reads the
// ConfigMap from the API server, because a cache would have to contain the ConfigMaps of all namespaces.
func (r *reconciler) gatewayParameters(ctx context.Context, namespace string, ref *gatewayv1.LocalParametersReference, class Parameters) (Parameters, error) {
	invalid := func(format string, args ...any) error {
		return userError{inParameters: true, message: "spec.infrastructure.parametersRef " + fmt.Sprintf(format, args...)}
	}
	if ref.Group != "" || ref.Kind != "ConfigMap" {
		return Parameters{}, invalid("refers to kind %s of group %q; it must refer to a ConfigMap (group \"\")", ref.Kind, ref.Group)
	}
	configMap := &corev1.ConfigMap{}
	err := r.live.Get(ctx, client.ObjectKey{Namespace: namespace, Name: ref.Name}, configMap)
	if apierrors.IsNotFound(err) {
		return Parameters{}, invalid("refers to ConfigMap %s, which does not exist in namespace %s", ref.Name, namespace)
	}
	if err != nil {
		return Parameters{}, fmt.Errorf("read the parameters of the Gateway: %w", err)
	}
	parameters, errs := ParseGatewayParameters(configMap.Data, class)
	if len(errs) > 0 {
		return Parameters{}, invalid("refers to ConfigMap %s, which is not valid: %s", ref.Name, errs.ToAggregate())
	}
	return parameters, nil
}

// ownImage returns the control plane's own image. That way, a registry that was set in the control plane's Deployment
// also applies to the proxy Pods.
func (r *reconciler) ownImage(ctx context.Context) (string, error) {
	pod := &corev1.Pod{}
	if err := r.live.Get(ctx, client.ObjectKey{Namespace: r.Namespace, Name: r.Pod}, pod); err != nil {
		return "", fmt.Errorf("read the image of the control plane: %w; or set dataPlane.image in its configuration", err)
	}
	for i := range pod.Spec.Containers {
		if pod.Spec.Containers[i].Name == containerName {
			return pod.Spec.Containers[i].Image, nil
		}
	}
	return "", fmt.Errorf("pod %s/%s has no container %s; set dataPlane.image in the control plane configuration", r.Namespace, r.Pod, containerName)
}

// listenerSets returns the ListenerSets that the Gateway has accepted.
func (r *reconciler) listenerSets(ctx context.Context, gateway *gatewayv1.Gateway) ([]gatewayv1.ListenerSet, error) {
	all := &gatewayv1.ListenerSetList{}
	if err := r.gateways.List(ctx, all, client.UnsafeDisableDeepCopy); err != nil && !meta.IsNoMatchError(err) {
		return nil, fmt.Errorf("list ListenerSets: %w", err)
	}
	return slices.DeleteFunc(all.Items, func(l gatewayv1.ListenerSet) bool {
		return gatewayOf(&l) != client.ObjectKeyFromObject(gateway) ||
			!meta.IsStatusConditionTrue(l.Status.Conditions, string(gatewayv1.ListenerSetConditionAccepted))
	}), nil
}

func gatewayOf(l *gatewayv1.ListenerSet) types.NamespacedName {
	return types.NamespacedName{Namespace: string(ptr.Deref(l.Spec.ParentRef.Namespace, gatewayv1.Namespace(l.Namespace))), Name: string(l.Spec.ParentRef.Name)}
}

func ofListenerSet(_ context.Context, o client.Object) []reconcile.Request {
	return []reconcile.Request{{NamespacedName: gatewayOf(o.(*gatewayv1.ListenerSet))}}
}

// ofConfigMap maps a ConfigMap to the Gateways that use it for their parameters.
func (r *reconciler) ofConfigMap(ctx context.Context, o client.Object) []reconcile.Request {
	return r.requests(ctx, func(g *gatewayv1.Gateway) bool {
		ref := parametersRef(g)
		return ref != nil && ref.Name == o.GetName()
	}, client.InNamespace(o.GetNamespace()))
}

// ofNamespace maps a namespace to the Gateways in it. Namespaces are watched because OpenShift assigns a namespace's
// user IDs shortly after it is created.
func (r *reconciler) ofNamespace(ctx context.Context, o client.Object) []reconcile.Request {
	return r.requests(ctx, func(*gatewayv1.Gateway) bool { return true }, client.InNamespace(o.GetName()))
}

// gatewayIf maps a proxy Pod or its Lease to the Gateway, if matches returns true for the Pod's Deployment.
func (r *reconciler) gatewayIf(ctx context.Context, o client.Object, matches func(*appsv1.Deployment) bool) []reconcile.Request {
	gateway, running := client.ObjectKey{Namespace: o.GetNamespace(), Name: o.GetLabels()[names.LabelGateway]}, &appsv1.Deployment{}
	name := client.ObjectKey{Namespace: gateway.Namespace, Name: names.DataPlane(gateway.Name, o.GetLabels()[names.LabelGatewayClass])}
	if r.owned.Get(ctx, name, running, client.UnsafeDisableDeepCopy) != nil || !matches(running) {
		return nil
	}
	return []reconcile.Request{{NamespacedName: gateway}}
}

// allGateways returns a reconcile request for every Gateway. Reconciling an unchanged Gateway does not cause any
// writes.
func (r *reconciler) allGateways(ctx context.Context, _ client.Object) []reconcile.Request {
	return r.requests(ctx, func(*gatewayv1.Gateway) bool { return true })
}

func (r *reconciler) requests(ctx context.Context, concerns func(*gatewayv1.Gateway) bool, options ...client.ListOption) []reconcile.Request {
	var gateways gatewayv1.GatewayList
	if err := r.gateways.List(ctx, &gateways, append(options, client.UnsafeDisableDeepCopy)...); err != nil && !meta.IsNoMatchError(err) {
		log.FromContext(ctx).Error(err, "Cannot list Gateways")
	}
	var requests []reconcile.Request
	for i := range gateways.Items {
		if concerns(&gateways.Items[i]) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&gateways.Items[i])})
		}
	}
	return requests
}
