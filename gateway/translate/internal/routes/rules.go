package routes

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/gateway/translate/internal/sessions"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// reader translates the rules of one route, and collects the backends and problems that it finds.
type reader struct {
	backends *backends.Backends
	object   metav1.Object
	route    *Route

	rules []Rule
	// resolved contains the backends of all valid references.
	resolved []*backends.Backend
	// prefixes is true if all matches of the current rule have the path type PathPrefix.
	prefixes bool
	// unresolved contains the problems with references, and invalid contains the problems with other values in the
	// rules.
	unresolved, invalid []report.Problem
	ignored             report.Ignored
	envoy               OnEnvoy
}

// read translates the rules of a route.
//
// Requests that match an invalid rule get status 500, or 503 for gRPC. They never fall through to another rule, which
// could lack one of this rule's filters, such as authentication. Only a match that is itself invalid has no effect.
//
// The ExternalAuth and ExtensionRef filters are not supported. In backendRefs, RequestRedirect and CORS are not
// supported either.
func (r *reader) read() Content {
	if r.route.UsesDefaultGateways {
		r.ignored.Add(NoDefaultGateways)
	}
	var dropped []string
	for i := range r.route.RuleNames {
		before := len(r.invalid)
		r.rule(i)
		if len(r.invalid) > before {
			dropped = append(dropped, strconv.Itoa(i))
		}
	}
	r.addRouteRules()

	content := Content{Rules: r.rules, Backends: r.usedBackends(), Unresolved: report.Join(r.unresolved), Ignored: r.ignored, Envoy: r.envoy}
	if invalid := report.Join(r.invalid); len(dropped) == len(r.route.RuleNames) {
		content.Invalid = invalid
	} else if len(dropped) > 0 {
		// The specification requires the message to start with "Dropped Rule".
		content.PartiallyInvalid = invalid.At(fmt.Sprintf("Dropped Rule %s (matching requests fail with status %d)", strings.Join(dropped, ", "), r.statusInvalid()))
	}
	return content
}

// usedBackends returns the backends that the translated rules use, sorted by name. It omits the backends of invalid
// rules, and backends that get no requests.
func (r *reader) usedBackends() (used []*backends.Backend) {
	use := func(name string) {
		if name != "" && named(used, name) == nil {
			used = append(used, named(r.resolved, name))
		}
	}
	for _, rule := range r.rules {
		for _, b := range rule.Backends {
			use(b.Backend)
			if b.Picker != nil {
				use(b.Picker.Backend)
			}
		}
		for _, m := range rule.Mirrors {
			use(m.Backend)
		}
	}
	slices.SortFunc(used, func(a, b *backends.Backend) int { return cmp.Compare(a.Name, b.Name) })
	return used
}

func (r *reader) unsupported(path *field.Path, format string, args ...any) {
	r.invalid = append(r.invalid, report.Newf(gatewayv1.RouteReasonUnsupportedValue, format, args...).At(path.String()))
}

func (r *reader) incompatible(path *field.Path, message string) {
	r.invalid = append(r.invalid, report.New(gatewayv1.RouteReasonIncompatibleFilters, message).At(path.String()))
}

// translateRule adds a Rule for each match in one rule of the spec. translate converts a match of the route's kind.
func translateRule[M any](
	r *reader, path *field.Path, index int, rule *gatewayv1.HTTPRouteRule, matches []M, translate func(*field.Path, *M) (m ir.Match, service int),
) {
	if len(matches) == 0 {
		matches = make([]M, 1)
	}
	before, first := len(r.invalid), len(r.rules)
	r.prefixes = true
	for i := range matches {
		valid := len(r.invalid)
		match, service := translate(path.Child("matches").Index(i), &matches[i])
		if len(r.invalid) > valid {
			continue
		}
		r.prefixes = r.prefixes && match.Path.Kind == ir.Prefix
		r.rules = append(r.rules, Rule{
			Route:   &ir.Route{Name: r.route.Path + "/" + strconv.Itoa(index) + "/" + strconv.Itoa(i), Match: match},
			Section: r.route.RuleNames[index], Index: len(r.rules), ServiceLength: service,
		})
	}
	action := r.action(path, index, rule)
	if len(r.invalid) > before {
		action = ir.Route{Status: r.statusInvalid()}
	}
	for i := first; i < len(r.rules); i++ {
		action.Name, action.Match = r.rules[i].Name, r.rules[i].Match
		*r.rules[i].Route = action
	}
	if action.CORS != nil {
		r.addPreflights(first)
	}
}

// statusInvalid returns the response status that the specification requires for invalid references: 500, or 503 for a
// GRPCRoute, which gRPC clients see as UNAVAILABLE.
func (r *reader) statusInvalid() int {
	if r.route.Kind == objectindex.GRPCRoute {
		return http.StatusServiceUnavailable
	}
	return http.StatusInternalServerError
}

// action returns an ir.Route, without a name or match, that specifies how a rule's requests are handled.
func (r *reader) action(path *field.Path, index int, rule *gatewayv1.HTTPRouteRule) ir.Route {
	result := r.filters(path, rule.Filters)
	if t := rule.Timeouts; t != nil {
		result.RequestTimeout = r.duration(path.Child("timeouts", "request"), t.Request)
		result.BackendTimeout = r.duration(path.Child("timeouts", "backendRequest"), t.BackendRequest)
	}
	if rule.Retry != nil {
		result.Retry = r.retry(path.Child("retry"), rule.Retry)
	}
	result.Session = r.session(path, index, rule.SessionPersistence)
	r.addBackends(&result, path, rule.BackendRefs)
	getsRequests := func(b ir.WeightedBackend) bool { return b.Backend != "" && b.Weight > 0 || r.isFallback(b) }
	if result.Status != 0 || result.Redirect == nil && !slices.ContainsFunc(result.Backends, getsRequests) {
		return ir.Route{Status: r.statusInvalid()}
	}
	return result
}

// addBackends adds a rule's backendRefs to its action. AIServices that serve only as fallbacks come last.
func (r *reader) addBackends(action *ir.Route, rulePath *field.Path, refs []gatewayv1.HTTPBackendRef) {
	var fallbacks []ir.WeightedBackend
	for i := range refs {
		ref, path := &refs[i], rulePath.Child("backendRefs").Index(i)
		own := r.filters(path, ref.Filters)
		target := ir.WeightedBackend{Weight: uint32(max(0, ptr.Deref(ref.Weight, 1))), RequestHeaders: own.RequestHeaders, ResponseHeaders: own.ResponseHeaders}
		if b := r.backend(path, &ref.BackendObjectReference); b != nil && own.Status == 0 {
			target.Backend = b.Name
			if b.Picker != nil {
				target.Picker, r.resolved = &ir.Picker{Backend: b.Picker.Name, FailOpen: b.FailsOpen}, append(r.resolved, b.Picker)
			}
		}
		switch {
		case own.Redirect != nil:
			r.incompatible(path.Child("filters"), "RequestRedirect is not supported in backendRefs; use the filters of a rule without backendRefs")
		case own.CORS != nil:
			r.incompatible(path.Child("filters"), "CORS is not supported in backendRefs; use the filters of the rule")
		case own.Rewrite == nil && own.Mirrors == nil:
		case len(refs) > 1:
			r.incompatible(path.Child("filters"), "URLRewrite and RequestMirror are supported only in the filters of the rule if it has several backendRefs")
		case own.Rewrite != nil && action.Rewrite != nil:
			r.incompatible(path.Child("filters"), "the rule already has a URLRewrite filter; use only one")
		default:
			action.Rewrite = cmp.Or(own.Rewrite, action.Rewrite)
			action.Mirrors = append(action.Mirrors, own.Mirrors...)
		}
		if r.isFallback(target) {
			fallbacks = append(fallbacks, target)
		} else if target.Weight > 0 || action.Session != nil {
			// A backend with weight 0 still serves its existing sessions.
			action.Backends = append(action.Backends, target)
		}
	}
	for _, fallback := range fallbacks {
		// If no other backend has a weight, the first fallback gets the requests.
		fallback.Weight = 1
		if slices.ContainsFunc(action.Backends, func(b ir.WeightedBackend) bool { return b.Weight > 0 }) {
			fallback.Weight = 0
		}
		action.Backends = append(action.Backends, fallback)
	}
}

func (r *reader) isFallback(target ir.WeightedBackend) bool {
	b := named(r.resolved, target.Backend)
	return b != nil && b.IsFallback
}

// retry translates a rule's retry settings. The default is a single retry, because every attempt costs a model server
// the full amount of work.
func (r *reader) retry(path *field.Path, retry *gatewayv1.HTTPRouteRetry) *ir.Retry {
	result := &ir.Retry{Attempts: ptr.Deref(retry.Attempts, 1), Backoff: r.duration(path.Child("backoff"), retry.Backoff)}
	for _, code := range retry.Codes {
		result.Statuses = append(result.Statuses, int(code))
	}
	return result
}

// backend resolves a backend reference. If the reference is invalid, it records the problem and returns nil.
func (r *reader) backend(path *field.Path, ref *gatewayv1.BackendObjectReference) *backends.Backend {
	resolve := r.backends.Resolve
	if r.route.IsOfModel {
		resolve = r.backends.ResolveOwn
	}
	b, problem := resolve(r.route.Ref, ref)
	if problem.Found() {
		r.unresolved = append(r.unresolved, problem.At(path.String()))
		return nil
	}
	r.resolved = append(r.resolved, b)
	return b
}

// session returns a rule's session settings. It returns nil if sessionPersistence is unset or invalid, and the rule is
// then served without sessions.
func (r *reader) session(path *field.Path, index int, spec *gatewayv1.SessionPersistence) *balancing.Session {
	if spec == nil {
		return nil
	}
	s, err := sessions.OfRoute(spec, r.object.GetUID(), r.route.Path+"/"+cmp.Or(r.route.RuleNames[index], strconv.Itoa(index)))
	if err != nil {
		r.ignored.Add("%s.%s", path.Child("sessionPersistence"), err)
		return nil
	}
	r.envoy.HasSessions = true
	return &s
}

// duration parses an optional duration. It returns 0, which means no limit, if the duration is unset, because a model's
// response can take arbitrarily long.
func (r *reader) duration(path *field.Path, d *gatewayv1.Duration) time.Duration {
	if d == nil {
		return 0
	}
	// The specification's duration format is a subset of Go's.
	value, err := time.ParseDuration(string(*d))
	if err != nil || value < 0 {
		r.unsupported(path, "%q is not a duration; use a value such as 10s or 1h30m", *d)
	}
	return value
}
