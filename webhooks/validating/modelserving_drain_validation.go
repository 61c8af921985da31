package validating

import (
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

var ruleMaxDrain = newRule(Rule{
	ID: "max-drain", Effect: Rejects, Field: "gatewayRef.maxDrainSeconds",
	Requirement: "must be 0 or at least drainSeconds",
	Example:     "maxDrainSeconds: 10 with the default drainSeconds of 30",
	Fix:         "raise it, lower drainSeconds, or use 0 to drain only for drainSeconds",
})

func validateDrain(ref *workloadv1alpha1.GatewayReference, path *field.Path) field.ErrorList {
	errs := notNegative(int64(ptr.Deref(ref.DrainSeconds, 0)), path.Child("drainSeconds"))
	return append(errs, validateMaxDrain(ptr.Deref(ref.MaxDrainSeconds, 0), modelinfo.DrainSeconds(ref), path)...)
}

func validateMaxDrain(most, least int32, path *field.Path) (errs field.ErrorList) {
	if most != 0 && most < least {
		errs = append(errs, ruleMaxDrain.invalid(path.Child("maxDrainSeconds"), most,
			"drainSeconds is %d: raise maxDrainSeconds, lower drainSeconds, or use 0 to drain only for drainSeconds", least))
	}
	return errs
}
