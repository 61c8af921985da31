package why_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestWhyShowsTheProblemsOfTheGateway(t *testing.T) {
	s := shell{t, server.KubeConfig(t, "admin", "system:masters"), server.Namespace(t, nil)}
	gateway := &gatewayv1.Gateway{Name: "llm", Spec: gatewayv1.GatewaySpec{
		GatewayClassName: "gangway", Listeners: []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}},
	}}
	model := gangwaytesting.MakeModelServing("sample").Role(gangwaytesting.MakeRole("server").Obj()).GatewayRef("llm", "http", "llm.example.com")
	create(t, s.namespace, gateway, model.Obj())
	if out, _, _ := s.run("ms/sample"); strings.Contains(out, "outdated configuration") {
		t.Errorf("without the condition, got:\n%s", out)
	}
	meta.SetStatusCondition(&gateway.Status.Conditions, metav1.Condition{
		Type: conditions.DataPlanesBehind, Status: metav1.ConditionTrue, Reason: conditions.ReasonOutdatedConfiguration, Message: "The message",
	})
	meta.SetStatusCondition(&gateway.Status.Conditions, metav1.Condition{
		Type: conditions.AuditLogReady, Status: metav1.ConditionFalse, Reason: conditions.ReasonRejectingRequests, Message: "The buffer is full",
	})
	if err := server.Client.Status().Update(t.Context(), gateway); err != nil {
		t.Fatal(err)
	}
	out, _, _ := s.run("ms/sample")
	for _, want := range []string{
		"Gateway " + s.namespace + "/llm: its proxy Pods have an outdated configuration\n  Why:     The message\n",
		"Gateway " + s.namespace + "/llm: its audit log is not ready\n  Why:     The buffer is full\n",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("got:\n%s\nwant:\n%s", out, want)
		}
	}
}
