package admin

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestLagIsAProblemOfTheGateway(t *testing.T) {
	status := &gatewayv1.GatewayStatus{Conditions: []metav1.Condition{
		{Type: conditions.DataPlanesBehind, Status: metav1.ConditionTrue, Message: "The message"},
	}}
	must(t, gangwaytesting.Equal([]string{"The message"}, (&gateway{}).summary(status, nil).Problems))
}

func TestOnlyAFailingAuditLogIsAProblemOfTheGateway(t *testing.T) {
	for state, want := range map[metav1.ConditionStatus][]string{metav1.ConditionFalse: {"The message"}, metav1.ConditionTrue: nil, metav1.ConditionUnknown: nil} {
		status := &gatewayv1.GatewayStatus{Conditions: []metav1.Condition{{Type: conditions.AuditLogReady, Status: state, Message: "The message"}}}
		must(t, gangwaytesting.Equal(want, (&gateway{}).summary(status, nil).Problems))
	}
}
