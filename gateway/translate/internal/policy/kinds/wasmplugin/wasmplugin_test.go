package wasmplugin

import (
	"testing"

	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

func TestWasmPlugin(t *testing.T) {
	type spec = gangwayv1alpha1.WasmPluginSpec
	gateway := types.NamespacedName{Namespace: "gateways", Name: "llm"}
	valid, lost := policies.Plugin{Module: []byte("module")}, policies.Plugin{Reason: policies.ReasonModuleNotFound, Kept: true}
	for name, tc := range map[string]struct {
		namespaces, proxy string
		spec              spec
		loaded            policies.Plugin
		want              gatewayv1.PolicyConditionReason
	}{
		"another namespace":      {"teams", "", spec{}, valid, policies.ReasonNotAllowed},
		"an allowed namespace":   {"a, team", "", spec{}, valid, ""},
		"invalid":                {"*", "", spec{FailOpen: true}, policies.Plugin{Reason: policies.ReasonInvalidModule}, policies.ReasonInvalidModule},
		"a lost module":          {"*", "", spec{}, lost, ""},
		"a lost module on Envoy": {"*", "envoy", spec{}, lost, policies.ReasonModuleNotFound},
		"Envoy":                  {"*", "envoy", spec{}, valid, ""},
		"hooks on Envoy":         {"*", "envoy", spec{Hooks: []gangwayv1alpha1.WasmHook{"onRequest"}}, valid, policy.ReasonUnsupportedProxy},
	} {
		p := &gangwayv1alpha1.WasmPlugin{Namespace: "team", Name: "a", Spec: tc.spec}
		c := objectindex.New()
		c.Update(&input.Resources{
			Parameters: map[types.NamespacedName]map[string]string{gateway: {policies.PluginNamespaces: tc.namespaces, "proxy": tc.proxy}},
			Plugins:    map[types.NamespacedName]*policies.Plugin{objectindex.NameOf(p): &tc.loaded},
		})
		if got := translate(c, p, gateway); got.Invalid.Reason != string(tc.want) || got.IsAccessPolicy == tc.spec.FailOpen || tc.want == "" && len(got.Filters) != 1 {
			t.Errorf("%s: got %+v, want %q", name, got, tc.want)
		}
	}
}
