package source

import (
	"context"
	"errors"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/input"
)

// otherVersions recovers the fields that affect the translation, but that only the CRDs of earlier or later Gateway API
// versions have. Package status reports all other unknown fields.
type otherVersions struct {
	live       client.Reader
	controller gatewayv1.GatewayController

	classes      []*gatewayv1.GatewayClass
	gateways     rereader[*gatewayv1.Gateway]
	listenerSets rereader[*gatewayv1.ListenerSet]
	httpRoutes   rereader[*gatewayv1.HTTPRoute]
	grpcRoutes   rereader[*gatewayv1.GRPCRoute]
	// frontendValidations lists, for each restored Gateway, the listeners that set tls.frontendValidation.
	frontendValidations map[*gatewayv1.Gateway][]gatewayv1.SectionName
}

func newOtherVersions(live client.Reader, controller gatewayv1.GatewayController) *otherVersions {
	return &otherVersions{live: live, controller: controller, frontendValidations: map[*gatewayv1.Gateway][]gatewayv1.SectionName{}}
}

// restore replaces the objects in r that may have lost such fields.
func (v *otherVersions) restore(ctx context.Context, r *input.Resources) error {
	if !slices.Equal(v.classes, r.GatewayClasses) {
		v.classes, v.gateways.isStale = r.GatewayClasses, true // Other Gateways may now be ours.
	}
	var errs [4]error
	r.Gateways, errs[0] = v.gateways.objects(ctx, v.live, r.Gateways, v.isGatewayIncomplete, v.restoreGateway)
	r.ListenerSets, errs[1] = v.listenerSets.objects(ctx, v.live, r.ListenerSets,
		func(s *gatewayv1.ListenerSet) bool {
			return slices.ContainsFunc(s.Spec.Listeners, func(l gatewayv1.ListenerEntry) bool { return mayHideFilters(l.Filters) })
		},
		func(s *gatewayv1.ListenerSet, spec map[string]any) {
			for i, l := range s.Spec.Listeners {
				restoreFilters(l.Filters, fieldOfItem(spec, "listeners", i, "filters"))
			}
		})
	r.HTTPRoutes, errs[2] = v.httpRoutes.objects(ctx, v.live, r.HTTPRoutes,
		func(route *gatewayv1.HTTPRoute) bool {
			return slices.ContainsFunc(route.Spec.Rules, func(rule gatewayv1.HTTPRouteRule) bool { return mayHaveOldSpelling(rule.SessionPersistence) })
		},
		func(route *gatewayv1.HTTPRoute, spec map[string]any) {
			for i, rule := range route.Spec.Rules {
				restoreSession(rule.SessionPersistence, fieldOfItem(spec, "rules", i, "sessionPersistence"))
			}
		})
	r.GRPCRoutes, errs[3] = v.grpcRoutes.objects(ctx, v.live, r.GRPCRoutes,
		func(route *gatewayv1.GRPCRoute) bool {
			return slices.ContainsFunc(route.Spec.Rules, func(rule gatewayv1.GRPCRouteRule) bool { return mayHaveOldSpelling(rule.SessionPersistence) })
		},
		func(route *gatewayv1.GRPCRoute, spec map[string]any) {
			for i, rule := range route.Spec.Rules {
				restoreSession(rule.SessionPersistence, fieldOfItem(spec, "rules", i, "sessionPersistence"))
			}
		})
	if err := errors.Join(errs[:]...); err != nil {
		return err
	}
	maps.DeleteFunc(v.frontendValidations, func(g *gatewayv1.Gateway, _ []gatewayv1.SectionName) bool { return !slices.Contains(r.Gateways, g) })
	r.FrontendValidations = maps.Clone(v.frontendValidations)
	return nil
}

// isGatewayIncomplete reports whether a Gateway belongs to this controller, and has a listener that could have unknown
// filters or tls.frontendValidation.
func (v *otherVersions) isGatewayIncomplete(g *gatewayv1.Gateway) bool {
	isOurs := slices.ContainsFunc(v.classes, func(c *gatewayv1.GatewayClass) bool {
		return c.Name == string(g.Spec.GatewayClassName) && c.Spec.ControllerName == v.controller
	})
	return isOurs && slices.ContainsFunc(g.Spec.Listeners, func(l gatewayv1.Listener) bool {
		return l.TLS != nil && len(l.TLS.CertificateRefs) > 0 || mayHideFilters(l.Filters)
	})
}

func (v *otherVersions) restoreGateway(g *gatewayv1.Gateway, spec map[string]any) {
	for i, l := range g.Spec.Listeners {
		restoreFilters(l.Filters, fieldOfItem(spec, "listeners", i, "filters"))
		if fieldOfItem(spec, "listeners", i, "tls")["frontendValidation"] != nil {
			v.frontendValidations[g] = append(v.frontendValidations[g], l.Name)
		}
	}
}

// mayHideFilters reports whether a listener's filters look empty. The Gateway API plans more lists of filters beside
// requests, for example for connections.
func mayHideFilters(f *gatewayv1.ListenerFilters) bool { return f != nil && len(f.Requests) == 0 }

// restoreFilters adds one filter for each unknown list of filters, so that the translation refuses the listener. The
// filter's type is the name of the list.
func restoreFilters(f *gatewayv1.ListenerFilters, stored map[string]any) {
	if !mayHideFilters(f) {
		return
	}
	for _, name := range slices.Sorted(maps.Keys(stored)) {
		if list, isList := stored[name].([]any); !isList || len(list) > 0 {
			f.Requests = append(f.Requests, gatewayv1.ListenerFilter{Type: gatewayv1.ListenerFilterType(name)})
		}
	}
}

// mayHaveOldSpelling reports whether session settings can be from CRDs before 1.7. Later CRDs require cookie or header.
func mayHaveOldSpelling(s *gatewayv1.SessionPersistence) bool {
	return s != nil && s.Cookie == nil && s.Header == nil
}

// restoreSession converts sessionName and cookieConfig, which CRDs before 1.7 have, to cookie or header.
func restoreSession(s *gatewayv1.SessionPersistence, stored map[string]any) {
	if !mayHaveOldSpelling(s) {
		return
	}
	name, _, _ := unstructured.NestedString(stored, "sessionName")
	if ptr.Deref(s.Type, "") == gatewayv1.HeaderBasedSessionPersistence {
		s.Header = &gatewayv1.HeaderConfig{Name: gatewayv1.HeaderName(name)}
		return
	}
	lifetime, _, _ := unstructured.NestedString(stored, "cookieConfig", "lifetimeType")
	s.Cookie = &gatewayv1.CookieConfig{Name: new(gatewayv1.CookieName(name)), LifetimeType: new(gatewayv1.CookieLifetimeType(lifetime))}
}

// fieldOfItem returns the object at spec.LIST[index].FIELD, or nil if there is none.
func fieldOfItem(spec map[string]any, list string, index int, field string) map[string]any {
	items, _ := spec[list].([]any)
	if index >= len(items) {
		return nil
	}
	item, _ := items[index].(map[string]any)
	value, _ := item[field].(map[string]any)
	return value
}
