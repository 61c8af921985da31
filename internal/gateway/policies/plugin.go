package policies

import (
	"slices"
	"strings"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wasm/settings"
)

// PluginNamespaces is the name of the Gateway parameter that lists the other namespaces whose WasmPlugins the Gateway
// runs.
const PluginNamespaces = "wasmPluginNamespaces"

// These are the reasons for a WasmPlugin's conditions.
const (
	ReasonPending          gatewayv1.PolicyConditionReason = "Pending"
	ReasonNotAllowed       gatewayv1.PolicyConditionReason = "NotAllowed"
	ReasonModuleNotFound   gatewayv1.PolicyConditionReason = "ModuleNotFound"
	ReasonChecksumMismatch gatewayv1.PolicyConditionReason = "ChecksumMismatch"
	ReasonInvalidModule    gatewayv1.PolicyConditionReason = "InvalidModule"
)

// Plugin is the result of fetching and verifying a WasmPlugin's module. It is immutable.
type Plugin struct {
	Settings settings.Plugin
	Module   []byte
	// Reason and Message explain why the WasmPlugin's current spec is not in force. They are empty if it is in force.
	Reason  gatewayv1.PolicyConditionReason
	Message string
	// Kept is true if proxy Pods keep running their previous version of the plugin while the current spec is not in
	// force.
	Kept bool
}

// AllowsPlugins reports whether a Gateway runs the WasmPlugins of a namespace. parameter is the value of the Gateway's
// PluginNamespaces parameter.
func AllowsPlugins(gatewayNamespace, parameter, namespace string) bool {
	allowed := strings.Fields(strings.ReplaceAll(parameter, ",", " "))
	return namespace == gatewayNamespace || slices.Contains(allowed, namespace) || slices.Contains(allowed, "*")
}

func pluginFields(p *gangwayv1alpha1.WasmPlugin) Fields {
	f := Fields{Targets: p.Spec.TargetRefs, Status: &p.Status}
	if ref := p.Spec.Wasm.ConfigMap; ref != nil {
		f.ConfigMaps = []string{ref.Name}
	}
	return f
}
