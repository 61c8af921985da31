package status_test

import (
	"context"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestGatewaySaysThatADataPlaneLagsBehind(t *testing.T) {
	gangwaytesting.Variant(t) // It waits for 30 seconds.
	b := newBed(t)
	g, report := b.gateway(), b.dataPlane()
	ofGateway := func() []metav1.Condition { return g.Status.Conditions }
	b.setDataPlaneReady(corev1.ConditionTrue)
	report(b.publish(), "")
	b.expect(g, ofGateway, "Programmed", "True")

	b.change(g, func() { g.Spec.Listeners[0].Port = 8080 })
	next := b.publish()
	b.expect(g, ofGateway, "Accepted", "True")
	if c := meta.FindStatusCondition(g.Status.Conditions, conditions.DataPlanesBehind); c != nil {
		t.Errorf("the change has just been made, and the Gateway has %v", c)
	}
	b.expect(g, ofGateway, conditions.DataPlanesBehind, "True OutdatedConfiguration")
	report(next, "")
	b.expectNoLag(g)
}

func TestNewLeaderKeepsTheLagWhileTheDataPlaneGetsRequests(t *testing.T) {
	b := newBed(t)
	g, report := b.gateway(), b.dataPlane()
	b.setDataPlaneReady(corev1.ConditionTrue)
	report("old", "")
	since := metav1.Unix(1_000_000, 0)
	b.change(g, func() {
		meta.SetStatusCondition(&g.Status.Conditions, metav1.Condition{
			Type: conditions.DataPlanesBehind, Status: metav1.ConditionTrue, Reason: conditions.ReasonOutdatedConfiguration, LastTransitionTime: since,
		})
	})
	gangwaytesting.Eventually(t, "the data plane has a Lease", func(ctx context.Context) error {
		return b.client.Get(ctx, client.ObjectKey{Namespace: b.ns, Name: "pod-0"}, &coordinationv1.Lease{})
	})
	b.publish()
	b.expect(g, func() []metav1.Condition { return g.Status.Conditions }, conditions.DataPlanesBehind, "are not in effect on them: pod-0")
	if c := meta.FindStatusCondition(g.Status.Conditions, conditions.DataPlanesBehind); !c.LastTransitionTime.Equal(&since) {
		t.Errorf("the condition was gone until %s", c.LastTransitionTime)
	}
	b.setDataPlaneReady(corev1.ConditionFalse)
	b.expectNoLag(g)
}

func (b *bed) setDataPlaneReady(ready corev1.ConditionStatus) {
	pod := &corev1.Pod{Namespace: b.ns, Name: "pod-0"}
	b.change(pod, func() {
		pod.Status.Phase, pod.Status.Conditions = corev1.PodRunning, []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}}
	})
}

func (b *bed) expectNoLag(g *gatewayv1.Gateway) {
	b.Helper()
	gangwaytesting.Eventually(b, "the condition is removed", func(context.Context) error {
		b.get(g)
		return gangwaytesting.Equal(nil, meta.FindStatusCondition(g.Status.Conditions, conditions.DataPlanesBehind))
	})
}
