package footprint

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/route"
)

// AssumePVC adds the claim of the weights to the input of a forecast, since it is often applied together with the model.
// Admission warns if it is missing.
func AssumePVC(o *weightsjob.Observed) {
	o.Claim = cmp.Or(o.Claim, &corev1.PersistentVolumeClaim{})
}

// AssumeController adds the name of the Gateway controller that accepts the route in a forecast, if that is not known.
func AssumeController(in *route.Input) {
	if in.Ref == nil || in.ControllerName != "" {
		return
	}
	in.ControllerName = "gangway.dev/assumed"
	if in.HTTPRoute != nil && len(in.HTTPRoute.Status.Parents) > 0 {
		in.ControllerName = in.HTTPRoute.Status.Parents[0].ControllerName
	}
}
