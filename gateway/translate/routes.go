package translate

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// These are the kinds of routes.
const (
	kindHTTPRoute = "HTTPRoute"
	kindGRPCRoute = "GRPCRoute"
	kindTLSRoute  = "TLSRoute"
	kindTCPRoute  = "TCPRoute"
	kindUDPRoute  = "UDPRoute"
)

// routeObject has what routes of all kinds have in common.
type routeObject struct {
	// Object is the pointer to the route, by which it is identified.
	metav1.Object
	kind string
	*gatewayv1.CommonRouteSpec
	// hostnames are empty for all host names.
	hostnames []gatewayv1.Hostname
	// rules have the number of their backendRefs.
	rules []int
	// served are the Routes with their policies. Those that stay the same pointer are not encoded again.
	served map[routeOnListener]*ir.Route
}

// translatedRoute is a route with what its rules become.
type translatedRoute struct {
	*routeObject
	ruleSet
}

// routes returns the routes of all kinds.
func (r *Resources) routes() []metav1.Object {
	all := make([]metav1.Object, 0, len(r.HTTPRoutes)+len(r.GRPCRoutes)+len(r.TLSRoutes)+len(r.TCPRoutes)+len(r.UDPRoutes))
	all = appendObjects(all, r.HTTPRoutes)
	all = appendObjects(all, r.GRPCRoutes)
	all = appendObjects(all, r.TLSRoutes)
	all = appendObjects(all, r.TCPRoutes)
	return appendObjects(all, r.UDPRoutes)
}

func appendObjects[T metav1.Object](all []metav1.Object, objects []T) []metav1.Object {
	for _, o := range objects {
		all = append(all, o)
	}
	return all
}

// differentRoutes returns the routes that only one of two Resources has.
func differentRoutes(last, next *Resources) (removed, added []metav1.Object) {
	appendDifference(&removed, &added, last.HTTPRoutes, next.HTTPRoutes)
	appendDifference(&removed, &added, last.GRPCRoutes, next.GRPCRoutes)
	appendDifference(&removed, &added, last.TLSRoutes, next.TLSRoutes)
	appendDifference(&removed, &added, last.TCPRoutes, next.TCPRoutes)
	appendDifference(&removed, &added, last.UDPRoutes, next.UDPRoutes)
	return removed, added
}

func appendDifference[T interface {
	comparable
	metav1.Object
}](removed, added *[]metav1.Object, last, next []T) {
	r, a := difference(last, next)
	*removed, *added = appendObjects(*removed, r), appendObjects(*added, a)
}

func newRouteObject(o metav1.Object) *routeObject {
	switch r := o.(type) {
	case *gatewayv1.HTTPRoute:
		rules := sizes(r.Spec.Rules, func(r *gatewayv1.HTTPRouteRule) int { return len(r.BackendRefs) })
		return &routeObject{Object: r, kind: kindHTTPRoute, CommonRouteSpec: &r.Spec.CommonRouteSpec, hostnames: r.Spec.Hostnames, rules: rules}
	case *gatewayv1.GRPCRoute:
		rules := sizes(r.Spec.Rules, func(r *gatewayv1.GRPCRouteRule) int { return len(r.BackendRefs) })
		return &routeObject{Object: r, kind: kindGRPCRoute, CommonRouteSpec: &r.Spec.CommonRouteSpec, hostnames: r.Spec.Hostnames, rules: rules}
	case *gatewayv1.TLSRoute:
		rules := sizes(r.Spec.Rules, func(r *gatewayv1.TLSRouteRule) int { return len(r.BackendRefs) })
		return &routeObject{Object: r, kind: kindTLSRoute, CommonRouteSpec: &r.Spec.CommonRouteSpec, hostnames: r.Spec.Hostnames, rules: rules}
	case *gatewayv1.TCPRoute:
		rules := sizes(r.Spec.Rules, func(r *gatewayv1.TCPRouteRule) int { return len(r.BackendRefs) })
		return &routeObject{Object: r, kind: kindTCPRoute, CommonRouteSpec: &r.Spec.CommonRouteSpec, rules: rules}
	case *gatewayv1.UDPRoute:
		rules := sizes(r.Spec.Rules, func(r *gatewayv1.UDPRouteRule) int { return len(r.BackendRefs) })
		return &routeObject{Object: r, kind: kindUDPRoute, CommonRouteSpec: &r.Spec.CommonRouteSpec, rules: rules}
	default:
		panic("not a route")
	}
}

func sizes[R any](rules []R, size func(*R) int) []int {
	result := make([]int, len(rules))
	for i := range rules {
		result[i] = size(&rules[i])
	}
	return result
}

func (r *routeObject) name() RouteName { return RouteName{r.kind, nameOf(r)} }

// ruleName is empty for a rule without a name.
func (r *routeObject) ruleName(index int) string {
	switch route := r.Object.(type) {
	case *gatewayv1.HTTPRoute:
		return string(ptr.Deref(route.Spec.Rules[index].Name, ""))
	case *gatewayv1.GRPCRoute:
		return string(ptr.Deref(route.Spec.Rules[index].Name, ""))
	default:
		return ""
	}
}

// compareRoutes sorts by precedence.
func compareRoutes(a, b *routeObject) int {
	return cmp.Or(policies.CompareAge(a, b), cmp.Compare(a.kind, b.kind))
}

// reference returns the referring end of the references of the route.
func (r *routeObject) reference() object {
	return object{group: gatewayv1.GroupName, kind: r.kind, namespace: r.GetNamespace()}
}
