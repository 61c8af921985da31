package status

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/plan/names"
)

func TestTheGatewaysConditionTellsThatItRunsEnvoy(t *testing.T) {
	envoy := &gatewayv1.GatewayStatus{Conditions: []metav1.Condition{{Type: names.ConditionEnvoy, Status: metav1.ConditionTrue, Message: "reworded"}}}
	if !isIgnoredByEnvoy(&gatewayv1.HTTPRoute{}, envoy) {
		t.Error("a Gateway with the Envoy condition does not count")
	}
	if isIgnoredByEnvoy(&gatewayv1.HTTPRoute{}, &gatewayv1.GatewayStatus{}) || isIgnoredByEnvoy(&gatewayv1.HTTPRoute{}, nil) {
		t.Error("a Gateway without the Envoy condition counts")
	}
}
