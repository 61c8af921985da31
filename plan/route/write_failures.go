package route

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/plan/action"
)

// WithFaults returns the Output as it is after some writes have failed: RouteReady is False with the API server's
// message. It ignores failed writes of other objects, and updates that will be retried or were overwritten.
func (o Output) WithFaults(faults []action.Fault) Output {
	if o.Condition == nil {
		return o
	}
	for _, f := range faults {
		retried := f.Kind == action.Transient && f.Action.Verb != action.Create
		if !IsRouteObject(f.Action.Object) || retried || f.Kind == action.Overwritten {
			continue
		}
		reason := workloadv1alpha1.ReasonCreateFailed
		switch f.Kind {
		case action.NameConflict:
			reason = workloadv1alpha1.ReasonNameConflict
		case foreignmutations.KindHarmfulChange:
			reason = workloadv1alpha1.ReasonOverwritten
		}
		o.Condition = &metav1.Condition{Type: o.Condition.Type, Status: metav1.ConditionFalse, Reason: reason, Message: f.Message}
		o.Address = ""
		if o.createsRoute() {
			o.RouteName = ""
		}
		return o
	}
	return o
}

func (o Output) createsRoute() bool {
	for _, stage := range o.Stages {
		for _, a := range stage {
			if _, ok := a.Object.(*gatewayv1.HTTPRoute); ok && a.Verb == action.Create {
				return true
			}
		}
	}
	return false
}

// IsRouteObject reports whether an object is an HTTPRoute or an HTTPRoute's backend Service. Headless Services do not
// count, because they belong to role replicas.
func IsRouteObject(obj action.Object) bool {
	switch o := obj.(type) {
	case *gatewayv1.HTTPRoute:
		return true
	case *corev1.Service:
		return o.Spec.ClusterIP != corev1.ClusterIPNone
	}
	return false
}
