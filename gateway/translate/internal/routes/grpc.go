package routes

import (
	"regexp"
	"regexp/syntax"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// httpRule converts a GRPCRoute rule to an HTTPRoute rule, without its matches.
func httpRule(rule *gatewayv1.GRPCRouteRule) *gatewayv1.HTTPRouteRule {
	filters := func(list []gatewayv1.GRPCRouteFilter) []gatewayv1.HTTPRouteFilter {
		var result []gatewayv1.HTTPRouteFilter
		for _, f := range list {
			result = append(result, gatewayv1.HTTPRouteFilter{
				Type:                   gatewayv1.HTTPRouteFilterType(f.Type),
				RequestHeaderModifier:  f.RequestHeaderModifier,
				ResponseHeaderModifier: f.ResponseHeaderModifier,
				RequestMirror:          f.RequestMirror,
				ExtensionRef:           f.ExtensionRef,
			})
		}
		return result
	}
	result := &gatewayv1.HTTPRouteRule{Filters: filters(rule.Filters), SessionPersistence: rule.SessionPersistence}
	for _, ref := range rule.BackendRefs {
		result.BackendRefs = append(result.BackendRefs, gatewayv1.HTTPBackendRef{BackendRef: ref.BackendRef, Filters: filters(ref.Filters)})
	}
	return result
}

// grpcMatch translates a GRPCRoute match. It also returns the length of the service name, which determines the match's
// precedence.
func (r *reader) grpcMatch(path *field.Path, m *gatewayv1.GRPCRouteMatch) (ir.Match, int) {
	method := ptr.Deref(m.Method, gatewayv1.GRPCMethodMatch{})
	result := ir.Match{Path: r.grpcPath(path.Child("method"), &method)}
	for i, h := range m.Headers {
		result.Headers = r.header(result.Headers, path.Child("headers").Index(i), string(h.Name), string(ptr.Deref(h.Type, gatewayv1.GRPCHeaderMatchExact)), h.Value)
	}
	return result, len(ptr.Deref(method.Service, ""))
}

// grpcPath returns the path match for a gRPC method match. The path of a gRPC request is /SERVICE/METHOD.
func (r *reader) grpcPath(path *field.Path, m *gatewayv1.GRPCMethodMatch) ir.Value {
	const any = "[^/]+"
	service, method := ptr.Deref(m.Service, ""), ptr.Deref(m.Method, "")
	kind := ptr.Deref(m.Type, gatewayv1.GRPCMethodMatchExact)
	switch {
	case service == "" && method == "":
		return ir.Value{Kind: ir.Prefix, Value: "/"}
	case kind == gatewayv1.GRPCMethodMatchExact && method == "":
		return ir.Value{Kind: ir.Prefix, Value: "/" + service}
	case kind == gatewayv1.GRPCMethodMatchExact && service == "":
		return ir.Value{Kind: ir.Regex, Value: "/" + any + "/" + regexp.QuoteMeta(method)}
	case kind == gatewayv1.GRPCMethodMatchExact:
		return ir.Value{Kind: ir.Exact, Value: "/" + service + "/" + method}
	case kind == gatewayv1.GRPCMethodMatchRegularExpression:
		part := func(name, value string) string {
			if value == "" {
				return any
			}
			r.checkRegex(path.Child(name), value)
			return "(?:" + withoutAnchors(value) + ")"
		}
		invalidBefore := len(r.invalid)
		joined := "/" + part("service", service) + "/" + part("method", method)
		if len(r.invalid) == invalidBefore && r.envoy.Refusal == "" {
			r.checkRegex(path, joined) // Check the joined expression too. Two valid expressions can be too large when combined, and an unterminated \Q quotes everything after it.
		}
		return ir.Value{Kind: ir.Regex, Value: joined}
	default:
		r.unsupported(path.Child("type"), "%q is not supported; use Exact or RegularExpression", kind)
		return ir.Value{}
	}
}

// withoutAnchors removes ^ and $ from the ends of a regular expression. The expression becomes part of a longer path,
// in the middle of which anchors never match.
func withoutAnchors(expression string) string {
	re, err := syntax.Parse(expression, syntax.Perl)
	if err != nil {
		return expression
	}
	found := false
	var visit func(re *syntax.Regexp, first, last bool)
	visit = func(re *syntax.Regexp, first, last bool) {
		begin, end := re.Op == syntax.OpBeginText || re.Op == syntax.OpBeginLine, re.Op == syntax.OpEndText || re.Op == syntax.OpEndLine
		if first && begin || last && end {
			*re, found = syntax.Regexp{Op: syntax.OpEmptyMatch}, true
		}
		for i, sub := range re.Sub {
			switch re.Op {
			case syntax.OpConcat:
				visit(sub, first && i == 0, last && i == len(re.Sub)-1)
			case syntax.OpAlternate, syntax.OpCapture, syntax.OpQuest:
				visit(sub, first, last)
			default: // Inside a repetition, an anchor is not at an end of the expression.
			}
		}
	}
	visit(re, true, true)
	if !found {
		return expression
	}
	return re.String()
}
