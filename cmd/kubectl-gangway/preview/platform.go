package preview

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/internal/kube/namecheck"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// installedClass is the name of the GatewayClass that is installed with Gangway.
const installedClass = "gangway"

// assumePlatform adds placeholders for the Namespaces, Gateways and GatewayClasses that the models among objects need,
// if the real ones are not among the files or the user may not read them. Another team usually manages these objects. A
// placeholder Gateway has every listener that a model or a policy names, and accepts all routes.
func assumePlatform(ctx context.Context, store *memoryclient.Store, objects []*unstructured.Unstructured) error {
	routes := routesOf(objects)
	if len(routes) == 0 {
		return nil
	}
	assumed := []client.Object{gatewayClass(installedClass, names.GatewayController)}
	gateways := map[client.ObjectKey]*gatewayv1.Gateway{}
	for _, in := range routes {
		labels := map[string]string{corev1.LabelMetadataName: in.Owner.Namespace}
		assumed = append(assumed, &corev1.Namespace{Name: in.Owner.Namespace, Labels: labels})
		key := client.ObjectKey{Namespace: in.Ref.Namespace, Name: in.Ref.Name}
		if gateways[key] == nil && namecheck.CanExist(key) {
			gateways[key] = &gatewayv1.Gateway{
				Namespace: key.Namespace, Name: key.Name,
				Spec: gatewayv1.GatewaySpec{GatewayClassName: installedClass},
			}
			assumed = append(assumed, gateways[key])
		}
		gateway := gateways[key]
		if gateway == nil {
			continue
		}
		addListener(gateway, gatewayv1.SectionName(in.Ref.SectionName))
		if controller := reportingController(ctx, store, in); controller != names.GatewayController {
			gateway.Spec.GatewayClassName = gatewayv1.ObjectName(controller)
			assumed = append(assumed, gatewayClass(string(controller), controller))
		}
	}
	for _, obj := range objects {
		addTargetedListeners(gateways, obj)
	}
	return putUnknown(ctx, store, assumed)
}

// putUnknown stores the assumed objects as placeholders for real objects that are unknown. An object is unknown if the
// user may not read it or, in offline mode, if it is not among the files. putUnknown never replaces an object that can
// be read.
func putUnknown(ctx context.Context, store *memoryclient.Store, assumed []client.Object) error {
	for _, obj := range assumed {
		// Other errors are reported later, by the code that needs the object.
		err := store.Get(ctx, client.ObjectKeyFromObject(obj), obj.DeepCopyObject().(client.Object))
		if apierrors.IsForbidden(err) || apierrors.IsNotFound(err) && memoryclient.IsOffline(store) {
			if err := store.Put(obj); err != nil {
				return err
			}
		}
	}
	return nil
}

func gatewayClass(name string, controller gatewayv1.GatewayController) *gatewayv1.GatewayClass {
	return &gatewayv1.GatewayClass{Name: name, Spec: gatewayv1.GatewayClassSpec{ControllerName: controller}}
}

// reportingController returns the name of the controller that wrote the status of a model's HTTPRoute for its Gateway.
// It defaults to Gangway's controller.
func reportingController(ctx context.Context, store *memoryclient.Store, in route.Input) gatewayv1.GatewayController {
	var r gatewayv1.HTTPRoute
	if key := (client.ObjectKey{Namespace: in.Owner.Namespace, Name: names.HTTPRoute(in.Owner.Name)}); namecheck.CanExist(key) {
		_ = store.Get(ctx, key, &r) // Treat an unreadable route as having no status.
	}
	for _, parent := range r.Status.Parents {
		if string(parent.ParentRef.Name) == in.Ref.Name {
			return parent.ControllerName
		}
	}
	return names.GatewayController
}

// addTargetedListeners adds the listeners that a policy targets to the assumed Gateways. It ignores objects without targetRefs.
func addTargetedListeners(gateways map[client.ObjectKey]*gatewayv1.Gateway, policy *unstructured.Unstructured) {
	targets, _, _ := unstructured.NestedSlice(policy.Object, "spec", "targetRefs")
	for _, target := range targets {
		ref, _ := target.(map[string]any)
		name, _ := ref["name"].(string)
		section, _ := ref["sectionName"].(string)
		if gateway := gateways[client.ObjectKey{Namespace: policy.GetNamespace(), Name: name}]; gateway != nil && ref["kind"] == "Gateway" && section != "" {
			addListener(gateway, gatewayv1.SectionName(section))
		}
	}
}

func addListener(gateway *gatewayv1.Gateway, name gatewayv1.SectionName) {
	if slices.ContainsFunc(gateway.Spec.Listeners, func(l gatewayv1.Listener) bool { return l.Name == name }) {
		return
	}
	gateway.Spec.Listeners = append(gateway.Spec.Listeners, gatewayv1.Listener{
		Name: name, Port: 80, Protocol: gatewayv1.HTTPProtocolType,
		AllowedRoutes: &gatewayv1.AllowedRoutes{Namespaces: &gatewayv1.RouteNamespaces{From: new(gatewayv1.NamespacesFromAll)}},
	})
}
