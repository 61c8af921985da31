package podreport

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

// reportedRoute returns a route of the model "uid" with a Report, and its condition.
func reportedRoute(r *Report) (*gatewayv1.HTTPRoute, *metav1.Condition) {
	route := &gatewayv1.HTTPRoute{}
	route.OwnerReferences = []metav1.OwnerReference{{UID: "uid", Controller: new(true)}}
	route.Spec.ParentRefs = []gatewayv1.ParentReference{{Name: "gateway"}}
	r.Annotate(route)
	conditions := []metav1.Condition{r.Condition()}
	route.Status.Parents = []gatewayv1.RouteParentStatus{{ParentRef: route.Spec.ParentRefs[0], Conditions: conditions}}
	return route, &conditions[0]
}

func TestAReportDoesNotDependOnTheMessage(t *testing.T) {
	for _, want := range []*Report{{}, {Draining: map[string]int{"a/1/time": 2}, Hung: []string{"b/2"}}} {
		route, c := reportedRoute(want)
		c.Message = "noise"
		if diff := cmp.Diff(want, Read(route, "uid")); diff != "" {
			t.Errorf("the report (-want +got):\n%s", diff)
		}
	}
}

func TestTheConditionOverridesAStaleAnnotation(t *testing.T) {
	route, c := reportedRoute(&Report{Hung: []string{"b/2"}})
	*c = (&Report{Draining: map[string]int{"a/1/time": 0}}).Condition()
	if diff := cmp.Diff(&Report{Draining: map[string]int{"a/1/time": 0}}, Read(route, "uid")); diff != "" {
		t.Errorf("the report (-want +got):\n%s", diff)
	}
}

func TestARouteAtRestHasNoAnnotation(t *testing.T) {
	for _, atRest := range []*Report{nil, {}} {
		route, _ := reportedRoute(&Report{Hung: []string{"b/2"}})
		atRest.Annotate(route)
		if len(route.Annotations) > 0 {
			t.Errorf("with %v: got %v", atRest, route.Annotations)
		}
	}
}
