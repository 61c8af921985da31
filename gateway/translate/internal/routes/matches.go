package routes

import (
	"errors"
	"fmt"
	"regexp/syntax"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
)

func (r *reader) match(path *field.Path, m *gatewayv1.HTTPRouteMatch) ir.Match {
	result := ir.Match{Method: string(ptr.Deref(m.Method, "")), Path: ir.Value{Kind: ir.Prefix, Value: "/"}}
	if m.Path != nil {
		result.Path = r.value(path.Child("path"), string(ptr.Deref(m.Path.Type, gatewayv1.PathMatchPathPrefix)), ptr.Deref(m.Path.Value, "/"))
	}
	if result.Path.Kind == ir.Prefix && result.Path.Value != "/" {
		result.Path.Value = strings.TrimSuffix(result.Path.Value, "/")
	}
	for i, h := range m.Headers {
		result.Headers = r.header(result.Headers, path.Child("headers").Index(i), string(h.Name), string(ptr.Deref(h.Type, gatewayv1.HeaderMatchExact)), h.Value)
	}
	for i, q := range m.QueryParams {
		result.Query = r.named(result.Query, path.Child("queryParams").Index(i), string(q.Name), string(ptr.Deref(q.Type, gatewayv1.QueryParamMatchExact)), q.Value)
	}
	return result
}

func (r *reader) header(list []ir.NamedValue, path *field.Path, name, kind, value string) []ir.NamedValue {
	return r.named(list, path, strings.ToLower(name), kind, value)
}

// named appends a match condition for a header or query parameter to list. If several conditions have the same name,
// only the first applies.
func (r *reader) named(list []ir.NamedValue, path *field.Path, name, kind, value string) []ir.NamedValue {
	for _, other := range list {
		if other.Name == name {
			return list
		}
	}
	return append(list, ir.NamedValue{Name: name, Value: r.value(path, kind, value)})
}

func (r *reader) value(path *field.Path, kind, value string) ir.Value {
	switch kind {
	case string(gatewayv1.PathMatchExact):
		return ir.Value{Kind: ir.Exact, Value: value}
	case string(gatewayv1.PathMatchPathPrefix):
		return ir.Value{Kind: ir.Prefix, Value: value}
	case string(gatewayv1.PathMatchRegularExpression):
		r.checkRegex(path.Child("value"), value)
		return ir.Value{Kind: ir.Regex, Value: value}
	default:
		r.unsupported(path.Child("type"), "%q is not supported; use Exact, PathPrefix (paths only) or RegularExpression", kind)
		return ir.Value{}
	}
}

func (r *reader) checkRegex(path *field.Path, value string) {
	if re, err := syntax.Parse(value, syntax.Perl); err != nil || value == "" {
		code := "it is empty"
		if e := (*syntax.Error)(nil); errors.As(err, &e) {
			code = e.Code.String()
		}
		r.unsupported(path, "%.100q is not a valid RE2 regular expression: %s", value, code)
	} else if programSize(re) > maxProgramSize {
		r.envoy.Refusal = fmt.Sprintf("%s: %.100q is too large for Envoy; use + or * instead of counted repetitions", path, value)
	} else if class := classOnlyInGo(value); class != "" {
		r.envoy.Refusal = fmt.Sprintf(`%s: Envoy does not support the class %.100s; use a short category or a script, such as \pL or \p{Greek}`, path, class)
	}
}
