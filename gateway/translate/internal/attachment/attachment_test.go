package attachment

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backendservers"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
)

func TestOlderRoutesComeFirst(t *testing.T) {
	route, service := translatetest.Route, translatetest.Service
	for name, tc := range map[string]struct {
		limits Limits
		routes []string
		// want has the reason of each route, and its domains.
		want []string
	}{
		"HTTPRoutes share a host": {
			routes: []string{route("HTTPRoute", "a", "one", "hostnames: [x.example]"), route("HTTPRoute", "b", "one", "hostnames: [x.example]")},
			want:   []string{"Accepted [x.example]", "Accepted [x.example]"},
		},
		"a route that lost a conflict takes nothing from younger ones": {
			routes: []string{
				route("HTTPRoute", "a", "one", "hostnames: [x.example]"), route("GRPCRoute", "b", "one", `hostnames: ["*.example"]`),
				route("HTTPRoute", "c", "one", "hostnames: [y.example]"),
			},
			want: []string{"Accepted [x.example]", "Accepted [y.example]", "HostnameConflict"},
		},
		"one route gets the connections for a host": {
			routes: []string{route("TLSRoute", "a", "one", "hostnames: [x.example]"), route("TLSRoute", "b", "one", "hostnames: [x.example, y.example]")},
			want:   []string{"Accepted [x.example]", "Accepted [y.example]"},
		},
		"a backend counts once, and no route takes the place of one that was too large": {
			limits: Limits{Endpoints: 2},
			routes: []string{route("HTTPRoute", "a", "one"), route("HTTPRoute", "b", "two"), route("HTTPRoute", "c", "one"), route("HTTPRoute", "d", "other")},
			want:   []string{"Accepted [*]", "LimitExceeded", "Accepted [*]", "LimitExceeded"},
		},
		"two parentRefs to a listener count once": {
			limits: Limits{Routes: 1, RoutesPerListener: 1},
			routes: []string{translatetest.GatewayAPI("HTTPRoute", "a", "parentRefs: [{name: gateway}, {name: gateway, port: 80}]"), route("HTTPRoute", "b", "one")},
			want:   []string{"Accepted Accepted [*]", "LimitExceeded"},
		},
	} {
		c := objectindex.New()
		gateways, all := listeners.New(c, translatetest.Controller, 0), backends.New(c)
		a := New(Input{Cluster: c, Gateways: gateways, Servers: backendservers.New(c, all), Routes: routes.New(c, gateways, all, routes.Limits{}), Limits: tc.limits})
		objects := translatetest.Parse(t, append(tc.routes,
			translatetest.Gateway("name: http, port: 80, protocol: HTTP", "name: tls, port: 443, protocol: TLS, tls: {mode: Passthrough}"),
			service("one", "10.0.0.1"), service("two", "10.0.0.2", "10.0.0.3"), service("other", "10.0.0.4"))...)
		c.Update(objects)
		var got []string
		for _, name := range translatetest.RouteNames(objects) {
			var words []string
			for _, parent := range a.Routes.Get(name).Status {
				words = append(words, parent.Conditions[0].Reason)
			}
			for _, p := range a.Routes.Get(name).Bindings {
				words = append(words, fmt.Sprint(p.Domains))
			}
			got = append(got, strings.Join(words, " "))
		}
		if diff := cmp.Diff(tc.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
