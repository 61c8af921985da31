package status_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

func TestRequestedAddresses(t *testing.T) {
	b := newBed(t)
	g := b.gateway()
	b.change(g, func() {
		g.Spec.Addresses = []gatewayv1.GatewaySpecAddress{{Value: "192.0.2.1"}, {Value: "192.0.2.2"}, {}}
	})
	b.dataPlane()(b.publish(), "")
	expect := func(want string) {
		t.Helper()
		b.expect(g, func() []metav1.Condition { return g.Status.Conditions }, "Programmed", want)
	}
	expect("False AddressNotUsable: Service llm-gangway does not have these addresses from spec.addresses: 192.0.2.1, 192.0.2.2.")
	service := &corev1.Service{Namespace: b.ns, Name: "llm-gangway"}
	b.change(service, func() {
		service.Spec.Type = corev1.ServiceTypeLoadBalancer
		service.Status.LoadBalancer.Ingress = []corev1.LoadBalancerIngress{{IP: "192.0.2.2"}}
	})
	expect("False AddressNotUsable: Service llm-gangway does not have these addresses from spec.addresses: 192.0.2.1.")
	b.change(g, func() { g.Spec.Addresses = g.Spec.Addresses[1:] })
	b.publish()
	expect("True Programmed")
}

func TestDataPlanesThatCannotBeUpdated(t *testing.T) {
	b := newBed(t)
	g := b.gateway()
	expect := func(conditionType, want string) {
		t.Helper()
		b.expect(g, func() []metav1.Condition { return g.Status.Conditions }, conditionType, want)
	}
	report, version := b.dataPlane(), b.publish()
	b.writer.SetInfrastructure(g, "no quota", false)
	expect("Programmed", "False Pending: The proxy Pods could not be updated: no quota")
	expect("Accepted", "True Accepted")
	b.writer.SetInfrastructure(g, "", false)
	report(version, "")
	expect("Programmed", "True")

	// Nothing is written before the parameters of the new generation are known.
	b.change(g, func() {
		g.Spec.Infrastructure = &gatewayv1.GatewayInfrastructure{ParametersRef: &gatewayv1.LocalParametersReference{Kind: "ConfigMap", Name: "llm"}}
	})
	writes := b.writes.of("gateways")
	report(b.publish(), "")
	b.writer.SetInfrastructure(g, "no such ConfigMap", true)
	expect("Accepted", "False InvalidParameters: no such ConfigMap")
	if got := b.writes.of("gateways") - writes; got != 1 {
		t.Errorf("%d writes, want 1", got)
	}

	// What runs does not change: the Gateway is still Programmed when its parameters become invalid later.
	b.writer.SetInfrastructure(g, "", false)
	expect("Accepted", "True Accepted")
	expect("Programmed", "True")
	b.writer.SetInfrastructure(g, "replicas: Invalid value", true)
	expect("Accepted", "False InvalidParameters: replicas: Invalid value")
	expect("Programmed", "True Programmed: The proxy Pods are configured, but could not be updated: replicas: Invalid value")
}
