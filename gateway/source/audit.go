package source

import (
	"encoding/json"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/infra"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

type parsedClass struct {
	infra.Parameters
	object  *gatewayv1.GatewayClass
	isValid bool
}

// auditTarget returns the value of auditlog.TargetParameter for a Gateway, or "" if the Gateway has no audit log. It
// validates the parameters in the same way as gateway/infra, because those rules also prevent a class's credentials
// from being sent to an endpoint that a Gateway sets.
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
		// If a class lets Gateways set their own endpoint, its other audit log parameters may be defaults for those
		// Gateways.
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

// auditReferences returns the Secrets that contain the headers for audit log endpoints, and remembers them for
// usedByAuditLog.
func (s *Source) auditReferences(r *input.Resources) (references []reference) {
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
