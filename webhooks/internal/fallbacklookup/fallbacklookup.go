// Package fallbacklookup looks for a model's fallback among user-written HTTPRoutes, such as a route to a provider.
// This avoids a false warning about a fallback that is not a ModelServing or VLLMService.
package fallbacklookup

import (
	"slices"
	"strings"

	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// IsUnknownFallback reports whether w is the warning that no model has the fallback's name. That warning should be
// dropped if HasFallback is true for some HTTPRoute.
func IsUnknownFallback(w validating.Warning) bool { return w.Rule == "fallback-unknown" }

// HasFallback reports whether a user-written HTTPRoute serves a model's fallback. The route must match the fallback's
// name exactly, be in the model's namespace, and cover the model's listener and host. The model must have a gatewayRef.
func HasFallback(r *gatewayv1.HTTPRoute, model route.Input) bool {
	// Skip a route that belongs to a model, because that model's spec is checked instead.
	if modelinfo.ControllerOf(r).IsModel() || r.Namespace != model.Owner.Namespace || !isOnHost(r, *model.Ref) {
		return false
	}
	name := route.HTTPRoute(model).Annotations[routerules.AnnotationFallback]
	matchesName := func(h gatewayv1.HTTPHeaderMatch) bool {
		isExact := ptr.Deref(h.Type, gatewayv1.HeaderMatchExact) == gatewayv1.HeaderMatchExact
		return isExact && strings.EqualFold(string(h.Name), modelrouting.Header) && h.Value == name
	}
	for _, rule := range r.Spec.Rules {
		for _, match := range rule.Matches {
			if slices.ContainsFunc(match.Headers, matchesName) {
				return true
			}
		}
	}
	return false
}

func isOnHost(r *gatewayv1.HTTPRoute, ref route.Ref) bool {
	isListener := func(p gatewayv1.ParentReference) bool {
		namespace := string(ptr.Deref(p.Namespace, gatewayv1.Namespace(r.Namespace)))
		isGateway := ptr.Deref(p.Kind, "Gateway") == "Gateway" && namespace == ref.Namespace && string(p.Name) == ref.Name
		return isGateway && (p.SectionName == nil || string(*p.SectionName) == ref.SectionName)
	}
	coversHost := func(host gatewayv1.Hostname) bool { return hostpattern.Covers(string(host), ref.Host) }
	return slices.ContainsFunc(r.Spec.ParentRefs, isListener) && (len(r.Spec.Hostnames) == 0 || slices.ContainsFunc(r.Spec.Hostnames, coversHost))
}
