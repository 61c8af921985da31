package source

import (
	"net/netip"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/infra"
	"github.com/gangway-serving/gangway/gateway/internal/wasmfetch"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// pluginRequests returns a fetch request for each WasmPlugin whose namespace a Gateway allows. Other namespaces cannot
// make the control plane fetch or run anything.
func (s *Source) pluginRequests(r *input.Resources) []wasmfetch.Request {
	var requests []wasmfetch.Request
	for _, o := range r.Policies {
		p, ok := o.(*gangwayv1alpha1.WasmPlugin)
		if !ok {
			continue
		}
		request, allowed := wasmfetch.Request{WasmPlugin: p}, false
		for _, class := range r.GatewayClasses {
			if class.Spec.ControllerName == s.options.Translate.ControllerName && allowsPlugins(r, class, p.Namespace) {
				allowed, request.Private = true, append(request.Private, s.privateRanges(r, class)...)
			}
		}
		slices.SortFunc(request.Private, netip.Prefix.Compare)
		if ref := p.Spec.Wasm.ConfigMap; ref != nil {
			request.ConfigMap = findConfigMap(r, types.NamespacedName{Namespace: p.Namespace, Name: ref.Name})
		}
		if p.Spec.Wasm.URL != "" {
			request.Proxy = r.HTTPProxy
		}
		if allowed {
			requests = append(requests, request)
		}
	}
	return requests
}

func allowsPlugins(r *input.Resources, class *gatewayv1.GatewayClass, namespace string) bool {
	return slices.ContainsFunc(r.Gateways, func(g *gatewayv1.Gateway) bool {
		return string(g.Spec.GatewayClassName) == class.Name &&
			policies.AllowsPlugins(g.Namespace, r.Parameters[client.ObjectKeyFromObject(g)][policies.PluginNamespaces], namespace)
	})
}

// privateRanges returns the private address ranges that a GatewayClass allows (allowedPrivateRanges). It ignores the
// parameters of Gateways, because a Gateway's author must not decide what the control plane can reach.
func (s *Source) privateRanges(r *input.Resources, class *gatewayv1.GatewayClass) []netip.Prefix {
	c := findConfigMap(r, parametersOf(class))
	if c == nil || c.Namespace != s.options.Namespace {
		return nil
	}
	const key = "allowedPrivateRanges"
	parsed, _ := infra.ParseParameters(map[string]string{key: c.Data[key]}, infra.DefaultParameters("", 1)) // The GatewayClass's status reports any errors.
	return egress.ParseRanges(parsed.Settings[key])
}

func findConfigMap(r *input.Resources, name types.NamespacedName) *corev1.ConfigMap {
	for _, c := range r.ConfigMaps {
		if client.ObjectKeyFromObject(c) == name {
			return c
		}
	}
	return nil
}
