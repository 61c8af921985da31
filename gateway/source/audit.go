package source

import (
	"encoding/json"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/infra"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

// parsedClass is a GatewayClass with its parameters.
type parsedClass struct {
	infra.Parameters
	object  *gatewayv1.GatewayClass
	isValid bool
}

// auditTarget returns the value of auditlog.TargetParameter for a Gateway, or "" if it has no audit log. It validates as
// gateway/infra does, because those rules also keep a class's credentials from a Gateway's endpoint.
func auditTarget(class parsedClass, g *gatewayv1.Gateway, configMaps map[types.NamespacedName]map[string]string) string {
	p, isValid := class.Parameters, class.isValid
	if i := g.Spec.Infrastructure; i != nil && i.ParametersRef != nil && auditlog.HasParameter(class.OfGateways) {
		data, exists := configMaps[parametersOf(g)]
		own, errs := infra.ParseGatewayParameters(data, class.Parameters)
		p, isValid = own, isValid && exists && len(errs) == 0
	}
	var target auditlog.Target
	switch {
	case !isValid:
		// Without an endpoint, a class's other parameters can be defaults for Gateways that set their own.
		mayBeDefaults := class.OfGateways.Has(auditlog.EndpointParameter)
		target.IsMistyped = auditlog.HasParameter(configMaps[parametersOf(class.object)]) && !mayBeDefaults
	case p.Settings[auditlog.EndpointParameter] == "":
		return ""
	default:
		target = auditlog.TargetOf(p.Settings)
	}
	encoded, _ := json.Marshal(target) // This type cannot fail to encode.
	return string(encoded)
}

// auditReferences returns the Secrets with the headers for audit log endpoints, and remembers them for usedByAuditLog.
func (s *Source) auditReferences(r *translate.Resources) (references []reference) {
	keys := sets.New[string]()
	for gateway, values := range r.Parameters {
		if target := auditlog.DecodeTarget(values[auditlog.TargetParameter]); target.Secret != "" {
			secret := reference{"Secret", types.NamespacedName{Namespace: gateway.Namespace, Name: target.Secret}}
			references = append(references, secret)
			keys.Insert(secret.key())
		}
	}
	s.auditSecrets.Store(&keys)
	return references
}

func (s *Source) usedByAuditLog(key string) bool {
	keys := s.auditSecrets.Load()
	return keys != nil && keys.Has(key)
}
