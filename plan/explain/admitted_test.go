package explain_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/route"
)

func TestARouteThatAPolicyChanges(t *testing.T) {
	f := fixture.New(t, model(1, 1).GatewayRef("gw", "http", "llm.example.local")).Converge()
	in, ms := &f.Route, f.ModelServing
	in.Installed, in.Service = true, route.Service(*in)
	in.Gateway = &gatewayv1.Gateway{
		Namespace: ms.Namespace, Name: "gw",
		Spec: gatewayv1.GatewaySpec{Listeners: []gatewayv1.Listener{{Name: "http", Protocol: gatewayv1.HTTPProtocolType, Port: 80}}},
	}
	in.HTTPRoute = route.HTTPRoute(*in)
	in.HTTPRoute.Spec.Rules[0].Timeouts = &gatewayv1.HTTPRouteTimeouts{Request: new(gatewayv1.Duration("600s"))}
	in.HTTPRoute.Status.Parents = []gatewayv1.RouteParentStatus{{
		ParentRef:  in.HTTPRoute.Spec.ParentRefs[0],
		Conditions: []metav1.Condition{{Type: "Accepted", Status: metav1.ConditionTrue}, {Type: "ResolvedRefs", Status: metav1.ConditionTrue}},
	}}
	for want, observed := range map[string]metav1.Condition{
		"is Ready":                             {Status: metav1.ConditionTrue, ObservedGeneration: ms.Generation},
		"is being updated":                     {Status: metav1.ConditionTrue, ObservedGeneration: ms.Generation - 1},
		"its objects\n  why: changes the host": {Status: metav1.ConditionFalse, Reason: "Overwritten", Message: "changes the host"},
	} {
		observed.Type = "RouteReady"
		meta.SetStatusCondition(&ms.Status.Conditions, observed)
		if got := format(explain.ModelServing(f.Snapshot, f.Observed)); !strings.Contains(got, want) {
			t.Errorf("with %+v, the answer lacks %q:\n%s", observed, want, got)
		}
	}
}
