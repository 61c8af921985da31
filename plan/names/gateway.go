package names

import (
	"crypto/sha256"
	"fmt"
	"strings"
)

// Labels of the objects that run the data planes of a Gateway. The Gateway API specifies them.
const (
	LabelGateway      = "gateway.networking.k8s.io/gateway-name"
	LabelGatewayClass = "gateway.networking.k8s.io/gateway-class-name"
)

// GatewayController is the default controllerName of the GatewayClasses that Gangway implements.
const GatewayController = "gangway.dev/gateway-controller"

// ConditionIdle is the condition of a model's HTTPRoute by which Gangway's own Gateway lets the model sleep.
const ConditionIdle = "gangway.dev/Idle"

// ConditionEnvoy is True on a Gateway of Gangway that runs Envoy. Admission cannot read the parameters that say so.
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
