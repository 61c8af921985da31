// Package fallbacklookup finds the fallback of a model among the HTTPRoutes that users have written, such as one to a provider.
package fallbacklookup

import (
	"slices"
	"strings"

	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// IsUnknownFallback reports whether a warning says that no model has the name of the fallback. It does not hold if HasFallback does.
func IsUnknownFallback(w validating.Warning) bool { return w.Rule == "fallback-unknown" }

// HasFallback reports whether an HTTPRoute matches exactly the name of a model's fallback, in its namespace and on its host.
// The model must have a gatewayRef.
func HasFallback(r *gatewayv1.HTTPRoute, model route.Input) bool {
	// For the route of a model, the spec of that model counts.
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
	coversHost := func(host gatewayv1.Hostname) bool { return route.HostCovers(string(host), ref.Host) }
	return slices.ContainsFunc(r.Spec.ParentRefs, isListener) && (len(r.Spec.Hostnames) == 0 || slices.ContainsFunc(r.Spec.Hostnames, coversHost))
}
