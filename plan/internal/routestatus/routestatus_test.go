package routestatus

import (
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/requestparams"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

func TestAModelRepeatsWhyItsParametersAreIgnored(t *testing.T) {
	ms := &workloadv1alpha1.ModelServing{Name: "m", UID: "m"}
	ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{
		Name: "llm", RequestParameters: &[]workloadv1alpha1.RequestParameters{{Defaults: &apiextensionsv1.JSON{Raw: []byte(`{"top_k":1}`)}}},
	}
	in := route.ForModelServing(ms)
	in.ControllerName, in.HTTPRoute = names.GatewayController, route.HTTPRoute(in)
	if c := ParametersIgnored(in); c != nil {
		t.Errorf("without a report, got %v", c)
	}
	in.HTTPRoute.Status.Parents = []gatewayv1.RouteParentStatus{{
		ParentRef: gatewayv1.ParentReference{Name: "llm"}, ControllerName: in.ControllerName,
		Conditions: []metav1.Condition{{Type: conditions.ParametersIgnored, Status: metav1.ConditionTrue, Message: conditions.NoParametersOnEnvoyNote}},
	}}
	if c := ParametersIgnored(in); c == nil || c.Type != conditions.ModelParametersIgnored || c.Message != conditions.NoParametersOnEnvoyNote {
		t.Errorf("with Envoy, got %v", c)
	}
	delete(in.HTTPRoute.Annotations, requestparams.Annotation)
	if c := ParametersIgnored(in); c != nil {
		t.Errorf("without parameters, got %v", c)
	}
}
