package authwarnings

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/plan/route"
)

// parent is an object that has listeners to which routes attach: a Gateway or a ListenerSet.
type parent struct {
	policies.Level
	gateway   types.NamespacedName
	listeners []gatewayv1.Listener
}

func gatewayAsParent(g *gatewayv1.Gateway) parent {
	return parent{policies.NewLevel("Gateway", g.Namespace, g.Name, ""), client.ObjectKeyFromObject(g), g.Spec.Listeners}
}

func setAsParent(set *gatewayv1.ListenerSet) parent {
	p := parent{Level: policies.NewLevel("ListenerSet", set.Namespace, set.Name, ""), gateway: policies.GatewayOf(set)}
	for _, l := range set.Spec.Listeners {
		p.listeners = append(p.listeners, gatewayv1.Listener(l))
	}
	return p
}

func (p parent) levelOf(l gatewayv1.Listener) policies.Level {
	return policies.NewLevel(p.Kind, p.Namespace, p.Name, string(l.Name))
}

// isSelected reports whether one of the parentRefs selects listener l of this parent. namespace is the namespace of the
// object that contains the references.
func (p parent) isSelected(refs []gatewayv1.ParentReference, namespace string, l gatewayv1.Listener) bool {
	return slices.ContainsFunc(refs, func(ref gatewayv1.ParentReference) bool {
		isThisParent := policies.LevelOfParent(ref, namespace).Whole() == p.Level
		return isThisParent && ptr.Deref(ref.SectionName, l.Name) == l.Name && ptr.Deref(ref.Port, l.Port) == l.Port
	})
}

// serves reports whether one of the given parentRefs attaches route r to listener l. It assumes that the listener's
// namespace selector, if any, matches.
func (p parent) serves(l gatewayv1.Listener, r Route, refs ...gatewayv1.ParentReference) bool {
	hasSelector := l.AllowedRoutes != nil && l.AllowedRoutes.Namespaces != nil && l.AllowedRoutes.Namespaces.Selector != nil
	isAllowed := hasSelector || route.NamespaceNotAllowed(&l, p.Namespace, r.namespace, nil) == ""
	return isAllowed && p.isSelected(refs, r.namespace, l) && r.matchesHostOf(l)
}

// parentsNamedBy returns the names of the Gateways or ListenerSets, depending on kind, that referrer refers to.
// referrer can be a policy, a ListenerSet, a model or an HTTPRoute.
func parentsNamedBy(referrer client.Object, kind string) (names []types.NamespacedName) {
	var levels []policies.Level
	for _, t := range policies.TargetsOf(referrer) {
		levels = append(levels, t.In(referrer.GetNamespace()))
	}
	for _, ref := range routeOf(referrer).parents {
		levels = append(levels, policies.LevelOfParent(ref, referrer.GetNamespace()))
	}
	if set, isSet := referrer.(*gatewayv1.ListenerSet); isSet {
		levels = policies.Levels(policies.GatewayOf(set))
	}
	for _, level := range levels {
		if level.Kind == kind && !slices.Contains(names, level.NamespacedName) {
			names = append(names, level.NamespacedName)
		}
	}
	return names
}
