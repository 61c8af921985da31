package authwarnings

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// Route is a route that leads to a model. It represents either a model's gatewayRef, which becomes an HTTPRoute with
// the model's name, or a user-written HTTPRoute.
type Route struct {
	kind, namespace, name string
	parents               []gatewayv1.ParentReference
	// hosts lists the route's hostnames. An empty list matches all hosts.
	hosts []gatewayv1.Hostname
	// rules contains the name of each rule that leads to a model, with "" for an unnamed rule.
	rules []gatewayv1.SectionName
}

// modelKinds are the backend kinds that are known to be models. The manifests in config/webhook contain the same list.
var modelKinds = []gatewayv1.Kind{workloadv1alpha1.ModelServingKind, aiinfrav1alpha1.VLLMServiceKind, gangwayv1alpha1.AIServiceKind, "InferencePool"}

// RoutesOf converts models and HTTPRoutes to Routes. It omits objects that do not lead to a model.
func RoutesOf(objects ...client.Object) (routes []Route) {
	for _, o := range objects {
		if r := routeOf(o); len(r.rules) > 0 {
			routes = append(routes, r)
		}
	}
	return routes
}

func routeOf(o client.Object) Route {
	r := Route{kind: "HTTPRoute", namespace: o.GetNamespace(), name: o.GetName()}
	if in, isModel := route.For(o); isModel && in.Ref != nil {
		r.kind, r.hosts, r.rules = in.Owner.Kind, []gatewayv1.Hostname{gatewayv1.Hostname(in.Ref.Host)}, []gatewayv1.SectionName{""}
		r.parents = []gatewayv1.ParentReference{{
			Namespace: new(gatewayv1.Namespace(in.Ref.Namespace)), Name: gatewayv1.ObjectName(in.Ref.Name), SectionName: new(gatewayv1.SectionName(in.Ref.SectionName)),
		}}
	}
	if h, isRoute := o.(*gatewayv1.HTTPRoute); isRoute && !isOwnedByModel(h) {
		r.parents, r.hosts = h.Spec.ParentRefs, h.Spec.Hostnames
		for _, rule := range h.Spec.Rules {
			if slices.ContainsFunc(rule.BackendRefs, isModel) {
				r.rules = append(r.rules, ptr.Deref(rule.Name, ""))
			}
		}
	}
	return r
}

func isModel(backend gatewayv1.HTTPBackendRef) bool {
	return slices.Contains(modelKinds, ptr.Deref(backend.Kind, "Service"))
}

func isOwnedByModel(h *gatewayv1.HTTPRoute) bool {
	owner := metav1.GetControllerOf(h)
	return owner != nil && slices.Contains(modelKinds, gatewayv1.Kind(owner.Kind))
}

func (r Route) matchesHostOf(l gatewayv1.Listener) bool {
	return len(r.hosts) == 0 || slices.ContainsFunc(r.hosts, func(host gatewayv1.Hostname) bool {
		return hostpattern.Overlap(string(ptr.Deref(l.Hostname, "")), string(host))
	})
}

// openListenerOf returns the name of a listener that serves the route without requiring authentication, or false if
// there is none.
func (s State) openListenerOf(r Route) (gatewayv1.SectionName, bool) {
	_, open := s.listeners()
	for _, l := range open {
		if s.parent().serves(l, r, r.parents...) {
			return l.Name, true
		}
	}
	return "", false
}

// openModelWarnings warns about models that are reachable without an API key although the Gateway has a protected
// listener. It names only objects in the given namespace, because the requester may not be allowed to read other
// namespaces.
func (s State) openModelWarnings(field, namespace string) (warnings []validating.Warning) {
	protected, _ := s.listeners()
	if len(protected) == 0 {
		return nil
	}
	for _, r := range s.Routes {
		listener, isOnOpenListener := s.openListenerOf(r)
		hasOpenRule := slices.ContainsFunc(r.rules, func(rule gatewayv1.SectionName) bool {
			return s.authPolicyFor(policies.NewLevel("HTTPRoute", r.namespace, r.name, string(rule))) == ""
		})
		if !isOnOpenListener || !hasOpenRule {
			continue
		}
		subject := "a model in another namespace"
		if r.namespace == namespace {
			subject = fmt.Sprintf("%s %q", r.kind, r.name)
		}
		w := warn(warnOpenModel, field, "%s is accessible without an API key on listener %q: give it %s, "+
			"or give its HTTPRoute a TokenPolicy with apiKeys",
			subject, listener, r.attachmentAdvice(protected))
		if !slices.Contains(warnings, w) {
			warnings = append(warnings, w)
		}
	}
	return warnings
}

// attachmentAdvice returns, for use in a warning, the settings that would attach the route to one of the listeners.
func (r Route) attachmentAdvice(listeners []gatewayv1.Listener) string {
	if i := slices.IndexFunc(listeners, r.matchesHostOf); i >= 0 {
		return fmt.Sprintf("sectionName: %s", listeners[i].Name)
	}
	return fmt.Sprintf("sectionName: %s and a host that matches %s", listeners[0].Name, *listeners[0].Hostname)
}
