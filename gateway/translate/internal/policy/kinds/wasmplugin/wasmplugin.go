// Package wasmplugin translates a WasmPlugin into the filter that runs its module in the proxy Pods.
package wasmplugin

import (
	"k8s.io/apimachinery/pkg/types"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wasm/settings"
)

// Kind describes WasmPlugin to the translator.
var Kind = policy.Kind{Name: "WasmPlugin", Targets: policy.RouteTargets, WorksOnEnvoy: true, Translate: policy.Typed(translate)}

func translate(c *objectindex.Cluster, p *gangwayv1alpha1.WasmPlugin, gateway types.NamespacedName) policy.Result {
	result := policy.Result{IsAccessPolicy: !p.Spec.FailOpen}
	loaded := c.Plugins.Get(objectindex.NameOf(p))
	envoy, someHooks := c.RunsEnvoy(gateway), len(p.Spec.Hooks) > 0 && len(p.Spec.Hooks) < 3
	switch {
	case gateway.Name == "":
	case !policies.AllowsPlugins(gateway.Namespace, c.Parameter(gateway, policies.PluginNamespaces), p.Namespace):
		result.Invalid = report.Newf(policies.ReasonNotAllowed,
			"metadata.namespace: the Gateway does not run plugins from namespace %s; add the namespace to the Gateway's parameter %s", p.Namespace, policies.PluginNamespaces)
	case envoy && (someHooks || p.Spec.Sandbox != gangwayv1alpha1.WasmSandbox{}):
		result.Invalid = report.New(policy.ReasonUnsupportedProxy,
			"The Gateway runs Envoy, which cannot enforce spec.hooks and spec.sandbox; remove them, or set its parameter proxy to gangway")
	case loaded == nil:
		result.Invalid = report.New(policies.ReasonPending, "spec.wasm: the module has not been checked")
	default:
		result.Filters = []ir.Filter{policy.NewFilter(settings.Filter, loaded.Settings, loaded.Module)}
		result.Unresolved = report.New(loaded.Reason, loaded.Message)
		if !loaded.Kept || envoy && loaded.Module == nil {
			result.Invalid = result.Unresolved
		} else {
			result.Note = "Proxy Pods keep running their current plugin; see ResolvedRefs"
		}
	}
	return result
}
