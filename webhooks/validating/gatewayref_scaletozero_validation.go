package validating

import (
	"cmp"

	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

var ruleYieldBeforeIdle = newRule(Rule{
	ID: "gateway-yield-order", Effect: Rejects, Field: "spec.gatewayRef.scaleToZero.yieldSeconds",
	Requirement: "yieldSeconds must not exceed idleSeconds, after which the model scales to zero anyway",
	Example:     "yieldSeconds: 3600 without idleSeconds",
	Fix:         "lower it, or raise idleSeconds",
})

func validateScaleToZero(s *workloadv1alpha1.ScaleToZero, path *field.Path) field.ErrorList {
	if s == nil {
		return nil
	}
	if idle := cmp.Or(s.IdleSeconds, demand.DefaultIdleSeconds); s.YieldSeconds > idle {
		return field.ErrorList{ruleYieldBeforeIdle.invalid(path.Child("yieldSeconds"), s.YieldSeconds, "use at most %d, or raise idleSeconds", idle)}
	}
	return nil
}
