package translate

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/spec/owner"
	"github.com/gangway-serving/gangway/internal/wire/reach"
)

// modelHeader has the model of a request, in the lower case of an ir.Match.
const modelHeader = "x-gateway-model-name"

var allPaths = ir.Value{Kind: ir.Prefix, Value: "/"}

// addReach gives the Routes of an HTTPRoute what their clients may reach on model servers.
func (r *ruleReader) addReach() {
	if r.route.kind != kindHTTPRoute {
		return
	}
	opensAll := r.annotated(reach.AnnotationOperatorPaths, reach.Open, "Closed")
	removes := r.annotated(reach.AnnotationTransferParams, reach.Remove, "Forward")
	aliases, err := reach.ParseAliases(r.route.GetAnnotations()[reach.AnnotationAliases])
	if err != nil {
		r.ignored.add("metadata.annotations[%s] has no effect; %v", reach.AnnotationAliases, err)
	}
	ofModel := r.isRouteOfModel(r.route)
	for i, x := range r.routes {
		r.routes[i].ofModel = ofModel
		rules := reach.Rules{RemoveTransferParams: removes && len(x.Backends) > 0}
		if name := modelOf(x.Route); name != "" && aliases[name] != "" && len(x.Backends) > 0 {
			rules.Alias, rules.Model = name, aliases[name]
		}
		if opensAll {
			rules.Open = reach.AllPaths
		} else if r.reachesModel(x.Route) {
			rules.Open = inference.OperatorPath("", namedPath(x.Route))
		}
		x.Filters = referTo(rules)
	}
	if kind, _ := owner.Model(r.route); kind != "" {
		r.closeUnlistedPaths()
	}
}

// annotated reports whether an annotation of the route has the value on. The status names a value that is neither on nor off.
func (r *ruleReader) annotated(key, on, off string) bool {
	value := cmp.Or(r.route.GetAnnotations()[key], off)
	if !strings.EqualFold(value, on) && !strings.EqualFold(value, off) {
		r.ignored.add("metadata.annotations[%s] is %.100q, which has no effect; use %s or %s", key, value, on, off)
	}
	return strings.EqualFold(value, on)
}

func (r *ruleReader) reachesModel(route *ir.Route) bool {
	return slices.ContainsFunc(route.Backends, func(b ir.WeightedBackend) bool { return r.backends[b.Backend].Model }) ||
		slices.ContainsFunc(route.Mirrors, func(m ir.Mirror) bool { return r.backends[m.Backend].Model })
}

// namedPath returns the path of the server that a Route spells out, in its match or in its rewrite.
func namedPath(route *ir.Route) string {
	switch {
	case route.Rewrite != nil && route.Rewrite.Path != nil:
		return *cmp.Or(route.Rewrite.Path.Full, route.Rewrite.Path.Prefix)
	case route.Match.Path.Kind == ir.Regex:
		return ""
	default:
		return route.Match.Path.Value
	}
}

func referTo(rules reach.Rules) []ir.FilterRef {
	if rules == (reach.Rules{}) {
		return nil
	}
	return []ir.FilterRef{{Name: reach.Filter, Policy: rules.Encode(), Optional: true}}
}

// closeUnlistedPaths adds to the route of a gatewayRef with paths a 404 for all other paths, for each of its models. So these
// requests do not go to the default of the host, the models stay in its list, and the client learns the reason.
func (r *ruleReader) closeUnlistedPaths() {
	closed := sets.New[string]()
	for i, x := range r.routes {
		if x.Match.Path == allPaths {
			continue
		}
		model := modelOf(x.Route)
		r.routes[i].hostDefault = model == ""
		if !closed.Has(model) {
			closed.Insert(model)
			x.Route = &ir.Route{
				Name: x.Name, Match: ir.Match{Path: allPaths, Headers: x.Match.Headers},
				Status: http.StatusNotFound, CORS: x.CORS, Filters: referTo(reach.Rules{Unlisted: true}),
			}
			x.index, x.unlisted = len(r.routes), true
			r.routes = append(r.routes, x)
		}
	}
}

// modelOf returns the model that a Route matches, or "".
func modelOf(route *ir.Route) string {
	for _, h := range route.Match.Headers {
		if h.Name == modelHeader {
			return h.Value.Value
		}
	}
	return ""
}

// pathRank is the length of the path, by which a Route ranks. Beside models, the default of the host ranks as it does without
// paths: otherwise it would take the requests for those that have a shorter path.
func (r *rankedRoute) pathRank(hasModels bool) int {
	if r.hostDefault && hasModels {
		return len(allPaths.Value)
	}
	return len(r.Match.Path.Value)
}

// listedLength orders Routes of the same rank: the longer paths of a default come first, and the 404 for other paths last.
func (r *rankedRoute) listedLength() int {
	if r.unlisted {
		return 0
	}
	return len(r.Match.Path.Value)
}
