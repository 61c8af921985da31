// Package prefilldecode reads gatewayRef.prefillDecode, the settings for serving a model with separate prefill and
// decode servers.
package prefilldecode

import (
	"cmp"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Serving is the value of the gangway.dev/serving label on prefill servers that receive requests. Decode servers have
// the value "true", so that the model's Service selects only decode servers, whatever the roles are called.
const Serving = "prefill"

// Of returns a ModelServing's prefill/decode settings with defaults applied, or the zero value if it has none.
func Of(ms *workloadv1alpha1.ModelServing) workloadv1alpha1.PrefillDecode {
	if ms.Spec.GatewayRef == nil || ms.Spec.GatewayRef.PrefillDecode == nil {
		return workloadv1alpha1.PrefillDecode{}
	}
	settings := *ms.Spec.GatewayRef.PrefillDecode
	settings.PrefillRole, settings.DecodeRole = cmp.Or(settings.PrefillRole, "prefill"), cmp.Or(settings.DecodeRole, "decode")
	return settings
}
