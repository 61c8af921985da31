// Package prefilldecode reads gatewayRef.prefillDecode.
package prefilldecode

import (
	"cmp"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Serving is the value of the label gangway.dev/serving on the prefill servers that get requests. The decode servers have
// "true", so that the Service of the model selects them alone, whatever the roles are called.
const Serving = "prefill"

// Of returns the settings of a ModelServing with their defaults, or zero if it has none.
func Of(ms *workloadv1alpha1.ModelServing) workloadv1alpha1.PrefillDecode {
	if ms.Spec.GatewayRef == nil || ms.Spec.GatewayRef.PrefillDecode == nil {
		return workloadv1alpha1.PrefillDecode{}
	}
	settings := *ms.Spec.GatewayRef.PrefillDecode
	settings.PrefillRole, settings.DecodeRole = cmp.Or(settings.PrefillRole, "prefill"), cmp.Or(settings.DecodeRole, "decode")
	return settings
}
