package simulation

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
)

// thriftyBudget is spent by the first charge for a paid model.
var thriftyBudget = spending.Limit{Per: spending.Day, Cost: spending.Money{Picos: 1e6}, AllowFreeModels: true, OnLimit: tokenpolicy.Reject}

// allowFreeModels makes some of the models and the provider free, and adds a client with thriftyBudget. One of them is
// always paid, so that the client can spend its budget.
func allowFreeModels(s *setup, random *rand.Rand) {
	var names []string
	for _, m := range s.models {
		if !m.IsStopped {
			names = append(names, m.name())
		}
	}
	if s.Fallback {
		names = append(names, providerName)
	}
	all := spending.Prices{}
	maps.Copy(all, s.Prices)
	all[retiredName] = spending.Price{} // Its requests always fall back.
	paid := pick(random, names...)
	for _, name := range names {
		if name != paid && !oneIn(random, 4) {
			all[name] = spending.Price{}
		} else if _, hasPrice := all[name]; !hasPrice {
			flat := spending.Money{Units: 5} // A price for cached tokens would make the proxy ask for running usage.
			all[name] = spending.Price{Input: flat, CachedInput: flat, Output: flat}
		}
	}
	s.Prices = all
	app := s.client("app")
	s.add(&client{Name: "thrifty", PerSecond: 0.4, KeepsFreeModels: true, Forms: app.Forms, Planes: app.Planes, Stream: app.Stream})
}

func (s *setup) isFree(name string) bool {
	price, isListed := s.Prices[name]
	return isListed && price == spending.Price{}
}

// onlyFreeModelsOutlastABudget checks each proxy Pod separately, because the simulated Pods do not share usage through
// Valkey.
func (ck *checker) onlyFreeModelsOutlastABudget() {
	isPaid := func(e *engine) bool {
		if e.isProvider {
			return !ck.isFree(providerName)
		}
		return !ck.isFree(e.model.name())
	}
	for r := range ck.requests {
		if !r.KeepsFreeModels {
			continue
		}
		hasFreeModel := slices.ContainsFunc(ck.modelsAt(r.target()), func(m *model) bool { return ck.isFree(m.name()) && (!m.SharesAlias || m.Weight > 0) })
		wasStopped := slices.ContainsFunc(ck.world.log.lines[r.number], func(line accesslog.Record) bool { return strings.Contains(line.Limit, "budget of") })
		var kind string
		switch {
		case slices.ContainsFunc(r.seenBy, isPaid) && ck.hasPaid(r, func(o *request) bool { return ck.chargedAt(o)+step < r.sent }):
			kind = "a paid model gets a request after the budget is spent"
		case wasStopped && hasFreeModel:
			kind = "a budget blocks a free model"
		case wasStopped && !ck.hasPaid(r, func(o *request) bool { return o.sent <= r.closed }):
			kind = "free models use up a budget"
		default:
			continue
		}
		ck.violate(violation{kind: kind, detail: fmt.Sprintf("%v asks for %v", r, r.target())}, r)
	}
}

// hasPaid reports whether any of the selected requests with the same client and proxy Pod as r had a cost.
func (ck *checker) hasPaid(r *request, counts func(*request) bool) bool {
	for o := range ck.requests {
		hasCost := func(line accesslog.Record) bool { return !ck.rowOf(o, line).Cost.IsZero() }
		if o.Name == r.Name && o.pod == r.pod && counts(o) && slices.ContainsFunc(ck.world.log.lines[o.number], hasCost) {
			return true
		}
	}
	return false
}
