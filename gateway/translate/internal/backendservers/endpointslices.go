package backendservers

import (
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
)

// serviceEndpoints returns the servers of a Service or ServiceImport.
func serviceEndpoints(all []*discoveryv1.EndpointSlice, b *backends.Backend) []ir.Endpoint {
	if len(all) == 0 && b.ClusterSet.Address != "" {
		return []ir.Endpoint{b.ClusterSet}
	}
	// In a dual-stack Service, each Pod has an address in both IP families. One family is enough.
	if list := endpointsOfFamily(all, b, discoveryv1.AddressTypeIPv4); len(list) > 0 {
		return list
	}
	return endpointsOfFamily(all, b, discoveryv1.AddressTypeIPv6)
}

func endpointsOfFamily(all []*discoveryv1.EndpointSlice, b *backends.Backend, family discoveryv1.AddressType) []ir.Endpoint {
	// An endpoint can be in two slices while it moves from one to the other.
	found := endpoints{}
	for _, slice := range all {
		if slice.AddressType != family {
			continue
		}
		for _, port := range slice.Ports {
			if ptr.Deref(port.Name, "") != b.PortName || ptr.Deref(port.Protocol, corev1.ProtocolTCP) != b.ID.Transport() || port.Port == nil {
				continue
			}
			for i := range slice.Endpoints {
				e := &slice.Endpoints[i]
				isReady := ptr.Deref(e.Conditions.Ready, true)
				isDraining := ptr.Deref(e.Conditions.Serving, true) && ptr.Deref(e.Conditions.Terminating, false)
				// All addresses of an endpoint lead to the same server.
				if (isReady || isDraining) && len(e.Addresses) > 0 {
					found.add(e.Addresses[0], *port.Port, !isReady)
				}
			}
		}
	}
	return found.list()
}
