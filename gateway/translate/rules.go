package translate

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// ruleSet is what the rules of a route become, for each of its host names.
type ruleSet struct {
	routes []rankedRoute
	// backends are those of the routes, sorted by name.
	backends []backend
	// resolvedRefs is the condition ResolvedRefs.
	resolvedRefs metav1.Condition
	// invalid is the condition PartiallyInvalid if some rules are not valid, Accepted with status False if none is
	// valid, and nil if all are valid.
	invalid *metav1.Condition
	// ignored is the condition IgnoredFields, or empty.
	ignored []metav1.Condition
	envoy   onEnvoy
}

// rankedRoute is a Route with what decides its precedence.
type rankedRoute struct {
	*ir.Route
	created time.Time
	// object is NAMESPACE/NAME, index the position in this object.
	object string
	index  int
	// service is the length of the gRPC service in the Match.
	service int
	// source and rule say which policies apply.
	source *routeObject
	rule   int
	// hostDefault marks the paths of a gatewayRef without models, and unlisted the 404 for the paths that one does not list.
	hostDefault, unlisted bool
	// ofModel says that the manager has made the source for a gatewayRef.
	ofModel bool
}

// sortRoutes sorts by the precedence of the specification. Regular expressions, for which it has none, come between
// exact paths and prefixes: after the prefix / they would never apply.
func sortRoutes(routes []rankedRoute) {
	kinds := []ir.MatchKind{ir.Exact, ir.Regex, ir.Prefix}
	hasModels := slices.ContainsFunc(routes, func(r rankedRoute) bool { return modelOf(r.Route) != "" })
	slices.SortFunc(routes, func(a, b rankedRoute) int {
		return cmp.Or(
			cmp.Compare(b.service, a.service),
			cmp.Compare(slices.Index(kinds, a.Match.Path.Kind), slices.Index(kinds, b.Match.Path.Kind)),
			cmp.Compare(b.pathRank(hasModels), a.pathRank(hasModels)),
			cmp.Compare(min(1, len(b.Match.Method)), min(1, len(a.Match.Method))),
			cmp.Compare(len(b.Match.Headers), len(a.Match.Headers)),
			cmp.Compare(len(b.Match.Query), len(a.Match.Query)),
			cmp.Compare(b.listedLength(), a.listedLength()),
			a.created.Compare(b.created),
			cmp.Compare(a.object, b.object),
			cmp.Compare(a.index, b.index),
		)
	})
}

// rules translates the rules of a route.
//
// Requests for a rule that is not valid get status 500. They never fall through to another rule, which could lack a
// filter that this one has, for example for authentication. Only a match that is itself not valid has no effect.
//
// Not supported are the filters ExternalAuth and ExtensionRef, and in backendRefs also RequestRedirect and CORS.
func (b *builder) rules(route *routeObject) ruleSet {
	r := ruleReader{builder: b, route: route, backends: map[string]backend{}}
	if hasScope(route.UseDefaultGateways) {
		r.ignored.add(noDefaultGateways)
	}
	var invalid []string
	for i := range route.rules {
		before := len(r.invalid)
		r.rule(i)
		if len(r.invalid) > before {
			invalid = append(invalid, fmt.Sprint(i))
		}
	}
	r.addReach()

	set := ruleSet{routes: r.routes, envoy: r.envoy, ignored: r.ignored.conditions(route.GetGeneration()), resolvedRefs: metav1.Condition{
		Type:               string(gatewayv1.RouteConditionResolvedRefs),
		Status:             metav1.ConditionTrue,
		Reason:             string(gatewayv1.RouteReasonResolvedRefs),
		Message:            "All references are resolved",
		ObservedGeneration: route.GetGeneration(),
	}}
	for name := range r.used() {
		set.backends = append(set.backends, r.backends[name])
	}
	slices.SortFunc(set.backends, func(a, b backend) int { return cmp.Compare(a.Name, b.Name) })
	if len(r.unresolved) > 0 {
		set.resolvedRefs.Status = metav1.ConditionFalse
		set.resolvedRefs.Reason = string(r.unresolved[0].reason)
		set.resolvedRefs.Message = messages(r.unresolved)
	}
	if len(invalid) > 0 {
		set.invalid = &metav1.Condition{
			Type:               string(gatewayv1.RouteConditionAccepted),
			Status:             metav1.ConditionFalse,
			Reason:             string(r.invalid[0].reason),
			Message:            messages(r.invalid),
			ObservedGeneration: route.GetGeneration(),
		}
		if len(invalid) < len(route.rules) {
			set.invalid.Type, set.invalid.Status = string(gatewayv1.RouteConditionPartiallyInvalid), metav1.ConditionTrue
			// The specification demands this prefix.
			set.invalid.Message = "Dropped Rule " + strings.Join(invalid, ", ") + fmt.Sprintf(" (requests that match get status %d): ", r.statusInvalid()) + set.invalid.Message
		}
	}
	return set
}

// messages joins the messages of the first faults: the length of a condition is limited.
func messages(faults []fault) string {
	const most = 8
	var list []string
	for _, f := range faults[:min(most, len(faults))] {
		list = append(list, fmt.Sprintf("%.1000s", f.message))
	}
	if more := len(faults) - most; more > 0 {
		list = append(list, fmt.Sprintf("%d more", more))
	}
	return strings.Join(list, "; ")
}

// ruleReader collects the result of the rules of a route.
type ruleReader struct {
	*builder
	route    *routeObject
	routes   []rankedRoute
	backends map[string]backend
	// prefixes is true if all matches of the current rule have the path type PathPrefix.
	prefixes bool
	// unresolved are references, invalid are values of the rules.
	unresolved, invalid []fault
	ignored             ignoredFields
	envoy               onEnvoy
}

// used returns the names of the backends of the routes.
func (r *ruleReader) used() sets.Set[string] {
	result := sets.New[string]()
	for i := range r.routes {
		for _, x := range r.routes[i].Backends {
			result.Insert(x.Backend)
			if x.Picker != nil {
				result.Insert(x.Picker.Backend)
			}
		}
		for _, m := range r.routes[i].Mirrors {
			result.Insert(m.Backend)
		}
	}
	return result.Delete("")
}

func (r *ruleReader) unsupported(path *field.Path, format string, args ...any) {
	r.invalid = append(r.invalid, fault{gatewayv1.RouteReasonUnsupportedValue, path.String() + ": " + fmt.Sprintf(format, args...)})
}

func (r *ruleReader) incompatible(path *field.Path, message string) {
	r.invalid = append(r.invalid, fault{gatewayv1.RouteReasonIncompatibleFilters, path.String() + ": " + message})
}

// translateRule adds a Route for each match.
func translateRule[M any](
	r *ruleReader, path *field.Path, index int, rule *gatewayv1.HTTPRouteRule, matches []M, translate func(*field.Path, *M) (m ir.Match, service int),
) {
	if len(matches) == 0 {
		matches = make([]M, 1)
	}
	before, first := len(r.invalid), len(r.routes)
	r.prefixes = true
	for i := range matches {
		valid := len(r.invalid)
		match, service := translate(path.Child("matches").Index(i), &matches[i])
		if len(r.invalid) > valid {
			continue
		}
		r.prefixes = r.prefixes && match.Path.Kind == ir.Prefix
		object := nameOf(r.route).String()
		r.routes = append(r.routes, rankedRoute{
			Route:   &ir.Route{Name: fmt.Sprintf("%s/%d/%d", object, index, i), Match: match},
			created: r.route.GetCreationTimestamp().Time,
			object:  object,
			index:   len(r.routes),
			service: service,
			source:  r.route,
			rule:    index,
		})
	}
	action := r.action(path, index, rule)
	if len(r.invalid) > before {
		action = ir.Route{Status: r.statusInvalid()}
	}
	for i := first; i < len(r.routes); i++ {
		action.Name, action.Match = r.routes[i].Name, r.routes[i].Match
		*r.routes[i].Route = action
	}
	if action.CORS != nil {
		r.addPreflights(first)
	}
}

// statusInvalid is what the specification demands for references that are not valid. For gRPC it is UNAVAILABLE.
func (r *ruleReader) statusInvalid() int {
	if r.route.kind == kindGRPCRoute {
		return http.StatusServiceUnavailable
	}
	return http.StatusInternalServerError
}

// action returns what happens to the requests of a rule.
func (r *ruleReader) action(path *field.Path, index int, rule *gatewayv1.HTTPRouteRule) ir.Route {
	result := r.filters(path.Child("filters"), rule.Filters)
	if t := rule.Timeouts; t != nil {
		result.RequestTimeout = r.duration(path.Child("timeouts", "request"), t.Request)
		result.BackendTimeout = r.duration(path.Child("timeouts", "backendRequest"), t.BackendRequest)
	}
	if rule.Retry != nil {
		result.Retry = r.retry(path.Child("retry"), rule.Retry)
	}
	result.Session = r.ruleSession(path, index, rule.SessionPersistence)
	valid := false
	var reserves []ir.WeightedBackend
	for i := range rule.BackendRefs {
		ref, path := &rule.BackendRefs[i], path.Child("backendRefs").Index(i)
		own := r.filters(path.Child("filters"), ref.Filters)
		target := ir.WeightedBackend{
			Backend:         r.backendName(path, &ref.BackendObjectReference),
			Weight:          uint32(max(0, ptr.Deref(ref.Weight, 1))),
			RequestHeaders:  own.RequestHeaders,
			ResponseHeaders: own.ResponseHeaders,
		}
		if own.Status != 0 {
			target.Backend = ""
		}
		target.Picker = r.picker(r.backends[target.Backend])
		switch {
		case own.Redirect != nil:
			r.incompatible(path.Child("filters"), "RequestRedirect is not supported in backendRefs; use the filters of a rule without backendRefs")
		case own.CORS != nil:
			r.incompatible(path.Child("filters"), "CORS is not supported in backendRefs; use the filters of the rule")
		case own.Rewrite == nil && own.Mirrors == nil:
		case len(rule.BackendRefs) > 1:
			r.incompatible(path.Child("filters"), "URLRewrite and RequestMirror are supported only in the filters of the rule if it has several backendRefs")
		case own.Rewrite != nil && result.Rewrite != nil:
			r.incompatible(path.Child("filters"), "the rule has a URLRewrite filter already; use one of them")
		default:
			result.Rewrite = cmp.Or(own.Rewrite, result.Rewrite)
			result.Mirrors = append(result.Mirrors, own.Mirrors...)
		}
		if r.backends[target.Backend].reserve {
			reserves, valid = append(reserves, target), true
		} else if target.Weight > 0 || result.Session != nil {
			// A backend without weight keeps its sessions.
			result.Backends = append(result.Backends, target)
			valid = valid || target.Backend != "" && target.Weight > 0
		}
	}
	result.Backends = withReserves(result.Backends, reserves)
	if result.Status != 0 || result.Redirect == nil && !valid {
		return ir.Route{Status: r.statusInvalid()}
	}
	return result
}

// retry repeats a request once by default: each attempt costs a model server the same work.
func (r *ruleReader) retry(path *field.Path, retry *gatewayv1.HTTPRouteRetry) *ir.Retry {
	result := &ir.Retry{Attempts: ptr.Deref(retry.Attempts, 1), Backoff: r.duration(path.Child("backoff"), retry.Backoff)}
	for _, code := range retry.Codes {
		result.Statuses = append(result.Statuses, int(code))
	}
	return result
}

// backendName returns the name of an ir.Backend; empty if the reference is not valid.
func (r *ruleReader) backendName(path *field.Path, ref *gatewayv1.BackendObjectReference) string {
	x, err := r.backend(r.route.reference(), ref)
	if err != nil {
		r.unresolved = append(r.unresolved, fault{err.reason, path.String() + ": " + err.message})
		return ""
	}
	r.backends[x.Name] = x
	return x.Name
}

// duration returns 0 for no limit, which is also the default: a model may need any time for its answer.
func (r *ruleReader) duration(path *field.Path, d *gatewayv1.Duration) time.Duration {
	if d == nil {
		return 0
	}
	// The format of the specification is a subset of Go's.
	value, err := time.ParseDuration(string(*d))
	if err != nil || value < 0 {
		r.unsupported(path, "%q is not a duration; use a value such as 10s or 1h30m", *d)
	}
	return value
}
