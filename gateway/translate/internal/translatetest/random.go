package translatetest

import (
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/randfill"
)

// RandomRoute returns a random HTTPRoute that its CRD usually accepts, but that can contain unusual values, or values
// that proxies reject.
func RandomRoute(seed int64) *gatewayv1.HTTPRoute {
	one := func(c randfill.Continue, values ...string) string { return values[c.Intn(len(values))] }
	text := func(c randfill.Continue) string {
		if c.Intn(20) > 0 {
			return one(c, "a", "b", "/a/b/", "(a|b)+", "%41")
		}
		return one(c, "", "/", "a(", "x\r\ny: z", "%REQ(host)%", "a b", "Host", "\\1", c.String(20))
	}
	fill := randfill.NewWithSeed(seed).NilChance(0.5).NumElements(1, 3).MaxDepth(20).Funcs(
		func(s *string, c randfill.Continue) { *s = text(c) },
		func(m *gatewayv1.HTTPPathMatch, c randfill.Continue) {
			m.Type = new(gatewayv1.PathMatchType(one(c, "Exact", "PathPrefix", "PathPrefix", "PathPrefix", "RegularExpression")))
			m.Value = new(one(c, "/", "/a", "/a/b/", "/%41"))
			if *m.Type == gatewayv1.PathMatchRegularExpression {
				m.Value = new(text(c))
			}
		},
		func(s *gatewayv1.HeaderMatchType, c randfill.Continue) {
			*s = gatewayv1.HeaderMatchType(one(c, "Exact", "RegularExpression"))
		},
		func(s *gatewayv1.QueryParamMatchType, c randfill.Continue) {
			*s = gatewayv1.QueryParamMatchType(one(c, "Exact", "RegularExpression"))
		},
		func(s *gatewayv1.HTTPMethod, c randfill.Continue) {
			*s = gatewayv1.HTTPMethod(one(c, "GET", "CONNECT"))
		},
		func(s *gatewayv1.HTTPHeaderName, c randfill.Continue) {
			*s = "Host"
			if c.Intn(50) > 0 {
				*s = gatewayv1.HTTPHeaderName(one(c, "x-", "X-") + string(rune('a'+c.Intn(26))))
			}
		},
		func(s *gatewayv1.PreciseHostname, c randfill.Continue) {
			*s = gatewayv1.PreciseHostname(one(c, "example.com", "a"))
		},
		func(s *gatewayv1.Duration, c randfill.Continue) {
			*s = gatewayv1.Duration(one(c, "0s", "99999h99999h99999h99999h", "1h1ms"))
		},
		func(p *gatewayv1.HTTPPathModifier, c randfill.Continue) {
			if c.Bool() {
				*p = gatewayv1.HTTPPathModifier{Type: gatewayv1.FullPathHTTPPathModifier, ReplaceFullPath: new(text(c))}
			} else {
				*p = gatewayv1.HTTPPathModifier{Type: gatewayv1.PrefixMatchHTTPPathModifier, ReplacePrefixMatch: new(text(c))}
			}
		},
		func(f *gatewayv1.Fraction, c randfill.Continue) {
			f.Denominator = new(1 + c.Int31n(1<<30))
			f.Numerator = c.Int31n(*f.Denominator + 1)
		},
		func(r *gatewayv1.BackendObjectReference, c randfill.Continue) {
			*r = gatewayv1.BackendObjectReference{
				Name: gatewayv1.ObjectName(one(c, "a", "a", "a", "b", "b", "missing")), Port: ptr.To[int32](80),
			}
		},
		func(r *gatewayv1.HTTPBackendRef, c randfill.Continue) {
			c.Fill(&r.BackendObjectReference)
			r.Weight = new(c.Int31n(4))
			if c.Intn(5) == 0 {
				c.Fill(&r.Filters)
			}
		},
		func(f *gatewayv1.HTTPHeaderFilter, c randfill.Continue) {
			c.Fill(&f.Set)
			c.Fill(&f.Add)
			f.Remove = []string{one(c, "remove-1", "remove-2", "remove-3", text(c))}
		},
		func(f *gatewayv1.HTTPRouteFilter, c randfill.Continue) {
			switch n := c.Intn(20); {
			case n < 5:
				f.Type = gatewayv1.HTTPRouteFilterRequestHeaderModifier
				f.RequestHeaderModifier = &gatewayv1.HTTPHeaderFilter{}
				c.Fill(f.RequestHeaderModifier)
			case n < 10:
				f.Type = gatewayv1.HTTPRouteFilterResponseHeaderModifier
				f.ResponseHeaderModifier = &gatewayv1.HTTPHeaderFilter{}
				c.Fill(f.ResponseHeaderModifier)
			case n < 13:
				f.Type = gatewayv1.HTTPRouteFilterRequestMirror
				f.RequestMirror = &gatewayv1.HTTPRequestMirrorFilter{}
				c.Fill(&f.RequestMirror.BackendRef)
				if c.Bool() {
					f.RequestMirror.Percent = new(c.Int31n(101))
				} else {
					c.Fill(&f.RequestMirror.Fraction)
				}
			case n < 15:
				f.Type = gatewayv1.HTTPRouteFilterRequestRedirect
				f.RequestRedirect = &gatewayv1.HTTPRequestRedirectFilter{Scheme: new(one(c, "http", "https")), Port: new(1 + c.Int31n(65535))}
				c.Fill(&f.RequestRedirect.Hostname)
				c.Fill(&f.RequestRedirect.Path)
			case n < 18:
				f.Type = gatewayv1.HTTPRouteFilterURLRewrite
				f.URLRewrite = &gatewayv1.HTTPURLRewriteFilter{}
				c.Fill(f.URLRewrite)
			case n < 19:
				f.Type = gatewayv1.HTTPRouteFilterExtensionRef
				f.ExtensionRef = &gatewayv1.LocalObjectReference{Group: "example.com", Kind: "Filter", Name: "x"}
			default:
				f.Type, f.CORS = gatewayv1.HTTPRouteFilterCORS, &gatewayv1.HTTPCORSFilter{}
			}
		},
	)
	route := &gatewayv1.HTTPRoute{}
	fill.Fill(&route.Spec.Rules)
	for i := range route.Spec.Rules {
		rule := &route.Spec.Rules[i]
		rule.Name, rule.Retry, rule.SessionPersistence = nil, nil, nil
		for _, f := range rule.Filters {
			if f.RequestRedirect != nil {
				rule.BackendRefs = nil // The CRD does not accept a redirect together with backendRefs.
			}
		}
	}
	route.Namespace, route.Name = "demo", "route"
	return route
}
