package routes

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/net/http/httpguts"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
)

// The CRD does not validate all values in filters. A single malformed value would make the proxy Pods reject their
// entire configuration, so this file validates them.

// urlPath matches a valid URL path, in the same format as HTTPRouteMatch.path.
var urlPath = regexp.MustCompile(`^(?:[-A-Za-z0-9/._~!$&'()*+,;=:@]|%[0-9a-fA-F]{2})*$`)

// filters translates the filters of a rule or backendRef into an ir.Route that contains only their effects. The
// result's Status is set if requests must fail.
func (r *reader) filters(parent *field.Path, filters []gatewayv1.HTTPRouteFilter) ir.Route {
	var result ir.Route
	if len(filters) == 0 {
		return result
	}
	path := parent.Child("filters")
	for i := range filters {
		f, path := &filters[i], path.Index(i)
		switch {
		case f.RequestHeaderModifier != nil:
			result.RequestHeaders = r.headers(path.Child("requestHeaderModifier"), f.RequestHeaderModifier)
		case f.ResponseHeaderModifier != nil:
			result.ResponseHeaders = r.headers(path.Child("responseHeaderModifier"), f.ResponseHeaderModifier)
		case f.RequestRedirect != nil:
			result.Redirect = r.redirect(path.Child("requestRedirect"), f.RequestRedirect)
		case f.URLRewrite != nil:
			result.Rewrite = &ir.Rewrite{
				Host: string(ptr.Deref(f.URLRewrite.Hostname, "")),
				Path: r.pathChange(path.Child("urlRewrite", "path"), f.URLRewrite.Path),
			}
		case f.RequestMirror != nil && ptr.Deref(f.RequestMirror.BackendRef.Kind, "") == objectindex.AIService:
			r.unresolved = append(r.unresolved, report.New(gatewayv1.RouteReasonInvalidKind,
				path.Child("requestMirror", "backendRef").String()+": requests cannot be mirrored to an AIService; give it a weight in backendRefs"))
		case f.RequestMirror != nil:
			m := mirrorFraction(f.RequestMirror)
			if b := r.backend(path.Child("requestMirror", "backendRef"), &f.RequestMirror.BackendRef); b != nil && m.Numerator > 0 {
				m.Backend = b.Name
				result.Mirrors = append(result.Mirrors, m)
			}
		case f.CORS != nil:
			result.CORS = cors(f.CORS)
		case f.ExtensionRef != nil:
			ref := f.ExtensionRef
			r.unresolved = append(r.unresolved, report.New(gatewayv1.RouteReasonInvalidKind,
				path.Child("extensionRef").String()+": filters of the kind "+string(ref.Kind)+" in group "+string(ref.Group)+
					" are not supported, so requests fail with status 500; remove the filter"))
			result.Status = r.statusInvalid()
		default:
			r.unsupported(path.Child("type"), "%q is not supported; remove the filter", f.Type)
		}
	}
	if result.Redirect != nil && (result.Rewrite != nil || result.Mirrors != nil) {
		r.incompatible(path, "RequestRedirect cannot be combined with URLRewrite or RequestMirror: no request is forwarded")
	}
	return result
}

func mirrorFraction(m *gatewayv1.HTTPRequestMirrorFilter) ir.Mirror {
	if f := m.Fraction; f != nil {
		return ir.Mirror{Numerator: f.Numerator, Denominator: ptr.Deref(f.Denominator, 100)}
	}
	return ir.Mirror{Numerator: ptr.Deref(m.Percent, 100), Denominator: 100}
}

// headers translates a header modifier filter. As the specification requires, it allows only one change to each header.
func (r *reader) headers(path *field.Path, f *gatewayv1.HTTPHeaderFilter) *ir.HeaderChanges {
	fields := map[string]string{}
	// add reports whether to apply a change. If one list has several entries for a header, only the first applies.
	add := func(list string, i int, name, value string) bool {
		path := path.Child(list).Index(i)
		switch other := fields[name]; {
		case other == list:
			return false
		case other != "":
			r.unsupported(path, "header %q is also in %s; each header can be changed only once", name, other)
		case !httpguts.ValidHeaderFieldName(name):
			r.unsupported(path, "%.100q is not a valid header name", name)
		case name == "host":
			r.unsupported(path, "header %q cannot be changed by this filter; use the hostname of a URLRewrite filter", name)
		case strings.ContainsFunc(value, func(c rune) bool { return unicode.IsControl(c) && c != '\t' }):
			r.unsupported(path, "the value %.100q of header %q contains control characters; remove them", value, name)
		}
		fields[name] = list
		return true
	}
	result := &ir.HeaderChanges{}
	for i, h := range f.Set {
		if name := strings.ToLower(string(h.Name)); add("set", i, name, h.Value) {
			result.Set = append(result.Set, ir.Header{Name: name, Value: h.Value})
		}
	}
	for i, h := range f.Add {
		if name := strings.ToLower(string(h.Name)); add("add", i, name, h.Value) {
			result.Add = append(result.Add, ir.Header{Name: name, Value: h.Value})
		}
	}
	for i, name := range f.Remove {
		if name := strings.ToLower(name); add("remove", i, name, "") {
			result.Remove = append(result.Remove, name)
		}
	}
	return result
}

func (r *reader) redirect(path *field.Path, f *gatewayv1.HTTPRequestRedirectFilter) *ir.Redirect {
	result := &ir.Redirect{
		Scheme: ptr.Deref(f.Scheme, ""),
		Host:   string(ptr.Deref(f.Hostname, "")),
		Port:   ptr.Deref(f.Port, 0),
		Path:   r.pathChange(path.Child("path"), f.Path),
		Status: ptr.Deref(f.StatusCode, 302),
	}
	if !slices.Contains([]string{"", "http", "https"}, result.Scheme) {
		r.unsupported(path.Child("scheme"), "%q is not supported; use http or https", result.Scheme)
	}
	if !slices.Contains([]int{301, 302, 303, 307, 308}, result.Status) {
		r.unsupported(path.Child("statusCode"), "%d is not supported; use 301, 302, 303, 307 or 308", result.Status)
	}
	return result
}

// pathChange translates a path modifier. The resulting path always starts with a slash, and trailing slashes are
// removed from a prefix because they have no meaning.
func (r *reader) pathChange(path *field.Path, m *gatewayv1.HTTPPathModifier) *ir.PathChange {
	if m == nil {
		return nil
	}
	check := func(name, value string) {
		if !urlPath.MatchString(value) {
			r.unsupported(path.Child(name), "%.100q is not a path; encode other characters with %%", value)
		}
	}
	switch {
	case m.ReplaceFullPath != nil:
		check("replaceFullPath", *m.ReplaceFullPath)
		return &ir.PathChange{Full: new("/" + strings.TrimLeft(*m.ReplaceFullPath, "/"))}
	case m.ReplacePrefixMatch != nil:
		check("replacePrefixMatch", *m.ReplacePrefixMatch)
		if !r.prefixes {
			r.incompatible(path.Child("replacePrefixMatch"), "all matches of the rule must have the path type PathPrefix")
		}
		return &ir.PathChange{Prefix: new("/" + strings.Trim(*m.ReplacePrefixMatch, "/"))}
	default:
		r.unsupported(path.Child("type"), "%q is not supported; use ReplaceFullPath or ReplacePrefixMatch", m.Type)
		return nil
	}
}
