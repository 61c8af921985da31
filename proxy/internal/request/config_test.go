package request_test

import (
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Decoding allocates, so a lookup without allocations has not decoded anything.
func TestRouteRulesAreDecodedOncePerConfig(t *testing.T) {
	policy := routing.FilterRef{ID: "token-policy/TokenPolicy/team/keys"}
	alias, unlisted := routerules.Rules{Alias: "fast", Model: "meta/llama"}, routerules.Rules{Unlisted: true}
	config := &request.Config{}
	for name, c := range map[string]struct {
		filters []routing.FilterRef
		want    routerules.Rules
	}{
		"no filters":    {},
		"only a policy": {filters: []routing.FilterRef{policy}},
		"an alias":      {[]routing.FilterRef{policy, {ID: routerules.Filter + "/" + alias.Encode()}}, alias},
		"unlisted path": {[]routing.FilterRef{{ID: routerules.Filter + "/" + unlisted.Encode()}}, unlisted},
		"invalid JSON":  {filters: []routing.FilterRef{{ID: routerules.Filter + `/{"open":"/","weight":"x"}`}}},
	} {
		route := &routing.Route{Filters: c.filters}
		if got := *config.Rules(route); got != c.want {
			t.Errorf("%s: the rules are %+v, want %+v", name, got, c.want)
		}
		if allocations := testing.AllocsPerRun(100, func() { config.Rules(route) }); allocations > 0 {
			t.Errorf("%s: each later lookup allocates %v times, want 0", name, allocations)
		}
	}
}
