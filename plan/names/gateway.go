package names

import (
	"crypto/sha256"
	"fmt"
	"strings"
)

// The Gateway API specifies these labels for the objects that run a Gateway's proxy Pods.
const (
	LabelGateway      = "gateway.networking.k8s.io/gateway-name"
	LabelGatewayClass = "gateway.networking.k8s.io/gateway-class-name"
)

// GatewayController is the default controllerName of the GatewayClasses that Gangway implements.
const GatewayController = "gangway.dev/gateway-controller"

// ConditionIdle is the condition that Gangway's own Gateway sets on a model's HTTPRoute to let the model scale to zero.
const ConditionIdle = "gangway.dev/Idle"

// ConditionEnvoy is a Gateway condition that is True if Gangway runs Envoy as the Gateway's data plane. It exists
// because the admission webhooks cannot read the Gateway's parameters.
const ConditionEnvoy = "gangway.dev/Envoy"

// DataPlane returns the name of the objects that run a Gateway's proxy Pods: GATEWAY-CLASS. A name that is too long or contains a dot
// is made valid and ends with a hash. If the name starts with a digit, the Service can have a different name, so find the Service by
// LabelGateway.
func DataPlane(gateway, class string) string {
	name := gateway + "-" + class
	if len(name) <= MaxLength && !strings.Contains(name, ".") {
		return name
	}
	hash := fmt.Sprintf("-%x", sha256.Sum256([]byte(gateway+"/"+class)))[:9]
	return strings.ReplaceAll(name[:min(len(name), MaxLength-len(hash))], ".", "-") + hash
}
