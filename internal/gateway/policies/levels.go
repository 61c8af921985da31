package policies

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

// Level is a place at which a request can meet a policy: a Gateway, a ListenerSet or a route, or one of its listeners or rules.
type Level struct {
	Kind string
	types.NamespacedName
	// Section is empty for the whole object.
	Section string
}

// NewLevel returns a Level.
func NewLevel(kind, namespace, name, section string) Level {
	return Level{kind, types.NamespacedName{Namespace: namespace, Name: name}, section}
}

// Whole returns the object of a Level.
func (l Level) Whole() Level { return Level{l.Kind, l.NamespacedName, ""} }

// In returns the Level that a target names if its policy is in a namespace.
func (t Target) In(namespace string) Level { return NewLevel(t.Kind, namespace, t.Name, t.Section) }

// LevelOfParent returns what a parentRef names if its route is in a namespace.
func LevelOfParent(ref gatewayv1.ParentReference, namespace string) Level {
	return NewLevel(string(ptr.Deref(ref.Kind, "Gateway")), string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(namespace))),
		string(ref.Name), string(ptr.Deref(ref.SectionName, "")))
}

// GatewayOf returns the Gateway of a ListenerSet. The name is empty if its parent is no Gateway.
func GatewayOf(set *gatewayv1.ListenerSet) types.NamespacedName {
	ref := set.Spec.ParentRef
	if ptr.Deref(ref.Group, gatewayv1.GroupName) != gatewayv1.GroupName || ptr.Deref(ref.Kind, "Gateway") != "Gateway" {
		return types.NamespacedName{}
	}
	return types.NamespacedName{Namespace: string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(set.Namespace))), Name: string(ref.Name)}
}

// Levels returns the levels that a request passes on a Gateway, the widest first. The stops are its listener, which can be in a
// ListenerSet, and then its rule. So the longest result is: Gateway, ListenerSet, listener, route, rule. The policies of all
// levels apply, so that no level can loosen a wider one.
func Levels(gateway types.NamespacedName, stops ...Level) []Level {
	levels := append(make([]Level, 0, 5), Level{Kind: "Gateway", NamespacedName: gateway})
	for _, stop := range stops {
		levels = append(levels, stop.Whole(), stop)
	}
	return slices.Compact(levels)
}

// Names reports whether a policy has one of some levels as a target.
func Names(policy metav1.Object, levels ...Level) bool {
	return slices.ContainsFunc(TargetsOf(policy), func(t Target) bool { return slices.Contains(levels, t.In(policy.GetNamespace())) })
}

// NamesPartOf reports whether a policy has the object of a level as a target, with any section or none.
func NamesPartOf(policy metav1.Object, level Level) bool {
	return slices.ContainsFunc(TargetsOf(policy), func(t Target) bool { return t.In(policy.GetNamespace()).Whole() == level.Whole() })
}

// TokenPoliciesOn returns the policies that are in force on some levels, in their order. A policy that is in force on several
// levels applies only on the first.
func TokenPoliciesOn(all []gangwayv1alpha1.TokenPolicy, levels ...Level) (inForce []*gangwayv1alpha1.TokenPolicy) {
	for _, level := range levels {
		var winner *gangwayv1alpha1.TokenPolicy
		for i := range all {
			if p := &all[i]; Names(p, level) && (winner == nil || Displaces(p, winner)) {
				winner = p
			}
		}
		if winner != nil && !slices.Contains(inForce, winner) {
			inForce = append(inForce, winner)
		}
	}
	return inForce
}
