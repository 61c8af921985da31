package authwarnings

import (
	"path"
	"slices"
	"strings"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/gateway/tokenpolicycheck"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/plan/route"
)

// PolicyContext holds what admission can see around a TokenPolicy: the policies that apply before it, and the models
// that it covers. The view is incomplete, because the manager may not read Secrets or AIServices and does not follow
// GRPCRoutes. The policy's status covers all cases.
type PolicyContext struct {
	Policy *gangwayv1alpha1.TokenPolicy
	// Gateways and ListenerSets are the parents of the policy's targets, or are targets themselves. They include only
	// objects that the requester may see.
	Gateways     []*gatewayv1.Gateway
	ListenerSets []*gatewayv1.ListenerSet
	// Policies are the TokenPolicies in the namespaces of the policy, the Gateways and the ListenerSets.
	Policies []gangwayv1alpha1.TokenPolicy
	// Objects are the models and HTTPRoutes that the policy may cover. A model represents its own HTTPRoute, which may
	// not have been created yet.
	Objects []client.Object
}

// objectOf returns the model or HTTPRoute that a policy target names, or nil if there is none.
func (pc PolicyContext) objectOf(t policies.Target) client.Object {
	for _, o := range pc.Objects {
		if t.Kind == "HTTPRoute" && o.GetNamespace() == pc.Policy.Namespace && o.GetName() == t.Name && len(routeOf(o).parents) > 0 {
			return o
		}
	}
	return nil
}

// parents returns the known Gateways and their ListenerSets. It omits a ListenerSet whose Gateway is unknown, because
// the policies above that ListenerSet are unknown too.
func (pc PolicyContext) parents() (all []parent) {
	for _, g := range pc.Gateways {
		all = append(all, gatewayAsParent(g))
		for _, set := range pc.ListenerSets {
			if g.Spec.AllowedListeners != nil && policies.GatewayOf(set) == client.ObjectKeyFromObject(g) {
				all = append(all, setAsParent(set))
			}
		}
	}
	return all
}

// authenticatorChains returns, for each path by which requests reach the policy, the authenticators that run before the
// policy. isComplete is false if there may be other paths.
func (pc PolicyContext) authenticatorChains() (chains []tokenpolicycheck.AuthenticatorChain, isComplete bool) {
	paths, isComplete := pc.paths()
	for _, levels := range paths {
		chains = append(chains, pc.authenticatorsBefore(levels))
	}
	return chains, isComplete
}

// paths returns the sequences of policy attachment levels (such as Gateway, listener and route) that requests pass
// through to reach each of the policy's targets. isComplete is false if there may be other paths.
func (pc PolicyContext) paths() (paths [][]policies.Level, isComplete bool) {
	isComplete = true
	parents := pc.parents()
	for _, t := range policies.TargetsOf(pc.Policy) {
		target := t.In(pc.Policy.Namespace)
		isTarget := func(p parent) bool { return p.Level == target.Whole() }
		switch o, i := pc.objectOf(t), slices.IndexFunc(parents, isTarget); {
		case t.Kind == "Gateway": // A Gateway is the top level, so its path is known even if it does not exist yet.
			paths = append(paths, policies.Levels(target.NamespacedName, target))
		case i >= 0:
			paths = append(paths, policies.Levels(parents[i].gateway, target))
		case o == nil:
			isComplete = false
		default:
			r := routeOf(o)
			for _, ref := range r.parents {
				found := pc.pathsFrom(ref, r, target)
				paths, isComplete = append(paths, found...), isComplete && len(found) > 0
			}
		}
	}
	return paths, isComplete
}

// pathsFrom returns one sequence of policy attachment levels, ending at target, for each HTTP or HTTPS listener that
// the route's parentRef selects.
func (pc PolicyContext) pathsFrom(ref gatewayv1.ParentReference, r Route, target policies.Level) (paths [][]policies.Level) {
	for _, p := range pc.parents() {
		for _, l := range p.listeners {
			if isHTTP(l) && p.serves(l, r, ref) {
				paths = append(paths, policies.Levels(p.gateway, p.levelOf(l), target))
			}
		}
	}
	return paths
}

// authenticatorsBefore returns the authenticators of the TokenPolicies that apply before this policy on the given
// levels.
func (pc PolicyContext) authenticatorsBefore(levels []policies.Level) (chain tokenpolicycheck.AuthenticatorChain) {
	for _, p := range policies.TokenPoliciesOn(pc.Policies, levels...) {
		if client.ObjectKeyFromObject(p) == client.ObjectKeyFromObject(pc.Policy) {
			break
		}
		if f := tokenpolicycheck.NewAuthenticator(p, nil); f != nil {
			chain = append(chain, f)
		}
	}
	return chain
}

// losesConflict reports whether another TokenPolicy takes precedence over this policy on any of its targets.
func (pc PolicyContext) losesConflict() bool {
	return slices.ContainsFunc(policies.TargetsOf(pc.Policy), func(t policies.Target) bool {
		inForce := policies.TokenPoliciesOn(pc.Policies, t.In(pc.Policy.Namespace))
		return len(inForce) > 0 && inForce[0].Name != pc.Policy.Name
	})
}

// backend is an object to which a route sends requests.
type backend struct {
	tokenpolicycheck.Model
	// isModel is true if the backend is known to be a model that the policy covers. A price can match the backend even
	// if isModel is false.
	isModel bool
}

// backends returns the backends that the policy covers. isComplete is false if there may be others.
func (pc PolicyContext) backends() (all []backend, isComplete bool) {
	for _, t := range policies.TargetsOf(pc.Policy) {
		isTarget := func(g *gatewayv1.Gateway) bool {
			return t.Kind == "Gateway" && g.Namespace == pc.Policy.Namespace && g.Name == t.Name
		}
		switch o, i := pc.objectOf(t), slices.IndexFunc(pc.Gateways, isTarget); {
		case o != nil:
			all = append(all, backendsOf(o, t.Section)...)
		case i >= 0:
			all = append(all, pc.backendsOn(pc.Gateways[i], t.Section)...)
		default:
			return nil, false
		}
	}
	return all, true
}

// backendsOn returns the backends of the routes on one listener of a Gateway, or on the whole Gateway if listener is
// "".
func (pc PolicyContext) backendsOn(g *gatewayv1.Gateway, listener string) (all []backend) {
	isListenerSet := func(ref gatewayv1.ParentReference) bool { return ptr.Deref(ref.Kind, "") == "ListenerSet" }
	for _, o := range pc.Objects {
		r := routeOf(o)
		isServed := slices.ContainsFunc(g.Spec.Listeners, func(l gatewayv1.Listener) bool {
			return (listener == "" || listener == string(l.Name)) && gatewayAsParent(g).serves(l, r, r.parents...)
		})
		if isServed || g.Spec.AllowedListeners != nil && slices.ContainsFunc(r.parents, isListenerSet) {
			for _, b := range backendsOf(o, "") {
				all = append(all, backend{b.Model, b.isModel && isServed})
			}
		}
	}
	return all
}

// backendsOf returns the backends of a model or an HTTPRoute. A model is its own backend. For an HTTPRoute, section
// names a rule, and "" selects all rules.
func backendsOf(o client.Object, section string) (all []backend) {
	h, isRoute := o.(*gatewayv1.HTTPRoute)
	if !isRoute {
		in, _ := route.For(o)
		return []backend{{tokenpolicycheck.Model{ID: client.ObjectKeyFromObject(o).String(), Kind: in.Owner.Kind, Names: in.Models}, true}}
	}
	for _, rule := range h.Spec.Rules {
		if section != "" && section != string(ptr.Deref(rule.Name, "")) {
			continue
		}
		requested := requestedNames(rule)
		for _, ref := range rule.BackendRefs {
			kind, namespace := string(ptr.Deref(ref.Kind, "Service")), string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(h.Namespace)))
			model := tokenpolicycheck.Model{ID: spending.ModelOf(path.Join(kind, namespace, string(ref.Name))), Kind: kind, Names: append([]string{h.Name}, requested...)}
			// Anyone can refer to a model in another namespace, so warnings must not reveal its names without a
			// ReferenceGrant.
			all = append(all, backend{model, namespace == h.Namespace && (isModel(ref) || len(requested) > 0)})
		}
	}
	return all
}

func requestedNames(rule gatewayv1.HTTPRouteRule) (names []string) {
	for _, match := range rule.Matches {
		for _, header := range match.Headers {
			if strings.EqualFold(string(header.Name), modelrouting.Header) {
				names = append(names, header.Value)
			}
		}
	}
	return names
}
