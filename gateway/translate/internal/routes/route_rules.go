package routes

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

// ModelHeader is the header that contains a request's model name. It is in lower case, like all header names in an
// ir.Match.
const ModelHeader = "x-gateway-model-name"

// AllPaths is the path match that matches every path.
var AllPaths = ir.Value{Kind: ir.Prefix, Value: "/"}

// addRouteRules attaches routerules.Rules to each rule of an HTTPRoute. The Rules tell the proxy which operator paths
// (endpoints that control or inspect an engine) clients may reach. They also say whether to remove the request fields
// that make an engine connect to another engine, and how to handle aliases, parameters, traffic weights and
// the fallback.
func (r *reader) addRouteRules() {
	if r.route.Kind != objectindex.HTTPRoute {
		return
	}
	opensAll := r.annotated(routerules.AnnotationOperatorPaths, routerules.Open, "Closed")
	removes := r.annotated(routerules.AnnotationTransferParams, routerules.Remove, "Forward")
	aliases, err := routerules.ParseAliases(r.object.GetAnnotations()[routerules.AnnotationAliases])
	if err != nil {
		r.ignored.Add("metadata.annotations[%s] has no effect; %v", routerules.AnnotationAliases, err)
	}
	r.route.Choice = r.readChoice()
	r.envoy.HasChoice = r.route.Choice != Choice{}
	parameters := r.readParameters()
	for i, x := range r.rules {
		var rules routerules.Rules
		if len(x.Backends) > 0 {
			rules.RemoveTransferParams, rules.Fallback = removes, r.route.Choice.Fallback
			rules.Parameters = parameters.For(ModelOf(x.Route)).String()
		}
		// A deleted model can lose its Service before its route. Its rule then stays a member of the alias, so that the
		// other members serve the requests.
		if name := ModelOf(x.Route); name != "" && aliases[name] != "" && (len(x.Backends) > 0 || r.route.Choice.HasWeight) {
			rules.Alias, rules.Model = name, aliases[name]
			rules.SharesAlias, rules.Weight = r.route.Choice.HasWeight, r.route.Choice.Weight
		}
		r.rules[i].SharesAlias = rules.SharesAlias
		if opensAll {
			rules.Open = routerules.AllPaths
		} else if r.reachesModel(x.Route) {
			rules.Open = inference.OperatorPath("", namedPath(x.Route))
		}
		x.Filters = referTo(rules)
	}
	if modelinfo.ControllerOf(r.object).IsModel() {
		r.closeUnlistedPaths()
	}
}

// annotated reports whether an annotation of the route equals the argument on, ignoring case. If the annotation is set
// and equals neither argument, the route's status reports it.
func (r *reader) annotated(key, on, off string) bool {
	value := cmp.Or(r.object.GetAnnotations()[key], off)
	if !strings.EqualFold(value, on) && !strings.EqualFold(value, off) {
		r.ignored.Add("metadata.annotations[%s] is %.100q, which has no effect; use %s or %s", key, value, on, off)
	}
	return strings.EqualFold(value, on)
}

func (r *reader) reachesModel(route *ir.Route) bool {
	isModel := func(name string) bool {
		b := named(r.resolved, name)
		return b != nil && b.Model
	}
	return slices.ContainsFunc(route.Backends, func(b ir.WeightedBackend) bool { return isModel(b.Backend) }) ||
		slices.ContainsFunc(route.Mirrors, func(m ir.Mirror) bool { return isModel(m.Backend) })
}

// namedPath returns the server path that a Route names explicitly, in its rewrite or else in its match. It returns ""
// for a regular expression match without a path rewrite.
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

// referTo returns a filter reference that carries the encoded rules in its Policy field, which is where the proxy
// reads them.
func referTo(rules routerules.Rules) []ir.FilterRef {
	if rules == (routerules.Rules{}) {
		return nil
	}
	return []ir.FilterRef{{Name: routerules.Filter, Policy: rules.Encode(), Optional: true}}
}

// closeUnlistedPaths applies to the route of a gatewayRef that lists paths. For each model name in the route, it adds a
// rule that returns 404 for all other paths. This keeps such requests from going to the host's default, keeps the
// models in the host's model list, and tells the client the reason.
func (r *reader) closeUnlistedPaths() {
	closed := sets.New[string]()
	for i, x := range r.rules {
		if x.Match.Path == AllPaths {
			continue
		}
		model := ModelOf(x.Route)
		r.rules[i].IsHostDefault = model == ""
		if !closed.Has(model) {
			closed.Insert(model)
			x.Route = &ir.Route{
				Name: x.Name, Match: ir.Match{Path: AllPaths, Headers: x.Match.Headers},
				Status: http.StatusNotFound, CORS: x.CORS, Filters: referTo(routerules.Rules{Unlisted: true}),
			}
			x.Index, x.IsUnlisted, x.SharesAlias = len(r.rules), true, false
			r.rules = append(r.rules, x)
		}
	}
}

// ModelOf returns the model name that a Route matches in ModelHeader, or "".
func ModelOf(route *ir.Route) string {
	for _, h := range route.Match.Headers {
		if h.Name == ModelHeader {
			return h.Value.Value
		}
	}
	return ""
}
