package node

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestExternalAddress(t *testing.T) {
	for _, tc := range []struct {
		kind            corev1.ServiceType
		requested, want string
	}{
		{corev1.ServiceTypeClusterIP, "", ""},
		{corev1.ServiceTypeLoadBalancer, "", "10.96.0.7"},
		{corev1.ServiceTypeLoadBalancer, "10.97.0.10", "10.97.0.10"},
		{corev1.ServiceTypeLoadBalancer, "192.0.2.1", ""},
		{corev1.ServiceTypeLoadBalancer, "invalid", ""},
	} {
		service := &corev1.Service{Spec: corev1.ServiceSpec{Type: tc.kind, ClusterIP: "10.96.0.7", LoadBalancerIP: tc.requested}}
		var got string
		if ingress := ingressOf(service, "10.97.0.0/24"); len(ingress) > 0 {
			got = ingress[0].IP
		}
		if got != tc.want {
			t.Errorf("a %s that requests %q has the address %q, want %q", tc.kind, tc.requested, got, tc.want)
		}
	}
}
