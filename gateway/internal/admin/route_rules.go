package admin

import (
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

// rulesOf returns the rules that say which paths and models a route's clients may reach, and whether the route also has
// policy filters.
func rulesOf(r *ir.Route) (rules routerules.Rules, hasPolicies bool) {
	for _, ref := range r.Filters {
		if decoded, ok := routerules.Decode(ref.ID()); ok {
			rules = decoded
		} else {
			hasPolicies = true
		}
	}
	return rules, hasPolicies
}

// closePath corrects the result for a forwarded request if the proxy blocks its path on model servers.
func (e *explanation) closePath(source *ir.Route, path string) {
	rules, _ := rulesOf(source)
	reason := rules.Refusal(e.request.Method, path)
	if reason == "" {
		return
	}
	var closed, total uint32
	for _, b := range source.Backends {
		if total += b.Weight; e.gateway.isEngine(b.Backend) {
			closed += b.Weight
		}
	}
	switch {
	case closed == 0:
	case e.gateway.envoy:
		e.Result += "; Envoy does not block this operator path"
	case closed == total:
		e.respond(http.StatusNotFound, "%s", reason)
	default:
		e.Result += "; model backends respond with 404: " + reason
	}
}

func (g *gateway) isEngine(backend string) bool {
	isModel := func(b ir.Backend) bool { return b.Name == backend && b.Model }
	return !strings.HasPrefix(backend, "AIService/") && slices.ContainsFunc(g.snapshot.Backends, isModel)
}
