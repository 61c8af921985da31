package backends

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
)

// protocolOfRoutes returns the protocol that routes of the given kind use to reach their backends.
func protocolOfRoutes(kind string) ir.Protocol {
	switch kind {
	case objectindex.GRPCRoute:
		return ir.H2C
	case objectindex.TLSRoute, objectindex.TCPRoute:
		return ir.TCP
	case objectindex.UDPRoute:
		return ir.UDP
	default:
		return ir.HTTP1
	}
}

// protocolOnPort returns the protocol to use on a port. For an HTTPRoute, which asks for HTTP1, the port's appProtocol
// selects the HTTP version. It returns "" if an HTTPRoute cannot use the port.
func protocolOnPort(wanted ir.Protocol, appProtocol string) ir.Protocol {
	if wanted != ir.HTTP1 {
		return wanted
	}
	switch strings.ToLower(appProtocol) {
	case "http", "https", "kubernetes.io/ws", "kubernetes.io/wss":
		return ir.HTTP1
	case "kubernetes.io/h2c":
		return ir.H2C
	default:
		return ""
	}
}

// needsTLS reports whether a port's appProtocol requires TLS.
func needsTLS(port *corev1.ServicePort) bool {
	protocol := strings.ToLower(ptr.Deref(port.AppProtocol, ""))
	return protocol == "https" || protocol == "kubernetes.io/wss"
}

// Transport returns the transport protocol, TCP or UDP, that the backend's port has in a Service and its
// EndpointSlices.
func (id ID) Transport() corev1.Protocol {
	if id.Protocol == ir.UDP {
		return corev1.ProtocolUDP
	}
	return corev1.ProtocolTCP
}
