package routes

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
	"github.com/gangway-serving/gangway/gateway/xds"
)

// TestRandomRoutes checks that no HTTPRoute causes a panic, that the result is always the same, and that data planes
// accept its values.
func TestRandomRoutes(t *testing.T) {
	objects := translatetest.Read(t, testdata+"services.yaml")
	seen := map[string]int{}
	for seed := range int64(1500) {
		route := translatetest.RandomRoute(seed)
		original := route.DeepCopy()
		objects.HTTPRoutes = []*gatewayv1.HTTPRoute{route}
		set, _ := readFirst(objects)
		again, _ := readFirst(objects)
		if diff := cmp.Diff(set, again); diff != "" {
			t.Errorf("the result differs for the same HTTPRoute:\n%s", diff)
		}
		if diff := cmp.Diff(original, route, cmpopts.EquateEmpty()); diff != "" {
			t.Errorf("the HTTPRoute is changed:\n%s", diff)
		}
		snapshot := &ir.Snapshot{Tables: []ir.RouteTable{{Name: "http", Hosts: []ir.Host{{Domain: "*"}}}}}
		for _, x := range set.Backends {
			snapshot.Backends = append(snapshot.Backends, x.Backend)
		}
		for i := range set.Rules {
			r := set.Rules[i].Route
			count(seen, r)
			snapshot.Tables[0].Hosts[0].Routes = append(snapshot.Tables[0].Hosts[0].Routes, r)
		}
		built, err := xds.Build(snapshot)
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		for name, err := range built.Invalid {
			t.Errorf("data planes reject route %s: %v", name, err)
		}
		for _, c := range conditionsOf(set) {
			if len(c.Message) > 32768 || c.Reason == "" {
				t.Errorf("not a valid condition: %v", c)
			}
		}
		if t.Failed() {
			t.Fatalf("seed %d", seed)
		}
	}
	for _, part := range []string{"redirect", "status", "backends", "rewrite", "mirrors", "headers"} {
		if seen[part] < 25 {
			t.Errorf("only %d of the random routes have %s", seen[part], part)
		}
	}
}

func count(seen map[string]int, r *ir.Route) {
	for part, has := range map[string]bool{
		"redirect": r.Redirect != nil, "status": r.Status != 0, "backends": len(r.Backends) > 0,
		"rewrite": r.Rewrite != nil, "mirrors": len(r.Mirrors) > 0, "headers": r.RequestHeaders != nil,
	} {
		if has {
			seen[part]++
		}
	}
}
