package translate

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/sessions"
)

// checkOnlyWithEnvoy checks that the status has a text if the Gateway runs Envoy, and only then.
func checkOnlyWithEnvoy(t *testing.T, r *input.Resources, want string) {
	t.Helper()
	translator := New(Options{ControllerName: controllerName})
	for _, envoy := range []bool{false, true} {
		if envoy {
			r.Parameters = withEnvoy
		}
		result := translator.Translate(r)
		if status := fmt.Sprint(result.Routes, result.Policies, result.InferencePools, result.Gateways[largeGateway]); strings.Contains(status, want) != envoy {
			t.Errorf("want %q only with Envoy; with Envoy %t the status is %s", want, envoy, status)
		}
	}
}

func TestStatusSaysWhatEnvoyCannotDo(t *testing.T) {
	for spec, want := range map[string]string{
		"loadBalancing: {type: PrefixAware}":                     "does not support spec.loadBalancing.type",
		"loadBalancing: {shortPromptsFirst: true}":               "does not support spec.loadBalancing.shortPromptsFirst",
		"timeouts: {firstToken: 1s}":                             "does not support spec.timeouts",
		"queue: {requestsPerServer: 1}":                          "does not support spec.queue",
		"loadBalancing: {type: Random, slowStart: {window: 1m}}": "does not support spec.loadBalancing.slowStart",
		"sessionPersistence: {absoluteTimeout: 1h}":              "does not support spec.sessionPersistence.absoluteTimeout",
		"keepAlive: {}":          "is accepted. spec.keepAlive has no effect",
		"sessionPersistence: {}": sessions.OnEnvoy,
	} {
		r, p := largeCluster(1, 1), &gangwayv1alpha1.BackendLBPolicy{Namespace: "demo"}
		if err := yaml.UnmarshalStrict([]byte(spec), &p.Spec); err != nil {
			t.Fatal(err)
		}
		p.Spec.TargetRefs, r.Policies = policyRefs("Service/service-0"), []metav1.Object{p}
		checkOnlyWithEnvoy(t, r, want)
	}
	checkOnlyWithEnvoy(t, largeCluster(1, 1), "gangway.dev/Envoy True")
	checkOnlyWithEnvoy(t, readResources(t, "testdata/cluster.yaml", "testdata/sessions-of-rules.in.yaml"), sessions.OnEnvoy)
	checkOnlyWithEnvoy(t, readResources(t, "testdata/cluster.yaml", "testdata/inferencepools-with-a-picker.in.yaml"), backends.FailOpenOnEnvoy)
}

func TestEnvoyGetsNoExpressionThatWouldBlockAllRoutes(t *testing.T) {
	r := largeCluster(2, 1)
	for i, expression := range []string{`/v1/models/[a-z0-9-]{1,63}`, `/\pL{1,500}`} {
		r.HTTPRoutes[i].Spec.Rules[0].Matches[0].Path = &gatewayv1.HTTPPathMatch{Type: new(gatewayv1.PathMatchRegularExpression), Value: &expression}
	}
	checkOnlyWithEnvoy(t, r, "too large for Envoy")
	if routes := servedRoutes(New(Options{ControllerName: controllerName}).Translate(r)); len(routes) != 2 || routes[0].Name != "demo/route-0/0/0" {
		t.Errorf("Envoy gets %d rules, want the two of the first route", len(routes))
	}
}

func TestEnvoyGetsOnlyTheUnicodeClassesOfRE2(t *testing.T) {
	r := largeCluster(1, 1)
	r.HTTPRoutes[0].Spec.Rules[0].Matches[0].Path = &gatewayv1.HTTPPathMatch{Type: new(gatewayv1.PathMatchRegularExpression), Value: new(`/\p{ASCII}+`)}
	checkOnlyWithEnvoy(t, r, `Envoy does not support the class \p{ASCII}`)
}

func TestServiceAndMethodAreCheckedAsOneExpression(t *testing.T) {
	matching := func(service, method string) *input.Resources {
		r := largeCluster(1, 1)
		match := &gatewayv1.GRPCMethodMatch{Type: new(gatewayv1.GRPCMethodMatchRegularExpression), Service: &service, Method: &method}
		r.GRPCRoutes = []*gatewayv1.GRPCRoute{{ObjectMeta: r.HTTPRoutes[0].ObjectMeta, Spec: gatewayv1.GRPCRouteSpec{
			CommonRouteSpec: r.HTTPRoutes[0].Spec.CommonRouteSpec, Rules: []gatewayv1.GRPCRouteRule{{Matches: []gatewayv1.GRPCRouteMatch{{Method: match}}}},
		}}}
		r.HTTPRoutes = nil
		return r
	}
	checkOnlyWithEnvoy(t, matching(`\pL{1,50}`, `\pL{1,50}`), "too large for Envoy")
	result := New(Options{ControllerName: controllerName}).Translate(matching(`\Qcom.example`, "Get"))
	if status := fmt.Sprint(result.Routes); !strings.Contains(status, "is not a valid RE2 regular expression") || len(servedRoutes(result)) > 0 {
		t.Errorf("%d rules are served, and the status is %s", len(servedRoutes(result)), status)
	}
}
