package routes

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// The rules of all route kinds are converted to HTTPRoute rules, from which they differ only in their matches.
// TLSRoutes, TCPRoutes and UDPRoutes have a single rule for all connections.

var rulesPath = field.NewPath("spec", "rules")

func (r *reader) rule(index int) {
	path := rulesPath.Index(index)
	switch route := r.object.(type) {
	case *gatewayv1.HTTPRoute:
		rule := &route.Spec.Rules[index]
		translateRule(r, path, index, rule, rule.Matches, func(path *field.Path, m *gatewayv1.HTTPRouteMatch) (ir.Match, int) {
			return r.match(path, m), 0
		})
	case *gatewayv1.GRPCRoute:
		rule := &route.Spec.Rules[index]
		translateRule(r, path, index, httpRule(rule), rule.Matches, r.grpcMatch)
	case *gatewayv1.TLSRoute:
		r.connectionRule(path, index, route.Spec.Rules[index].BackendRefs)
	case *gatewayv1.TCPRoute:
		r.connectionRule(path, index, route.Spec.Rules[index].BackendRefs)
	case *gatewayv1.UDPRoute:
		r.connectionRule(path, index, route.Spec.Rules[index].BackendRefs)
	}
}

func (r *reader) connectionRule(path *field.Path, index int, refs []gatewayv1.BackendRef) {
	// Only the alpha versions of these kinds allow more than one rule.
	if index > 0 {
		r.ignored.Add("%s has no effect, because the first rule receives all connections; move its backendRefs there", path)
	}
	rule := &gatewayv1.HTTPRouteRule{}
	for _, ref := range refs {
		rule.BackendRefs = append(rule.BackendRefs, gatewayv1.HTTPBackendRef{BackendRef: ref})
	}
	translateRule(r, path, index, rule, nil, func(*field.Path, *struct{}) (ir.Match, int) {
		return ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/"}}, 0
	})
}

// outline contains the fields that routes of all kinds have in common.
type outline struct {
	*gatewayv1.CommonRouteSpec
	hostnames []gatewayv1.Hostname
	// names contains each rule's name, or "" for an unnamed rule. sizes contains each rule's number of backendRefs.
	names []string
	sizes []int
}

func outlineOf(o metav1.Object) outline {
	switch r := o.(type) {
	case *gatewayv1.HTTPRoute:
		return newOutline(&r.Spec.CommonRouteSpec, r.Spec.Hostnames, r.Spec.Rules,
			func(r *gatewayv1.HTTPRouteRule) (*gatewayv1.SectionName, int) { return r.Name, len(r.BackendRefs) })
	case *gatewayv1.GRPCRoute:
		return newOutline(&r.Spec.CommonRouteSpec, r.Spec.Hostnames, r.Spec.Rules,
			func(r *gatewayv1.GRPCRouteRule) (*gatewayv1.SectionName, int) { return r.Name, len(r.BackendRefs) })
	case *gatewayv1.TLSRoute:
		return newOutline(&r.Spec.CommonRouteSpec, r.Spec.Hostnames, r.Spec.Rules,
			func(r *gatewayv1.TLSRouteRule) (*gatewayv1.SectionName, int) { return nil, len(r.BackendRefs) })
	case *gatewayv1.TCPRoute:
		return newOutline(&r.Spec.CommonRouteSpec, nil, r.Spec.Rules,
			func(r *gatewayv1.TCPRouteRule) (*gatewayv1.SectionName, int) { return nil, len(r.BackendRefs) })
	case *gatewayv1.UDPRoute:
		return newOutline(&r.Spec.CommonRouteSpec, nil, r.Spec.Rules,
			func(r *gatewayv1.UDPRouteRule) (*gatewayv1.SectionName, int) { return nil, len(r.BackendRefs) })
	default:
		panic("not a route")
	}
}

func newOutline[R any](spec *gatewayv1.CommonRouteSpec, hostnames []gatewayv1.Hostname, rules []R, read func(*R) (*gatewayv1.SectionName, int)) outline {
	o := outline{spec, hostnames, make([]string, len(rules)), make([]int, len(rules))}
	for i := range rules {
		name, size := read(&rules[i])
		o.names[i], o.sizes[i] = string(ptr.Deref(name, "")), size
	}
	return o
}
