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

// ModelHeader has the model of a request, in the lower case of an ir.Match.
const ModelHeader = "x-gateway-model-name"

// AllPaths matches every path.
var AllPaths = ir.Value{Kind: ir.Prefix, Value: "/"}

// addReach gives the Rules of an HTTPRoute what their clients may reach on model servers.
func (r *reader) addReach() {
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
	for i, x := range r.rules {
		var rules routerules.Rules
		if len(x.Backends) > 0 {
			rules.RemoveTransferParams, rules.Fallback = removes, r.route.Choice.Fallback
		}
		// A deleted model can lose its Service before its route. The rule then still shares the alias, so that the others answer.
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

// annotated reports whether an annotation of the route has the value on. The status names a value that is neither on nor off.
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

// referTo puts the rules in the place of the name of a policy, which is where released data planes read them.
func referTo(rules routerules.Rules) []ir.FilterRef {
	if rules == (routerules.Rules{}) {
		return nil
	}
	return []ir.FilterRef{{Name: routerules.Filter, Policy: rules.Encode(), Optional: true}}
}

// closeUnlistedPaths adds to the route of a gatewayRef with paths a 404 for all other paths, for each of its models. So these
// requests do not go to the default of the host, the models stay in its list, and the client learns the reason.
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

// ModelOf returns the model that a Route matches, or "".
func ModelOf(route *ir.Route) string {
	for _, h := range route.Match.Headers {
		if h.Name == ModelHeader {
			return h.Value.Value
		}
	}
	return ""
}
