package translate

import (
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// moveCondition updates a condition that depends on more than its route, and so can change while the route stays attached.
// It takes the condition with a reason from the routes that had it, gives it to those in next, and returns their names.
func (x *translation) moveCondition(reason string, last []RouteName, next map[RouteName]metav1.Condition) []RouteName {
	current := slices.Collect(maps.Keys(next))
	isShared := true // Earlier Results have the same map.
	for _, name := range slices.Concat(last, current) {
		parents, changed := withCondition(x.result.Routes[name], reason, next[name])
		if !changed {
			continue
		}
		if isShared {
			x.result.Routes, isShared = maps.Clone(x.result.Routes), false
		}
		x.result.Routes[name] = parents
	}
	return current
}

// withCondition returns a copy of a status in which c replaces the condition with a reason. An empty c only removes it.
func withCondition(status []gatewayv1.RouteParentStatus, reason string, c metav1.Condition) (parents []gatewayv1.RouteParentStatus, changed bool) {
	parents = slices.Clone(status)
	for i, p := range parents {
		next := slices.DeleteFunc(slices.Clone(p.Conditions), func(old metav1.Condition) bool { return old.Reason == reason })
		if c.Type != "" {
			next = append(next, c)
		}
		parents[i].Conditions, changed = next, changed || !slices.Equal(next, p.Conditions)
	}
	return parents, changed
}
