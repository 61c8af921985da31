package infra

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

func TestRestrictedAddressesGetNoLoadBalancer(t *testing.T) {
	type addresses = []gatewayv1.GatewaySpecAddress
	for name, c := range map[string]struct {
		addresses   addresses
		serviceType corev1.ServiceType
		address     string
	}{
		"no address":            {nil, corev1.ServiceTypeLoadBalancer, ""},
		"only in the cluster":   {addresses{{Routability: "Cluster"}}, corev1.ServiceTypeClusterIP, ""},
		"an unknown scope":      {addresses{{Routability: "example.com/vpc", Value: "192.0.2.1"}}, corev1.ServiceTypeClusterIP, ""},
		"also a public address": {addresses{{Routability: "Cluster", Value: "192.0.2.1"}, {Value: "192.0.2.2"}}, corev1.ServiceTypeLoadBalancer, "192.0.2.2"},
	} {
		d := dataPlane{
			gateway:    &gatewayv1.Gateway{Spec: gatewayv1.GatewaySpec{Addresses: c.addresses}},
			parameters: Parameters{ServiceType: corev1.ServiceTypeLoadBalancer},
		}
		if d.serviceType() != c.serviceType || d.address() != c.address {
			t.Errorf("%s: got a %s with the address %q, want a %s with %q", name, d.serviceType(), d.address(), c.serviceType, c.address)
		}
	}
}
