package admin

import (
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/nodes"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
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

func TestAnOutdatedProxyPodIsAProblemOfTheGateway(t *testing.T) {
	g, pod := &gateway{version: "1"}, &corev1.Pod{Name: "pod-0"}
	n := g.node(pod, &coordinationv1.Lease{
		Annotations: map[string]string{nodes.Annotation: `{"outdated": true, "healthy": false}`},
		Spec:        coordinationv1.LeaseSpec{HolderIdentity: new("replica-0")},
	})
	must(t, gangwaytesting.Equal(adminapi.Failing, n.State))
	problems := g.summary(&gatewayv1.GatewayStatus{}, []adminapi.Node{n}).Problems
	must(t, gangwaytesting.Equal([]string{"Proxy Pod pod-0: it " + conditions.OutdatedProxyNote}, problems))
}
