package hosts

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

func TestAnnotationsBecomeRulesOnlyOnTheRouteOfAModel(t *testing.T) {
	plain := []routerules.Rules{{}, {Alias: "chat", Model: "a"}}
	for name, c := range map[string]struct {
		route   sample
		want    []routerules.Rules
		ignored string
	}{
		"both": {
			sample{weight: "90", fallback: "small", path: "/v1"},
			[]routerules.Rules{{Fallback: "small"}, {Alias: "chat", Model: "a", SharesAlias: true, Weight: 90, Fallback: "small"}, {Unlisted: true}, {Unlisted: true}},
			"",
		},
		"a deleted model":   {sample{weight: "0", lacksModel: true}, []routerules.Rules{{}, {Alias: "chat", Model: "a", SharesAlias: true}}, ""},
		"neither":           {sample{}, plain, ""},
		"no number":         {sample{weight: "10%"}, plain, `is "10%", which has no effect; set gatewayRef.weight to a whole number from 0 to 1000000`},
		"negative":          {sample{weight: "-1"}, plain, "from 0 to"},
		"too heavy":         {sample{weight: "1000001"}, plain, "from 0 to"},
		"too long":          {sample{fallback: strings.Repeat("x", 257)}, plain, "at most 256"},
		"a user's weight":   {sample{weight: "1", backends: "web"}, plain, "remove it, and set gatewayRef.weight"},
		"a user's fallback": {sample{fallback: "b", backends: "web"}, plain, "remove it, and set gatewayRef.fallback"},
	} {
		c.route.name, c.route.names = "a", "a chat"
		b := newBed(objectsOf(t, c.route))
		var got []routerules.Rules
		for _, host := range b.hosts() {
			for _, r := range host.Routes {
				var rules routerules.Rules
				for _, ref := range r.Filters {
					rules, _ = routerules.Decode(ref.ID())
				}
				got = append(got, rules)
			}
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
		wantPart(t, name, b.condition("a", 0, conditions.IgnoredFields), c.ignored)
	}
}

func TestTheHeaviestSharerComesFirst(t *testing.T) {
	light, heavy, user := sample{name: "light", weight: "1"}, sample{name: "heavy", weight: "9"}, sample{name: "user", backends: "web"}
	narrow := sample{name: "narrow", weight: "0", path: "/v1"}
	for name, c := range map[string]struct {
		routes []sample
		want   string
	}{
		"by weight":             {[]sample{light, heavy}, "heavy light"},
		"equal weights by age":  {[]sample{light, {name: "a", weight: "1"}}, "light a"},
		"an older user":         {[]sample{user, light, heavy}, "user heavy light"},
		"a user between":        {[]sample{light, user, heavy}, "heavy user light"},
		"a longer path":         {[]sample{heavy, narrow}, "heavy narrow"},
		"a user's other paths":  {[]sample{narrow, user, light, heavy}, "narrow user heavy light"},
		"another namespace":     {[]sample{light, {name: "foreign", namespace: "other", weight: "9"}}, "light foreign"},
		"no weight":             {[]sample{{name: "plain"}, heavy}, "plain heavy"},
		"a Service that's gone": {[]sample{{name: "gone", weight: "9", lacksModel: true, lacksService: true}, light}, "light gone"},
		"a wider host":          {[]sample{light, {name: "wide", weight: "9", host: "*.ai.test"}}, "wide light"},
	} {
		for i := range c.routes {
			c.routes[i].names = "chat"
		}
		hosts := newBed(objectsOf(t, c.routes...)).hosts()
		var got []string
		for _, r := range hosts[len(hosts)-1].Routes {
			if isUnlisted := r.Status == 404; !isUnlisted {
				got = append(got, strings.Split(r.Name, "/")[1])
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: the order is %v, want %s", name, got, c.want)
		}
	}
}

func TestSharersAreShadowedOnlyTogether(t *testing.T) {
	a, b := sample{name: "a", names: "chat", weight: "1"}, sample{name: "b", names: "chat", weight: "9"}
	user, deleted := sample{name: "user", names: "chat", backends: "web"}, sample{name: "deleted", names: "chat", weight: "1", lacksModel: true}
	for _, c := range []struct {
		routes []sample
		want   string
	}{
		{[]sample{a, b}, ""},
		{[]sample{a, user, b}, "user"},
		{[]sample{user, a, b}, "a b"},
		{[]sample{deleted, a}, ""},
		{[]sample{a, deleted}, ""},
	} {
		translated := newBed(objectsOf(t, c.routes...))
		var got []string
		for _, r := range c.routes {
			if translated.condition(r.name, 0, conditions.Shadowed) != "" {
				got = append(got, r.name)
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("of %v, these are shadowed: %v, want %q", c.routes, got, c.want)
		}
	}
}
