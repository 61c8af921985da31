package xds

import (
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	matcherv3 "github.com/envoyproxy/go-control-plane/envoy/type/matcher/v3"
	typev3 "github.com/envoyproxy/go-control-plane/envoy/type/v3"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// invalidBackend is the name of a backend cluster that does not exist. Requests to it get status 500, as the Gateway
// API requires for invalid references. A cluster without servers would respond with 503 instead.
const invalidBackend = "invalid-backend"

// route converts an ir.Route to an xDS Route. If the route is invalid, it returns an error together with a Route that
// responds to the same requests with status 500. If the match itself is invalid, it returns only the error.
func route(r *ir.Route) (*routev3.Route, error) {
	match, err := routeMatch(&r.Match)
	if err != nil {
		return nil, err
	}
	out := &routev3.Route{Name: r.Name, Match: match}
	out.RequestHeadersToAdd, out.RequestHeadersToRemove = headerChanges(r.RequestHeaders)
	out.ResponseHeadersToAdd, out.ResponseHeadersToRemove = headerChanges(r.ResponseHeaders)
	if r.CORS != nil {
		// The CORS headers depend on the origin, so a cache must not reuse the response for another origin.
		vary := &corev3.HeaderValue{Key: "vary", Value: "Origin"}
		out.ResponseHeadersToAdd = append(out.ResponseHeadersToAdd, &corev3.HeaderValueOption{Header: vary, AppendAction: corev3.HeaderValueOption_APPEND_IF_EXISTS_OR_ADD})
	}
	err = checkHeaders(r)
	switch {
	case err != nil:
	case r.Closed != "":
		out.Action = reject("a policy of the route cannot be enforced")
		addHint(&out.Metadata, "closed", structpb.NewStringValue(r.Closed))
	case r.Redirect != nil:
		var action *routev3.RedirectAction
		action, err = redirect(r.Redirect, r.Match.Path)
		out.Action = &routev3.Route_Redirect{Redirect: action}
	case r.Status != 0:
		out.Action = respond(r.Status)
	case totalWeight(r.Backends) == 0:
		// The Gateway API requires this status if no request can be forwarded.
		out.Action = respond(http.StatusInternalServerError)
	default:
		var action *routev3.RouteAction
		action, err = forward(r)
		out.Action = &routev3.Route_Route{Route: action}
		if action.GetTimeout().AsDuration() != r.RequestTimeout {
			// This hint lets the access log name the timeout field that expired.
			out.Metadata = hint("timeout", structpb.NewStringValue("backendRequest"))
		}
	}
	addSettings(&out.Metadata, "session", r.Session)
	setFilters(out, r.Filters)
	if err == nil && r.CORS != nil {
		out.TypedPerFilterConfig, err = corsPolicy(r.CORS)
	}
	if err == nil {
		err = out.ValidateAll()
	}
	if err != nil {
		return &routev3.Route{Name: r.Name, Match: match, Action: respond(http.StatusInternalServerError)}, err
	}
	return out, nil
}

func respond(status int) *routev3.Route_DirectResponse {
	return &routev3.Route_DirectResponse{DirectResponse: &routev3.DirectResponseAction{Status: uint32(status)}}
}

func routeMatch(m *ir.Match) (*routev3.RouteMatch, error) {
	out := &routev3.RouteMatch{}
	switch m.Path.Kind {
	case ir.Exact:
		out.PathSpecifier = &routev3.RouteMatch_Path{Path: m.Path.Value}
	case ir.Prefix:
		if prefix := strings.TrimRight(m.Path.Value, "/"); prefix != "" {
			out.PathSpecifier = &routev3.RouteMatch_PathSeparatedPrefix{PathSeparatedPrefix: prefix}
		} else {
			out.PathSpecifier = &routev3.RouteMatch_Prefix{Prefix: "/"}
		}
	case ir.Regex:
		out.PathSpecifier = &routev3.RouteMatch_SafeRegex{SafeRegex: &matcherv3.RegexMatcher{Regex: m.Path.Value}}
	default:
		return nil, fmt.Errorf("path: kind %q is not known; use %s, %s or %s", m.Path.Kind, ir.Exact, ir.Prefix, ir.Regex)
	}
	if m.Method != "" {
		out.Headers = append(out.Headers, header(":method", ir.Value{Kind: ir.Exact, Value: m.Method}))
	}
	for _, h := range m.Headers {
		out.Headers = append(out.Headers, header(h.Name, h.Value))
	}
	for _, q := range m.Query {
		out.QueryParameters = append(out.QueryParameters, &routev3.QueryParameterMatcher{
			Name:                         q.Name,
			QueryParameterMatchSpecifier: &routev3.QueryParameterMatcher_StringMatch{StringMatch: stringMatch(q.Value)},
		})
	}
	err := out.ValidateAll()
	return out, err
}

func header(name string, v ir.Value) *routev3.HeaderMatcher {
	return &routev3.HeaderMatcher{Name: name, HeaderMatchSpecifier: &routev3.HeaderMatcher_StringMatch{StringMatch: stringMatch(v)}}
}

func stringMatch(v ir.Value) *matcherv3.StringMatcher {
	if v.Kind == ir.Regex {
		return &matcherv3.StringMatcher{MatchPattern: &matcherv3.StringMatcher_SafeRegex{SafeRegex: &matcherv3.RegexMatcher{Regex: v.Value}}}
	}
	return &matcherv3.StringMatcher{MatchPattern: &matcherv3.StringMatcher_Exact{Exact: v.Value}}
}

func totalWeight(backends []ir.WeightedBackend) uint64 {
	total := uint64(0)
	for i := range backends {
		total += uint64(backends[i].Weight)
	}
	return total
}

func forward(r *ir.Route) (*routev3.RouteAction, error) {
	clusters := &routev3.WeightedCluster{}
	for i := range r.Backends {
		b := &r.Backends[i]
		c := &routev3.WeightedCluster_ClusterWeight{Name: clusterName(b), Weight: wrapperspb.UInt32(b.Weight)}
		c.RequestHeadersToAdd, c.RequestHeadersToRemove = headerChanges(b.RequestHeaders)
		c.ResponseHeadersToAdd, c.ResponseHeadersToRemove = headerChanges(b.ResponseHeaders)
		if b.Picker != nil {
			var err error
			if c.TypedPerFilterConfig, err = pickerConfig(b.Picker); err != nil {
				return nil, err
			}
		}
		clusters.Clusters = append(clusters.Clusters, c)
	}
	out := &routev3.RouteAction{
		ClusterSpecifier:            &routev3.RouteAction_WeightedClusters{WeightedClusters: clusters},
		ClusterNotFoundResponseCode: routev3.RouteAction_INTERNAL_SERVER_ERROR,
	}
	if err := setAttempts(out, r); err != nil {
		return nil, err
	}
	for _, m := range r.Mirrors {
		if m.Denominator <= 0 {
			return nil, fmt.Errorf("mirror to %s: the denominator is %d; it must be positive", m.Backend, m.Denominator)
		}
		out.RequestMirrorPolicies = append(out.RequestMirrorPolicies, &routev3.RouteAction_RequestMirrorPolicy{
			Cluster: m.Backend,
			RuntimeFraction: &corev3.RuntimeFractionalPercent{DefaultValue: &typev3.FractionalPercent{
				Numerator:   uint32(int64(m.Numerator) * 1_000_000 / int64(m.Denominator)),
				Denominator: typev3.FractionalPercent_MILLION,
			}},
			DisableShadowHostSuffixAppend: true,
		})
	}
	if r.Rewrite == nil {
		return out, nil
	}
	if r.Rewrite.Host != "" {
		out.HostRewriteSpecifier = &routev3.RouteAction_HostRewriteLiteral{HostRewriteLiteral: r.Rewrite.Host}
	}
	if p := r.Rewrite.Path; p != nil && p.Full != nil {
		out.RegexRewrite = substitute("^.*$", *p.Full)
	} else if p != nil && p.Prefix != nil {
		var err error
		out.PrefixRewrite, out.RegexRewrite, err = replacePrefix(r.Match.Path, *p.Prefix)
		return out, err
	}
	return out, nil
}

func redirect(r *ir.Redirect, path ir.Value) (*routev3.RedirectAction, error) {
	out := &routev3.RedirectAction{HostRedirect: r.Host, PortRedirect: uint32(r.Port)}
	if r.Scheme != "" {
		out.SchemeRewriteSpecifier = &routev3.RedirectAction_SchemeRedirect{SchemeRedirect: r.Scheme}
	}
	codes := map[int]routev3.RedirectAction_RedirectResponseCode{
		http.StatusMovedPermanently:  routev3.RedirectAction_MOVED_PERMANENTLY,
		http.StatusFound:             routev3.RedirectAction_FOUND,
		http.StatusSeeOther:          routev3.RedirectAction_SEE_OTHER,
		http.StatusTemporaryRedirect: routev3.RedirectAction_TEMPORARY_REDIRECT,
		http.StatusPermanentRedirect: routev3.RedirectAction_PERMANENT_REDIRECT,
	}
	code, known := codes[r.Status]
	if !known {
		return nil, fmt.Errorf("redirect: status %d is not known; use 301, 302, 303, 307 or 308", r.Status)
	}
	out.ResponseCode = code
	if p := r.Path; p != nil && p.Full != nil {
		out.PathRewriteSpecifier = &routev3.RedirectAction_PathRedirect{PathRedirect: *p.Full}
	} else if p != nil && p.Prefix != nil {
		prefix, regex, err := replacePrefix(path, *p.Prefix)
		if err != nil {
			return nil, err
		}
		out.PathRewriteSpecifier = &routev3.RedirectAction_PrefixRewrite{PrefixRewrite: prefix}
		if regex != nil {
			out.PathRewriteSpecifier = &routev3.RedirectAction_RegexRewrite{RegexRewrite: regex}
		}
	}
	return out, nil
}

// replacePrefix returns either a prefix rewrite or a regular expression rewrite that replaces complete path segments.
// Envoy's prefix rewrite replaces characters, so replacing /v1 with / would turn /v1/models into //models.
func replacePrefix(match ir.Value, replacement string) (string, *matcherv3.RegexMatchAndSubstitute, error) {
	if match.Kind != ir.Prefix {
		return "", nil, errors.New("the path has no prefix that can be replaced; match a prefix, or replace the full path")
	}
	prefix, replacement := strings.TrimRight(match.Value, "/"), strings.TrimRight(replacement, "/")
	switch {
	case prefix == "":
		return replacement + "/", nil, nil
	case replacement == "":
		return "", substitute("^"+regexp.QuoteMeta(prefix)+"/*", "/"), nil
	default:
		return replacement, nil, nil
	}
}

func substitute(pattern, replacement string) *matcherv3.RegexMatchAndSubstitute {
	return &matcherv3.RegexMatchAndSubstitute{
		Pattern: &matcherv3.RegexMatcher{Regex: pattern},
		// Escape backslashes, which would start a reference to a capture group.
		Substitution: strings.ReplaceAll(replacement, `\`, `\\`),
	}
}

func headerChanges(c *ir.HeaderChanges) (add []*corev3.HeaderValueOption, remove []string) {
	if c == nil {
		return nil, nil
	}
	option := func(h ir.Header, action corev3.HeaderValueOption_HeaderAppendAction) *corev3.HeaderValueOption {
		// Escape percent signs, because Envoy replaces %NAME% with data from the request.
		value := strings.ReplaceAll(h.Value, "%", "%%")
		return &corev3.HeaderValueOption{Header: &corev3.HeaderValue{Key: h.Name, Value: value}, AppendAction: action}
	}
	for _, h := range c.Set {
		add = append(add, option(h, corev3.HeaderValueOption_OVERWRITE_IF_EXISTS_OR_ADD))
	}
	for _, h := range c.Add {
		add = append(add, option(h, corev3.HeaderValueOption_APPEND_IF_EXISTS_OR_ADD))
	}
	return add, c.Remove
}

// checkHeaders returns an error for header changes that would make Envoy reject the route, and with it all other routes
// in the table.
func checkHeaders(r *ir.Route) error {
	all := []*ir.HeaderChanges{r.RequestHeaders, r.ResponseHeaders}
	for i := range r.Backends {
		all = append(all, r.Backends[i].RequestHeaders, r.Backends[i].ResponseHeaders)
	}
	for _, c := range all {
		if c == nil {
			continue
		}
		names := slices.Clone(c.Remove)
		for _, h := range slices.Concat(c.Set, c.Add) {
			names = append(names, h.Name)
		}
		for _, name := range names {
			if strings.EqualFold(name, "host") || strings.HasPrefix(name, ":") {
				return fmt.Errorf("header %q cannot be changed; to change the host, use a URL rewrite", name)
			}
		}
	}
	return nil
}
