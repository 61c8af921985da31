package footprint

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/route"
)

// AssumePVC makes a forecast (a simulated rollout) assume that the PersistentVolumeClaim for the weights exists,
// because the claim is often applied together with the model. Admission warns if it is missing.
func AssumePVC(o *weightsjob.Observed) {
	o.Claim = cmp.Or(o.Claim, &corev1.PersistentVolumeClaim{})
}

// AssumeController fills in the name of the Gateway controller if it is unknown, so that a forecast (a simulated
// rollout) can assume that this controller accepts the route.
func AssumeController(in *route.Input) {
	if in.Ref == nil || in.ControllerName != "" {
		return
	}
	in.ControllerName = "gangway.dev/assumed"
	if in.HTTPRoute != nil && len(in.HTTPRoute.Status.Parents) > 0 {
		in.ControllerName = in.HTTPRoute.Status.Parents[0].ControllerName
	}
}
