package route

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	// modelHeader is the header in which a Gateway with body-based routing puts a request's model name.
	modelHeader = "X-Gateway-Model-Name"
	// These are the limits of an HTTPRoute in Gateway API 1.1.
	maxRules, matchesPerRule = 16, 8
)

func httpRouteRules(in Input) (rules []gatewayv1.HTTPRouteRule) {
	for matches := range slices.Chunk(httpRouteMatches(in.Models, in.paths), matchesPerRule) {
		rules = append(rules, gatewayv1.HTTPRouteRule{
			Matches:  matches,
			Filters:  corsFilters(in),
			Timeouts: in.Timeouts.DeepCopy(),
			BackendRefs: []gatewayv1.HTTPBackendRef{{
				Group:  ptr.To(gatewayv1.Group("")),
				Kind:   ptr.To(gatewayv1.Kind(kindService)),
				Name:   gatewayv1.ObjectName(names.Service(in.Owner.Name)),
				Port:   new(in.Backend.Port),
				Weight: ptr.To[int32](1),
			}},
		})
	}
	return rules
}

// httpRouteMatches returns a match for each combination of model and path. An empty models matches all models, and an
// empty paths matches all paths.
func httpRouteMatches(models, paths []string) (matches []gatewayv1.HTTPRouteMatch) {
	if len(paths) == 0 || slices.Contains(paths, routerules.AllPaths) {
		paths = []string{"/"}
	}
	for i := range max(1, len(models)) {
		for _, path := range paths {
			match := gatewayv1.HTTPRouteMatch{Path: &gatewayv1.HTTPPathMatch{Type: ptr.To(gatewayv1.PathMatchPathPrefix), Value: new(path)}}
			if len(models) > 0 {
				match.Headers = []gatewayv1.HTTPHeaderMatch{{Type: ptr.To(gatewayv1.HeaderMatchExact), Name: modelHeader, Value: models[i]}}
			}
			matches = append(matches, match)
		}
	}
	return matches
}

// setRouteRules sets the annotations that tell Gangway's own Gateway whether the operator paths are open and whether
// transfer parameters are removed. The HTTPRoute's matches cannot show whether the operator paths are open: a
// gatewayRef without paths also matches "/", although it closes them.
func setRouteRules(r *gatewayv1.HTTPRoute, in Input) {
	delete(r.Annotations, routerules.AnnotationOperatorPaths)
	delete(r.Annotations, routerules.AnnotationTransferParams)
	if slices.Contains(in.paths, routerules.AllPaths) {
		metav1.SetMetaDataAnnotation(&r.ObjectMeta, routerules.AnnotationOperatorPaths, routerules.Open)
	}
	if in.removeTransferParams {
		metav1.SetMetaDataAnnotation(&r.ObjectMeta, routerules.AnnotationTransferParams, routerules.Remove)
	}
}

// newTimeouts converts gatewayRef.timeouts to HTTPRoute timeouts. It returns nil if both values are empty.
func newTimeouts(request, backendRequest string) *gatewayv1.HTTPRouteTimeouts {
	if request == "" && backendRequest == "" {
		return nil
	}
	t := &gatewayv1.HTTPRouteTimeouts{}
	if request != "" {
		t.Request = new(gatewayv1.Duration(request))
	}
	if backendRequest != "" {
		t.BackendRequest = new(gatewayv1.Duration(backendRequest))
	}
	return t
}

// lacksTimeouts reports whether the gatewayRef sets timeouts but no rule of the stored HTTPRoute has any.
func lacksTimeouts(in Input) bool {
	return in.Timeouts != nil && !slices.ContainsFunc(in.HTTPRoute.Spec.Rules, func(r gatewayv1.HTTPRouteRule) bool { return r.Timeouts != nil })
}
