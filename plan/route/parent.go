package route

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

func waiting(message string) metav1.Condition {
	return routeReady(metav1.ConditionFalse, workloadv1alpha1.ReasonWaitingForGatewayController, message)
}

// gatewayStatus returns the RouteReady condition based on what the Gateway controller reports for the route's
// parentRef. If the Gateway's class is known, only its controller counts. Otherwise the route is ready if any
// controller accepts it. If none does, the condition reports the problem from the first controller by name.
func gatewayStatus(in Input, current *gatewayv1.HTTPRoute) metav1.Condition {
	var parents []gatewayv1.RouteParentStatus
	for _, p := range current.Status.Parents {
		if isOwnEntry(p, in) {
			parents = append(parents, p)
		}
	}
	slices.SortStableFunc(parents, func(a, b gatewayv1.RouteParentStatus) int {
		return cmp.Compare(a.ControllerName, b.ControllerName)
	})
	ready := waiting(fmt.Sprintf("no Gateway controller has reported a status for HTTPRoute %q yet", current.Name))
	if in.ControllerName != "" {
		ready = waiting(fmt.Sprintf("Gateway controller %q has not reported a status for HTTPRoute %q yet", in.ControllerName, current.Name))
	}
	for _, p := range parents {
		c := controllerStatus(p, current.Generation)
		if c.Status == metav1.ConditionTrue {
			return c
		}
		if ready.Reason == workloadv1alpha1.ReasonWaitingForGatewayController {
			ready = c
		}
	}
	return ready
}

func controllerStatus(p gatewayv1.RouteParentStatus, generation int64) metav1.Condition {
	steps := []struct {
		conditionType gatewayv1.RouteConditionType
		reason        string
	}{
		{gatewayv1.RouteConditionAccepted, workloadv1alpha1.ReasonRouteNotAccepted},
		{gatewayv1.RouteConditionResolvedRefs, workloadv1alpha1.ReasonBackendNotResolved},
	}
	for _, s := range steps {
		c := meta.FindStatusCondition(p.Conditions, string(s.conditionType))
		switch {
		case c == nil:
			return waiting(fmt.Sprintf("Gateway controller %q has not reported the condition %s yet", p.ControllerName, s.conditionType))
		case c.ObservedGeneration < generation:
			return waiting(fmt.Sprintf("Gateway controller %q has reported a status for generation %d of the HTTPRoute, but not yet for generation %d",
				p.ControllerName, c.ObservedGeneration, generation))
		case c.Status == metav1.ConditionUnknown:
			return waiting(conditionMessage(p.ControllerName, c))
		case c.Status != metav1.ConditionTrue:
			return routeReady(metav1.ConditionFalse, s.reason, conditionMessage(p.ControllerName, c))
		}
	}
	if c := meta.FindStatusCondition(p.Conditions, conditions.Closed); c != nil && c.Status == metav1.ConditionTrue {
		return routeReady(metav1.ConditionFalse, workloadv1alpha1.ReasonClosedByPolicy, c.Message)
	}
	if c := meta.FindStatusCondition(p.Conditions, conditions.Shadowed); c != nil && c.Status == metav1.ConditionTrue {
		return routeReady(metav1.ConditionFalse, workloadv1alpha1.ReasonRouteShadowed, c.Message)
	}
	return routeReady(metav1.ConditionTrue, workloadv1alpha1.ReasonRouteAccepted,
		fmt.Sprintf("accepted by Gateway controller %q", p.ControllerName))
}

func conditionMessage(controller gatewayv1.GatewayController, c *metav1.Condition) string {
	message := fmt.Sprintf("Gateway controller %q reports %s=%s (%s)", controller, c.Type, c.Status, c.Reason)
	if c.Message != "" {
		message += ": " + c.Message
	}
	return message
}

// isOwnEntry reports whether a parent status entry refers to the gatewayRef's listener, and could have been written by
// that Gateway's controller.
func isOwnEntry(p gatewayv1.RouteParentStatus, in Input) bool {
	return isGatewayRef(p.ParentRef, in) && (in.ControllerName == "" || p.ControllerName == in.ControllerName)
}

// isGatewayRef reports whether p refers to the listener of the gatewayRef. A controller may omit fields with
// default values.
func isGatewayRef(p gatewayv1.ParentReference, in Input) bool {
	return ptr.Deref(p.Group, gatewayv1.GroupName) == gatewayv1.GroupName &&
		ptr.Deref(p.Kind, kindGateway) == kindGateway &&
		string(ptr.Deref(p.Namespace, gatewayv1.Namespace(in.Owner.Namespace))) == in.Ref.Namespace &&
		string(p.Name) == in.Ref.Name &&
		string(ptr.Deref(p.SectionName, "")) == in.Ref.SectionName
}

// reportedCondition returns a condition that the Gateway has set on the object's HTTPRoute, or nil. It accepts a
// condition from an earlier generation of the route, so that a change to the route neither triggers a cold start nor
// ends the sharing of an alias.
func reportedCondition(in Input, conditionType string) *metav1.Condition {
	if !in.ownsRoute() {
		return nil
	}
	for _, p := range in.HTTPRoute.Status.Parents {
		if c := meta.FindStatusCondition(p.Conditions, conditionType); c != nil && isOwnEntry(p, in) {
			return c
		}
	}
	return nil
}
