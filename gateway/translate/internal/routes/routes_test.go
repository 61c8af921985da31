package routes

import (
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backendservers"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const testdata = "../../testdata/rules/"

// readFirst translates the first of some routes.
func readFirst(objects *input.Resources) (*Route, *backendservers.Finder) {
	c := objectindex.New()
	all := backends.New(c)
	finder := backendservers.New(c, all)
	c.Update(objects)
	return Read(c, all, translatetest.RouteNames(objects)[0]), finder
}

// conditionsOf returns those that the status of a route gets because of its rules.
func conditionsOf(r *Route) []metav1.Condition {
	all := []metav1.Condition{report.ResolvedRefs(r.Unresolved, r.Generation)}
	if r.Invalid.Found() {
		all = append(all, report.False(gatewayv1.RouteConditionAccepted, r.Invalid, r.Generation))
	}
	if r.PartiallyInvalid.Found() {
		all = append(all, report.True(gatewayv1.RouteConditionPartiallyInvalid, r.PartiallyInvalid, r.Generation))
	}
	return all
}

// TestRules translates the route of each testdata/rules/*.in.yaml. The name of the file says what it shows.
func TestRules(t *testing.T) {
	files, err := filepath.Glob(testdata + "*.in.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no test cases: %v", err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(file, ".in.yaml")
		t.Run(filepath.Base(name), func(t *testing.T) {
			route, finder := readFirst(translatetest.Read(t, testdata+"services.yaml", file))
			var out struct {
				Routes     []*ir.Route        `json:"routes,omitempty"`
				Backends   []ir.Backend       `json:"backends,omitempty"`
				Endpoints  []ir.Endpoints     `json:"endpoints,omitempty"`
				Conditions []metav1.Condition `json:"conditions"`
			}
			for _, r := range route.Rules {
				out.Routes = append(out.Routes, r.Route)
			}
			for _, x := range route.Backends {
				out.Backends = append(out.Backends, x.Backend)
				if addresses := finder.Of(x.ID).Addresses; len(addresses) > 0 {
					out.Endpoints = append(out.Endpoints, ir.Endpoints{Backend: x.Name, Addresses: addresses})
				}
			}
			out.Conditions = conditionsOf(route)
			got, err := yaml.Marshal(out)
			if err != nil {
				t.Fatal(err)
			}
			gangwaytesting.Golden(t, name+".out.yaml", got)
		})
	}
}

func TestOnlyRoutesOfOurGatewaysAreRead(t *testing.T) {
	c := objectindex.New()
	all := New(c, listeners.New(c, translatetest.Controller, 0), backends.New(c), Limits{BackendsPerRule: 1})
	c.Update(translatetest.Parse(t, translatetest.Gateway("name: http, port: 80, protocol: HTTP"), translatetest.Service("a"),
		translatetest.Route("HTTPRoute", "ours", "a"),
		translatetest.GatewayAPI("HTTPRoute", "foreign", "parentRefs: [{name: other}], rules: [{}]"),
		translatetest.GatewayAPI("HTTPRoute", "large", "parentRefs: [{name: gateway}], rules: [{backendRefs: [{name: a, port: 80}, {name: b, port: 80}]}]")))
	get := func(name string) *Route { return all.Get(objectindex.NewRef(objectindex.HTTPRoute, "demo", name)) }
	if r := get("ours"); r == nil || len(r.Rules) != 1 || r.Rules[0].Section != "main" {
		t.Errorf("our route is %+v", r)
	}
	if r := get("foreign"); r != nil {
		t.Errorf("the route of another Gateway is %+v", r)
	}
	if r := get("large"); r.TooLarge != "spec.rules[0] has 2 backendRefs, but the limit is 1" || r.Rules != nil {
		t.Errorf("the route beyond a limit is %+v", r)
	}
}
