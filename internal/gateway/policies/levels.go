package policies

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

// Level is a point on a request's path to which a policy can attach: a Gateway, a ListenerSet or a route, or one of
// their listeners or rules.
type Level struct {
	Kind string
	types.NamespacedName
	// Section is the name of the listener or rule. It is empty if the Level is the whole object.
	Section string
}

// NewLevel returns the Level for a section of an object, or for the whole object if section is empty.
func NewLevel(kind, namespace, name, section string) Level {
	return Level{kind, types.NamespacedName{Namespace: namespace, Name: name}, section}
}

// Whole returns the Level of the whole object that l belongs to, without the section.
func (l Level) Whole() Level { return Level{l.Kind, l.NamespacedName, ""} }

// In returns the Level that the target refers to, given the namespace of its policy.
func (t Target) In(namespace string) Level { return NewLevel(t.Kind, namespace, t.Name, t.Section) }

// LevelOfParent returns the Level that a route's parentRef refers to, given the route's namespace.
func LevelOfParent(ref gatewayv1.ParentReference, namespace string) Level {
	return NewLevel(string(ptr.Deref(ref.Kind, "Gateway")), string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(namespace))),
		string(ref.Name), string(ptr.Deref(ref.SectionName, "")))
}

// GatewayOf returns the parent Gateway of a ListenerSet. The name is empty if the parent is not a Gateway.
func GatewayOf(set *gatewayv1.ListenerSet) types.NamespacedName {
	ref := set.Spec.ParentRef
	if ptr.Deref(ref.Group, gatewayv1.GroupName) != gatewayv1.GroupName || ptr.Deref(ref.Kind, "Gateway") != "Gateway" {
		return types.NamespacedName{}
	}
	return types.NamespacedName{Namespace: string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(set.Namespace))), Name: string(ref.Name)}
}

// Levels returns the levels that a request passes through on a Gateway, from widest to narrowest. The stops argument
// holds the request's listener, which can belong to a ListenerSet, followed by its route rule. The longest result is
// therefore: Gateway, ListenerSet, listener, route, rule. The policies at all levels apply, so that a narrower level
// cannot relax a wider level's policy.
func Levels(gateway types.NamespacedName, stops ...Level) []Level {
	levels := append(make([]Level, 0, 5), Level{Kind: "Gateway", NamespacedName: gateway})
	for _, stop := range stops {
		levels = append(levels, stop.Whole(), stop)
	}
	return slices.Compact(levels)
}

// Names reports whether a policy targets any of the given levels.
func Names(policy metav1.Object, levels ...Level) bool {
	return slices.ContainsFunc(TargetsOf(policy), func(t Target) bool { return slices.Contains(levels, t.In(policy.GetNamespace())) })
}

// NamesPartOf reports whether a policy targets the object that level belongs to, either as a whole or in any section.
func NamesPartOf(policy metav1.Object, level Level) bool {
	return slices.ContainsFunc(TargetsOf(policy), func(t Target) bool { return t.In(policy.GetNamespace()).Whole() == level.Whole() })
}

// TokenPoliciesOn returns the TokenPolicies that are in force at the given levels, in the order of those levels. A
// policy that is in force at several levels applies only at the first.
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
