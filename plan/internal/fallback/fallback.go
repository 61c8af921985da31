// Package fallback repeats in the status of a model whether the Gateway has found its gatewayRef.fallback. The model is served
// either way, so no other condition depends on this one.
package fallback

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/reach"
	"github.com/gangway-serving/gangway/plan/route"
)

// ConditionResolved is the type of the model's condition.
const ConditionResolved = conditions.ModelFallbackResolved

// Resolved returns that condition without its time and its generation. It is nil without a fallback, and until Gangway's own
// Gateway has reported on an HTTPRoute with the fallback of the spec.
func Resolved(in route.Input) *metav1.Condition {
	if in.Ref == nil || in.HTTPRoute == nil || !in.Owner.Owns(in.HTTPRoute) {
		return nil
	}
	routed := in.HTTPRoute.Annotations[reach.AnnotationFallback]
	if routed == "" || routed != route.HTTPRoute(in).Annotations[reach.AnnotationFallback] {
		return nil
	}
	for _, p := range in.HTTPRoute.Status.Parents {
		isOfGateway := string(p.ParentRef.Name) == in.Ref.Name && (in.ControllerName == "" || p.ControllerName == in.ControllerName)
		if c := meta.FindStatusCondition(p.Conditions, conditions.FallbackResolved); c != nil && isOfGateway {
			return &metav1.Condition{Type: ConditionResolved, Status: c.Status, Reason: c.Reason, Message: c.Message}
		}
	}
	return nil
}
