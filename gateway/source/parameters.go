package source

import (
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/infra"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

// parametersOf returns the name of the ConfigMap with the parameters of a GatewayClass or Gateway. The name is empty if
// there is no such reference.
func parametersOf(o client.Object) types.NamespacedName {
	switch o := o.(type) {
	case *gatewayv1.GatewayClass:
		if ref := o.Spec.ParametersRef; ref != nil && ref.Group == "" && ref.Kind == "ConfigMap" && ref.Namespace != nil {
			return types.NamespacedName{Namespace: string(*ref.Namespace), Name: ref.Name}
		}
	case *gatewayv1.Gateway:
		if i := o.Spec.Infrastructure; i != nil && i.ParametersRef != nil && i.ParametersRef.Group == "" && i.ParametersRef.Kind == "ConfigMap" {
			return types.NamespacedName{Namespace: o.Namespace, Name: i.ParametersRef.Name}
		}
	}
	return types.NamespacedName{}
}

// parameters returns each Gateway's parameters: its class's parameters, overridden by its own where the class allows
// that. An invalid parameter does not affect the other parameters, because the proxy Pods keep running. Package
// gateway/infra reports the mistake.
func parameters(r *input.Resources, controlPlaneNamespace string) map[types.NamespacedName]map[string]string {
	data := make(map[types.NamespacedName]map[string]string, len(r.ConfigMaps))
	for _, c := range r.ConfigMaps {
		data[client.ObjectKeyFromObject(c)] = c.Data
	}
	all := map[types.NamespacedName]map[string]string{}
	for _, class := range r.GatewayClasses {
		var inherited map[string]string
		exists := class.Spec.ParametersRef == nil
		if name := parametersOf(class); name.Namespace == controlPlaneNamespace {
			inherited, exists = data[name]
		}
		parsed, errs := infra.ParseParameters(inherited, infra.DefaultParameters("", 1))
		for _, g := range r.Gateways {
			if string(g.Spec.GatewayClassName) != class.Name {
				continue
			}
			values := map[string]string{}
			for key, value := range inherited {
				values[key] = strings.TrimSpace(value)
			}
			for key, value := range data[parametersOf(g)] {
				if parsed.OfGateways.Has(key) {
					values[key] = strings.TrimSpace(value)
				}
			}
			if target := auditTarget(parsedClass{parsed, class, exists && len(errs) == 0}, g, data); target != "" {
				values[auditlog.TargetParameter] = target
			}
			all[client.ObjectKeyFromObject(g)] = values
		}
	}
	return all
}
