package validating

import (
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

var warnNeverScalesToZero = newRule(Rule{
	ID: "gateway-scale-to-zero", Effect: Warns, Field: "spec.gatewayRef.scaleToZero",
	Requirement: "this Gateway cannot trigger a cold start, so the model never scales to zero",
	Example:     "scaleToZero with an Istio Gateway",
	Fix:         "use Gangway's own Gateway, or remove scaleToZero",
})

func scaleToZeroWarnings(in route.Input, s ClusterState, path *field.Path) []Warning {
	if in.ScaleToZero != nil && runsEnvoy(s.Gateway) {
		return []Warning{warnNeverScalesToZero.warn(path.Child("scaleToZero"), "it runs Envoy: set its proxy parameter to "+
			"gangway, or remove scaleToZero")}
	}
	if in.ScaleToZero == nil || s.ControllerName == "" || s.ControllerName == names.GatewayController {
		return nil
	}
	return []Warning{warnNeverScalesToZero.warn(path.Child("scaleToZero"), "%s", warnNeverScalesToZero.Fix)}
}
