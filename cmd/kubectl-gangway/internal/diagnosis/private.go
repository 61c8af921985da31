package diagnosis

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/kube/namecheck"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// reference identifies an object that an HTTPRoute can use as a backend.
type reference struct{ kind, namespace, name string }

// addUncoveredRoutes adds a finding for each HTTPRoute that leads to a private model (a model whose TokenPolicy has
// allowedClients) without enforcing those allowedClients.
func (a *Result) addUncoveredRoutes(ctx context.Context, c client.Reader, m evidence.Model) error {
	model := routeInputOf(m)
	if model.Ref == nil {
		return nil
	}
	own := route.HTTPRoute(model)
	ownPaths, err := pathsTo(ctx, c, own, "")
	if err != nil {
		return err
	}
	private, err := privatePoliciesOn(ctx, c, ownPaths)
	if err != nil || len(private) == 0 {
		return err
	}
	backends, err := backendsOf(ctx, c, model.Owner, evidence.Pods(&m))
	if err != nil {
		return err
	}
	routes, err := a.listRoutes(ctx, c, own.Namespace)
	if err != nil {
		return err
	}
	for i := range routes {
		r := &routes[i]
		rules := rulesTo(r, backends)
		if len(rules) == 0 || client.ObjectKeyFromObject(r) == client.ObjectKeyFromObject(own) {
			continue
		}
		paths, err := pathsTo(ctx, c, r, rules...)
		if err != nil {
			return err
		}
		accessPolicies, err := privatePoliciesOn(ctx, c, paths)
		if err != nil {
			return err
		}
		isBypassed := func(p gangwayv1alpha1.TokenPolicy) bool {
			return !admitOnly(p.Spec.AllowedClients, accessPolicies, paths)
		}
		if at := slices.IndexFunc(private, isBypassed); at >= 0 {
			a.Findings = append(a.Findings, describeUncovered(r, &private[at], own.Namespace))
		}
	}
	return nil
}

func describeUncovered(r *gatewayv1.HTTPRoute, p *gangwayv1alpha1.TokenPolicy, namespace string) explain.Finding {
	advice := "add the HTTPRoute to the targetRefs of that policy, or remove the model from its rules"
	if r.Namespace != p.Namespace {
		advice = "give the HTTPRoute a TokenPolicy with the same allowedClients in its own namespace, or remove the model from its rules"
	}
	return explain.Finding{
		Subject: "HTTPRoute", Names: []string{nameFrom(namespace, r)}, State: "can expose this private model to other clients", Advice: advice,
		Why: []string{fmt.Sprintf("it has the model as a backend, and the allowedClients of TokenPolicy %s do not cover it", nameFrom(namespace, p))},
	}
}

// listRoutes returns the HTTPRoutes in all namespaces, or only in the given namespace if the user is not allowed to
// list them all.
func (a *Result) listRoutes(ctx context.Context, c client.Reader, namespace string) ([]gatewayv1.HTTPRoute, error) {
	var list gatewayv1.HTTPRouteList
	err := c.List(ctx, &list)
	if apierrors.IsForbidden(err) {
		a.Missing = append(a.Missing, err.Error())
		err = c.List(ctx, &list, client.InNamespace(namespace))
	}
	return list.Items, unlessUnreadable("HTTPRoutes", err)
}

// unlessUnreadable wraps the error from reading what. It returns nil instead if the cluster does not have that kind or
// the user is not allowed to read it.
func unlessUnreadable(what string, err error) error {
	if err == nil || apierrors.IsForbidden(err) || modelautoscalers.IsAbsent(err) {
		return nil
	}
	return fmt.Errorf("read %s: %w", what, err)
}

// pathsTo returns one path for each combination of a parent of the route and one of the named rules. A path lists the
// objects that a request passes through and that policies can attach to, from the Gateway to the rule.
func pathsTo(ctx context.Context, c client.Reader, r *gatewayv1.HTTPRoute, rules ...string) (paths [][]policies.Level, _ error) {
	for _, ref := range r.Spec.ParentRefs {
		parent := policies.LevelOfParent(ref, r.Namespace)
		gateway, err := gatewayOf(ctx, c, parent)
		if err != nil {
			return nil, err
		}
		for _, rule := range rules {
			paths = append(paths, policies.Levels(gateway, parent, policies.NewLevel("HTTPRoute", r.Namespace, r.Name, rule)))
		}
	}
	return paths, nil
}

// gatewayOf returns the Gateway behind a route's parent, which is either the Gateway itself or a ListenerSet. It
// returns an empty key for any other parent, and for a ListenerSet that the user cannot read.
func gatewayOf(ctx context.Context, c client.Reader, parent policies.Level) (client.ObjectKey, error) {
	if parent.Kind == "Gateway" {
		return parent.NamespacedName, nil
	}
	if parent.Kind != "ListenerSet" || !namecheck.CanExist(parent.NamespacedName) {
		return client.ObjectKey{}, nil
	}
	var set gatewayv1.ListenerSet
	if err := c.Get(ctx, parent.NamespacedName, &set); err != nil {
		return client.ObjectKey{}, unlessUnreadable("ListenerSet "+parent.String(), err)
	}
	return policies.GatewayOf(&set), nil
}

// privatePoliciesOn returns the TokenPolicies that have allowedClients and target any of the levels in paths, such as a
// Gateway, a listener or a route. A policy that loses a conflict is included, because it then blocks access to its
// target.
func privatePoliciesOn(ctx context.Context, c client.Reader, paths [][]policies.Level) (private []gangwayv1alpha1.TokenPolicy, _ error) {
	levels, namespaces := slices.Concat(paths...), sets.New[string]()
	for _, level := range levels {
		if level.Namespace != "" {
			namespaces.Insert(level.Namespace)
		}
	}
	for _, namespace := range sets.List(namespaces) {
		var list gangwayv1alpha1.TokenPolicyList
		if err := unlessUnreadable("TokenPolicies", c.List(ctx, &list, client.InNamespace(namespace))); err != nil {
			return nil, err
		}
		private = append(private, list.Items...)
	}
	return slices.DeleteFunc(private, func(p gangwayv1alpha1.TokenPolicy) bool {
		return p.Spec.AllowedClients == nil || !policies.Names(&p, levels...)
	}), nil
}

// backendsOf returns the backends through which a route can reach a model: the model itself, its own Services, and any
// other Services that select its Pods.
func backendsOf(ctx context.Context, c client.Reader, model route.Owner, pods []*corev1.Pod) (sets.Set[reference], error) {
	backends := sets.New(reference{model.Kind, model.Namespace, model.Name}, reference{"Service", model.Namespace, names.Service(model.Name)})
	var list corev1.ServiceList
	err := c.List(ctx, &list, client.InNamespace(model.Namespace))
	for i := range list.Items {
		s := &list.Items[i]
		isSelected := func(pod *corev1.Pod) bool {
			return len(s.Spec.Selector) > 0 && labels.SelectorFromSet(s.Spec.Selector).Matches(labels.Set(pod.Labels))
		}
		if modelinfo.ControllerOf(s) == modelinfo.NewID(model.Kind, model.Namespace, model.Name) || slices.ContainsFunc(pods, isSelected) {
			backends.Insert(reference{"Service", s.Namespace, s.Name})
		}
	}
	return backends, unlessUnreadable("Services", err)
}

// rulesTo returns the names of the route's rules that forward or mirror requests to one of the backends. An unnamed
// rule is returned as "".
func rulesTo(r *gatewayv1.HTTPRoute, backends sets.Set[reference]) (rules []string) {
	isOfModel := func(ref gatewayv1.BackendObjectReference) bool {
		return backends.Has(reference{string(ptr.Deref(ref.Kind, "Service")), namespaceOf(ref.Namespace, r), string(ref.Name)})
	}
	forwards := func(ref gatewayv1.HTTPBackendRef) bool { return isOfModel(ref.BackendObjectReference) }
	mirrors := func(f gatewayv1.HTTPRouteFilter) bool {
		return f.RequestMirror != nil && isOfModel(f.RequestMirror.BackendRef)
	}
	for _, rule := range r.Spec.Rules {
		if slices.ContainsFunc(rule.BackendRefs, forwards) || slices.ContainsFunc(rule.Filters, mirrors) {
			rules = append(rules, string(ptr.Deref(rule.Name, "")))
		}
	}
	return rules
}

// admitOnly reports whether every request path is covered by an access policy that admits only clients from the allowed
// list.
func admitOnly(allowed []string, accessPolicies []gangwayv1alpha1.TokenPolicy, paths [][]policies.Level) bool {
	for _, levels := range paths {
		covers := func(p gangwayv1alpha1.TokenPolicy) bool {
			return policies.Names(&p, levels...) && sets.New(allowed...).HasAll(p.Spec.AllowedClients...)
		}
		if !slices.ContainsFunc(accessPolicies, covers) {
			return false
		}
	}
	return true
}

func namespaceOf(written *gatewayv1.Namespace, r *gatewayv1.HTTPRoute) string {
	return string(ptr.Deref(written, gatewayv1.Namespace(r.Namespace)))
}
