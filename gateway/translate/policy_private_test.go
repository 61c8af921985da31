package translate

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

func TestAPrivatePolicyClosesItsRoutesOnEnvoy(t *testing.T) {
	r, p := largeCluster(1, 1), guard("a", "", "Gateway/gateway")
	p.Spec.RequestsPerMinute, p.Spec.AllowedClients = 0, []string{"alice"}
	r.Policies, r.Parameters = []metav1.Object{p}, map[types.NamespacedName]map[string]string{largeGateway: {"proxy": "envoy"}}
	result := New(Options{ControllerName: controllerName}).Translate(r)
	status := result.Policies[PolicyName{"TokenPolicy", types.NamespacedName{Namespace: p.Namespace, Name: p.Name}}][0].Conditions[0]
	if closed := servedRoutes(result)[0].Closed; closed == "" || !strings.Contains(status.Message, "set its parameter proxy to gangway. Until then") {
		t.Errorf("the route is closed with %q, and the status says %q", closed, status.Message)
	}
}
