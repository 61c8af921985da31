package admin

import (
	"cmp"
	"net/http"
	"path"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// With gatewayRef.weight and gatewayRef.fallback, a request can be served by a route other than the first match. This
// file explains those alternatives.

// candidate is a route rule that can serve a model name. It implements modelrouting.Rule.
type candidate struct {
	comparison
	rules     routerules.Rules
	readiness modelrouting.Readiness
}

func (c comparison) Object() string { return objectOf(c.compiled) }

func (c candidate) SharesName() bool { return c.rules.SharesAlias }

func (c comparison) namespace() string { return path.Dir(c.Object()) }

// candidatesFor returns the rules that can serve a model name, with the most likely rule first. It considers only rules
// in the same namespace as the rule in the from argument.
func (e *explanation) candidatesFor(routes *routing.Routes, from comparison, name string) (found []candidate) {
	r := e.request.Clone(e.request.Context())
	modelrouting.Select(r, name)
	isName := func(h ir.NamedValue) bool {
		return strings.EqualFold(h.Name, modelrouting.Header) && h.Kind == ir.Exact
	}
	for _, c := range e.compare(routes, r) {
		if c.failed == "" && c.namespace() == from.namespace() && slices.ContainsFunc(c.source.Match.Headers, isName) {
			rules, _ := rulesOf(c.source)
			found = append(found, candidate{c, rules, e.gateway.readiness(c.source, rules)})
		}
	}
	found = modelrouting.RulesForName(found)
	slices.SortStableFunc(found, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(b.readiness, a.readiness), cmp.Compare(b.rules.Weight, a.rules.Weight))
	})
	return slices.DeleteFunc(found, func(c candidate) bool {
		return c.compiled.Forward == nil || c.rules.Refusal(r.Method, e.request.path) != ""
	})
}

func (g *gateway) readiness(source *ir.Route, rules routerules.Rules) modelrouting.Readiness {
	readiness := modelrouting.Down
	if rules.Fallback != "" {
		readiness = modelrouting.FallsBack
	}
	for _, weighted := range source.Backends {
		buffersRequests := func(b ir.Backend) bool { return b.Name == weighted.Backend && b.ScaleToZero.HoldsRequests }
		switch b := g.backends[weighted.Backend]; {
		case len(b.Servers) > 0 && !slices.ContainsFunc(g.snapshot.Backends, buffersRequests):
			return modelrouting.Serving
		case b.ScalesToZero:
			readiness = modelrouting.ScaledToZero
		}
	}
	return readiness
}

// aliasMembers returns the rules among which a proxy Pod chooses if the first matching rule shares its alias with other
// models. Otherwise it returns nil.
func (e *explanation) aliasMembers(routes *routing.Routes, compared []comparison) []candidate {
	first := slices.IndexFunc(compared, func(c comparison) bool { return c.failed == "" })
	if first < 0 || e.gateway.envoy {
		return nil
	}
	rules, _ := rulesOf(compared[first].source)
	if !rules.SharesAlias {
		return nil
	}
	return e.candidatesFor(routes, compared[first], rules.Alias)
}

// addFallback adds the chosen rule's fallback model to the explanation, and corrects the result if the fallback would
// serve the request right now.
func (e *explanation) addFallback(routes *routing.Routes, chosen comparison) {
	rules, _ := rulesOf(chosen.source)
	operation := inference.Of(e.request.Method, e.request.path)
	runsModel := operation.Known() && operation.Work != inference.NoWork
	if rules.Fallback == "" || !runsModel || e.gateway.envoy || chosen.compiled.Forward == nil {
		return
	}
	all := slices.DeleteFunc(e.candidatesFor(routes, chosen, rules.Fallback), func(c candidate) bool { return c.Object() == chosen.Object() })
	e.Fallback = &adminapi.Fallback{Name: rules.Fallback, Routes: describeCandidates(all)}
	if e.Status == http.StatusServiceUnavailable && len(all) > 0 && all[0].readiness >= modelrouting.ScaledToZero {
		e.respond(0, "%s, so the request goes to the fallback %q", e.Result, rules.Fallback)
	}
}

// describeCandidates converts candidates, sorted with the most likely first, to their API form with traffic
// percentages. As in modelrouting.Choose, only the candidates with the best readiness get requests, and they get equal
// parts if none has a weight.
func describeCandidates(all []candidate) (list []adminapi.Candidate) {
	var readiest, weights float64
	for _, c := range all {
		if c.readiness == all[0].readiness {
			readiest, weights = readiest+1, weights+float64(c.rules.Weight)
		}
	}
	for _, c := range all {
		item := adminapi.Candidate{Route: c.Object(), Model: c.rules.Model, Note: c.note()}
		if c.rules.SharesAlias {
			item.Weight = new(c.rules.Weight)
		}
		switch {
		case c.readiness != all[0].readiness:
		case weights == 0:
			item.Percent = 100 / readiest
		default:
			item.Percent = 100 * float64(c.rules.Weight) / weights
		}
		list = append(list, item)
	}
	return list
}

func (c candidate) note() string {
	var notes []string
	switch c.readiness {
	case modelrouting.Down, modelrouting.FallsBack:
		notes = append(notes, "no server is ready")
	case modelrouting.ScaledToZero:
		notes = append(notes, "asleep")
	}
	for _, f := range c.source.Filters {
		if f.Name == tokenpolicy.AllowedClientsFilter {
			notes = append(notes, "only for the allowedClients of "+strings.Replace(f.Policy, "/", " ", 1))
		}
	}
	return strings.Join(notes, "; ")
}
