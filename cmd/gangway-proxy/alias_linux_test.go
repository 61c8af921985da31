package main

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

// withAlias makes the model of the chats an alias, with a route for each of the rules.
func withAlias(models ...routerules.Rules) func(*ir.Snapshot) {
	return func(s *ir.Snapshot) {
		host := &s.Tables[0].Hosts[0]
		original := host.Routes[0]
		for _, rules := range models {
			route := *original
			route.Name, rules.Alias = "ai/"+rules.Model+"/0/0", "llm"
			route.Match.Headers = []ir.NamedValue{{Name: "x-gateway-model-name", Value: ir.Value{Kind: ir.Exact, Value: rules.Alias}}}
			route.Filters = []ir.FilterRef{{Name: routerules.Filter, Policy: rules.Encode(), Optional: true}}
			host.Routes = append([]*ir.Route{&route}, host.Routes...)
		}
	}
}

var (
	plainAlias        = withAlias(routerules.Rules{Model: "old"})
	aliasWithFallback = withAlias(routerules.Rules{Model: "old", Fallback: "small"})
)

// BenchmarkSharedAlias compares the CPU time for an alias that two models share, and for one with a fallback, with that for a plain alias.
func BenchmarkSharedAlias(b *testing.B) {
	backend := httptest.NewServer(http.HandlerFunc(respondToWorkload))
	b.Cleanup(backend.Close)
	program := buildWithCheckout(b, baselineCommit(b))[1]
	for _, load := range workloads[:3] {
		for name, change := range map[string]func(*ir.Snapshot){
			"weight":   withAlias(routerules.Rules{Model: "old", SharesAlias: true, Weight: 90}, routerules.Rules{Model: "new", SharesAlias: true, Weight: 10}),
			"fallback": aliasWithFallback,
		} {
			b.Run(load.name+"/"+name, func(b *testing.B) {
				changes := [2]func(*ir.Snapshot){plainAlias, change}
				load.comparePairs(b, name+"/plain", func(side int) *contender {
					return startGangway(b, name, program, backend.Listener.Addr(), changes[side])
				})
			})
		}
	}
}
