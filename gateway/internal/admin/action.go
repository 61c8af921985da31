package admin

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// condition is one part of a route match, such as the path or a header.
type condition struct {
	// name identifies the condition in the way that routing.Routes.Trace does. text describes it for the user.
	name, text string
}

func conditionsOf(m *ir.Match) []condition {
	describe := func(v ir.Value) string {
		return map[ir.MatchKind]string{ir.Exact: " = ", ir.Prefix: " prefix ", ir.Regex: " ~ "}[v.Kind] + v.Value
	}
	list := []condition{{":path", "path" + describe(m.Path)}}
	if m.Method != "" {
		list = append(list, condition{":method", "method " + m.Method})
	}
	for _, h := range m.Headers {
		name := http.CanonicalHeaderKey(h.Name)
		if name == "Host" {
			name = ":authority"
		}
		list = append(list, condition{name, "header " + h.Name + describe(shown(h).Value)})
	}
	for _, q := range m.Query {
		list = append(list, condition{"?" + q.Name, "query parameter " + q.Name + describe(shown(q).Value)})
	}
	return list
}

func describeFailed(m *ir.Match, name string) string {
	for _, c := range conditionsOf(m) {
		if c.name == name {
			return c.text
		}
	}
	return name
}

// describeAction fills in what the chosen route does with the request: reject, redirect, respond directly or forward.
func (e *explanation) describeAction(route *routing.Route, source *ir.Route) {
	r := e.request
	switch rules, _ := rulesOf(source); {
	case rules.Unlisted && source.Closed == "":
		e.Route.Conditions[0] = "a path that no rule matches"
		e.respond(http.StatusNotFound, "%s", rules.Refusal(r.Method, r.path))
	case route.Redirect != nil:
		e.respond(route.Redirect.Status, "redirect to %s", route.Redirect.Location(r.Request, r.URL.Scheme, r.path))
	case route.Response != nil:
		reason := cmp.Or(source.Closed, strings.TrimSpace(route.Response.Body))
		if object, _ := e.gateway.origin(source, r.host); reason == "" && object != nil {
			reason = cmp.Or(strings.Join(object.Problems, "; "), "the rule has no backend")
		}
		e.respond(route.Response.Status, "%s", cmp.Or(reason, http.StatusText(route.Response.Status)))
	default:
		e.forward(route.Forward, source)
		e.closePath(source, route.Forward.Path.Apply(r.path))
	}
}

func (e *explanation) forward(f *routing.Forward, source *ir.Route) {
	e.Filters = describeFilters(source)
	r := e.request
	operation := inference.Of(r.Method, f.Path.Apply(r.path))
	rules, hasPolicies := rulesOf(source)
	// Envoy does not choose servers by model name, and a request for a stored response must go to the one server that
	// has it.
	if !e.gateway.envoy && operation.ResponseID == "" {
		e.name = r.name(rules)
	}
	served, total := e.addBackends(source.Backends, &operation)
	e.addChoices(source, &operation)
	if slices.ContainsFunc(source.Backends, e.gateway.isModel) {
		e.Operation = describeOperation(&operation)
	}
	fallback := slices.IndexFunc(e.Backends, func(b adminapi.WeightedBackend) bool {
		provider := e.gateway.providers[b.Name]
		return b.Note == noteFallback && provider != nil && provider.Serves(r.Method, &operation)
	})
	e.respond(0, "forwarded as %s %s%s", r.Method, cmp.Or(f.Host, r.Host), f.Path.Apply(r.path))
	if rules.Alias != "" && !e.gateway.envoy {
		e.Result += fmt.Sprintf(" with the model %q for the alias %q", rules.Model, rules.Alias)
	}
	if hasPolicies {
		e.Result += " if the policies allow it"
	}
	switch {
	case served == total:
	case fallback >= 0:
		e.Result += "; the fallback " + e.Backends[fallback].Name + " replaces the backends without servers"
	case served == 0 && slices.ContainsFunc(e.Backends, func(b adminapi.WeightedBackend) bool { return len(b.Avoided) > 0 }):
		e.respond(http.StatusServiceUnavailable, "no backend has a server for the model %q", e.name.Model)
	case served == 0:
		e.respond(http.StatusServiceUnavailable, "no backend has a server")
	default:
		e.Result += fmt.Sprintf(", but %.3g%% of such requests fail", 100*float64(total-served)/float64(total))
	}
}

func (g *gateway) isModel(b ir.WeightedBackend) bool {
	return slices.ContainsFunc(g.snapshot.Backends, func(other ir.Backend) bool { return other.Name == b.Backend && other.Model })
}

func describeOperation(o *inference.Operation) string {
	text := "no known operation"
	if o.Known() {
		text = fmt.Sprintf("%s (%s)", o.Name, o.Dialect)
	}
	text += [...]string{inference.NoWork: ", uses no tokens", inference.Reads: ", counts input tokens", inference.Generates: ", counts input and output tokens"}[o.Work]
	if o.Repeatable {
		text += ", can be retried"
	}
	if o.MayHaveEffects {
		text += ", can be retried if it has no side effects"
	}
	return text
}

const noteFallback = "fallback"

// addBackends adds a rule's backends to the explanation. It returns the summed weight of the backends that can serve
// the request, and the total weight.
func (e *explanation) addBackends(backends []ir.WeightedBackend, operation *inference.Operation) (served, total uint32) {
	for _, b := range backends {
		backend := adminapi.WeightedBackend{Backend: e.gateway.backends[b.Backend], Weight: b.Weight}
		e.gateway.chooseByName(&backend, e.name)
		if b.Backend == "" {
			backend.Problems = []string{"the backendRef is not valid; see the route's ResolvedRefs condition"}
		}
		if b.Weight == 0 && strings.HasPrefix(b.Backend, "AIService/") {
			backend.Note = noteFallback
		}
		if backend.ScalesToZero && len(backend.Servers) == 0 {
			backend.Note = "the request is buffered while the model scales up from zero"
		}
		if b.Picker != nil {
			backend.Note = "the endpoint picker " + b.Picker.Backend + " selects the server"
		}
		serves := len(backend.Problems) == 0 || len(backend.Draining) > 0
		if backend.PrefillDecode != nil && len(backend.Servers) > 0 {
			backend.Note, serves = describeCalls(backend.PrefillDecode, operation)
		}
		if backend.RequestsPerServer > 0 && operation.Work != inference.NoWork {
			queue := "the request is queued while every server is running " + words.Count(backend.RequestsPerServer, "request")
			if backend.SlotsFollowEngines {
				queue = "the request is queued while every engine is at capacity"
			}
			backend.Note = strings.TrimPrefix(backend.Note+"; "+queue, "; ")
		}
		if total += b.Weight; serves {
			served += b.Weight
		}
		e.Backends = append(e.Backends, backend)
	}
	return served, total
}

func describeFilters(r *ir.Route) []string {
	var list []string
	add := func(format string, args ...any) { list = append(list, fmt.Sprintf(format, args...)) }
	if r.CORS != nil {
		add("CORS for %s; the proxy responds to preflight requests", enumerate(r.CORS.AllowOrigins))
	}
	if rules, _ := rulesOf(r); rules.RemoveTransferParams {
		add("removes transfer parameters, such as kv_transfer_params")
	}
	if r.RequestTimeout > 0 {
		add("timeout of %s", r.RequestTimeout)
	}
	if r.BackendTimeout > 0 {
		add("timeout of %s for each attempt", r.BackendTimeout)
	}
	if r.RequestHeaders != nil {
		add("changes the request headers %s", changedHeaders(r.RequestHeaders))
	}
	for _, m := range r.Mirrors {
		add("mirrors %d of %d requests to %s", m.Numerator, m.Denominator, m.Backend)
	}
	if r.Session != nil {
		add("session affinity by %s", r.Session.Name)
	}
	if r.Retry != nil {
		add("at most %d attempts", r.Retry.Attempts+1)
	}
	if r.ResponseHeaders != nil {
		add("changes the response headers %s", changedHeaders(r.ResponseHeaders))
	}
	return list
}

// changedHeaders lists the names of the changed headers. It omits the values, because they can be credentials.
func changedHeaders(c *ir.HeaderChanges) string {
	var names []string
	for _, h := range slices.Concat(c.Set, c.Add) {
		names = append(names, h.Name)
	}
	return enumerate(append(names, c.Remove...))
}
