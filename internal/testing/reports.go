package gangwaytesting

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

// ReportedRoute returns a minimal HTTPRoute for ms that carries report, as the control plane of Gangway's own Gateway
// would write it.
func ReportedRoute(ms *workloadv1alpha1.ModelServing, report *podreport.Report) *gatewayv1.HTTPRoute {
	route := &gatewayv1.HTTPRoute{
		Namespace: ms.Namespace, Name: names.HTTPRoute(ms.Name), OwnerReferences: []metav1.OwnerReference{podmeta.OwnerReference(ms)},
	}
	route.Spec.ParentRefs = []gatewayv1.ParentReference{{Name: "gateway"}}
	report.Annotate(route)
	route.Status.Parents = []gatewayv1.RouteParentStatus{{ParentRef: route.Spec.ParentRefs[0], Conditions: []metav1.Condition{report.Condition()}}}
	return route
}
