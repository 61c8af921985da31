package route

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func TestEachRuleHasTheCORSFilter(t *testing.T) {
	models, origins := []string{"1", "2", "3", "4", "5", "6", "7", "8", "9"}, []string{"https://a.example.com"}
	ms, v := &workloadv1alpha1.ModelServing{}, &aiinfrav1alpha1.VLLMService{}
	ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Models: &models, CORS: &workloadv1alpha1.GatewayCORS{AllowOrigins: origins}}
	v.Spec.GatewayRef = &aiinfrav1alpha1.GatewayReference{Models: &models, CORS: &aiinfrav1alpha1.GatewayCORS{AllowOrigins: origins}}
	want := []gatewayv1.HTTPRouteFilter{{Type: gatewayv1.HTTPRouteFilterCORS, CORS: &gatewayv1.HTTPCORSFilter{
		AllowOrigins: []gatewayv1.CORSOrigin{"https://a.example.com"}, AllowMethods: []gatewayv1.HTTPMethodWithWildcard{"*"},
		AllowHeaders: []gatewayv1.HTTPHeaderName{"*"}, ExposeHeaders: []gatewayv1.HTTPHeaderName{"*"}, MaxAge: 5,
	}}}
	for _, in := range []Input{ForModelServing(ms), ForVLLMService(v)} {
		for _, rule := range HTTPRoute(in).Spec.Rules {
			if diff := cmp.Diff(want, rule.Filters); diff != "" {
				t.Errorf("%s: %s", in.Owner.Kind, diff)
			}
		}
	}
	f := corsFilters(Input{cors: &workloadv1alpha1.GatewayCORS{AllowOrigins: origins, AllowCredentials: true}})[0].CORS
	if !*f.AllowCredentials || !slices.Contains(f.ExposeHeaders, "Retry-After") {
		t.Errorf("with credentials, got %+v", f)
	}
}

func TestPagesCanReadWhoHasAnswered(t *testing.T) {
	for name, c := range map[string]struct {
		in       Input
		cors     workloadv1alpha1.GatewayCORS
		wantLast gatewayv1.HTTPHeaderName
	}{
		"neither field":      {Input{}, workloadv1alpha1.GatewayCORS{AllowCredentials: true}, "X-Ratelimit-Reset-Tokens"},
		"with credentials":   {Input{weight: new(int32(0))}, workloadv1alpha1.GatewayCORS{AllowCredentials: true}, "X-Gangway-Model"},
		"all headers":        {Input{fallback: "small"}, workloadv1alpha1.GatewayCORS{}, "*"},
		"a list":             {Input{fallback: "small"}, workloadv1alpha1.GatewayCORS{ExposeHeaders: []string{"A"}}, "X-Gangway-Model"},
		"a list that has it": {Input{fallback: "small"}, workloadv1alpha1.GatewayCORS{ExposeHeaders: []string{"x-gangway-model", "A"}}, "A"},
	} {
		c.in.cors = &c.cors
		if got := corsFilters(c.in)[0].CORS.ExposeHeaders; got[len(got)-1] != c.wantLast {
			t.Errorf("%s: exposes %v, want %s last", name, got, c.wantLast)
		}
	}
}

// Their API server refuses the whole HTTPRoute, with an error that names neither the field nor the way out.
func TestCRDsWithoutTheFilterAreReported(t *testing.T) {
	in := readyInput(func(in *Input) { in.cors = &workloadv1alpha1.GatewayCORS{AllowOrigins: []string{"*"}} })
	for route, want := range map[*gatewayv1.HTTPRoute]bool{nil: true, in.HTTPRoute: true, HTTPRoute(in): false} {
		in.HTTPRoute = route
		if c := Decide(in).Condition; strings.Contains(c.Message, "Gateway API 1.5") != want {
			t.Errorf("got %+v, want the hint: %t", c, want)
		}
	}
}
