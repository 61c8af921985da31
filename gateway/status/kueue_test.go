package status_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
)

func TestProxyPodsThatKueueHasNotAdmitted(t *testing.T) {
	b := newBed(t)
	g := b.gateway()
	expect := func(want string) {
		t.Helper()
		b.expect(g, func() []metav1.Condition { return g.Status.Conditions }, "Programmed", want)
	}
	addGated := func(name, queue string) {
		b.create(&corev1.Pod{
			Namespace: b.ns, Name: name, Labels: map[string]string{gatewayv1.GatewayNameLabelKey: "llm", kueuepod.LabelQueue: queue},
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "proxy", Image: "proxy"}}, SchedulingGates: []corev1.PodSchedulingGate{{Name: kueuepod.Gate}}},
		})
	}
	report, version := b.dataPlane(), b.publish()
	addGated("pod-1", "")
	expect("Kueue cannot admit proxy Pod pod-1, because the Pod has no LocalQueue and manageJobsWithoutQueueName is set")

	// The newest Pod shows the queue that the Deployment uses now, and the Pod that is running keeps the Gateway Programmed.
	addGated("pod-2", "default")
	report(version, "")
	expect(`True Programmed: The proxy Pods are configured. Proxy Pod pod-2 is waiting in Kueue's LocalQueue "default"`)
}
